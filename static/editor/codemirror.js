// A build with Node.js replaces this file by the bundle of web/editor/codemirror.js. Without it, the text area stays.

/** @type {typeof import("../../web/editor/codemirror.js").enhanced | undefined} */
export const enhanced = undefined;
