// Stands in for a browser's translation, which is upper case here. `translate(manner)` makes one pass over the document and its
// shadow roots. Like a browser, it leaves out SVG, code and translate="no".
globalThis.translate = (manner) => {
  const font = (text) => {
    const outer = document.createElement("font");
    outer.appendChild(document.createElement("font")).textContent = text.toUpperCase();
    return outer;
  };
  const manners = {
    replace: (text) => text.replaceWith(font(text.data)),
    // As a script in the page itself does it.
    insert: (text) => {
      text.parentNode.insertBefore(font(text.data), text);
      text.parentNode.removeChild(text);
    },
    // Neighbouring texts become one, and an inline element gives way to a copy.
    rebuild: (text) => {
      const parent = text.parentNode;
      if (!text.isConnected) return;
      if (parent.matches("b, dfn") && parent.childNodes.length === 1) {
        const copy = parent.cloneNode();
        copy.append(text.data.toUpperCase());
        return parent.replaceWith(copy);
      }
      let whole = text.data;
      while (text.nextSibling instanceof Text) {
        whole += text.nextSibling.data;
        text.nextSibling.remove();
      }
      text.replaceWith(whole.toUpperCase());
    },
    inPlace: (text) => {
      document.documentElement.lang = "de";
      text.data = text.data.toUpperCase();
    },
  };
  const textsIn = (node) => {
    if (node instanceof Text) return /[a-z]{2}/.test(node.data) ? [node] : [];
    if (node.matches?.("svg, code, textarea, select, script, style, font, [translate=no]")) return [];
    return [...(node.shadowRoot ?? node).childNodes].flatMap(textsIn);
  };
  textsIn(document.body).forEach(manners[manner]);
};
