// Keeps the page true while a browser translates it.
//
// A translator replaces, merges and reorders text nodes and inline elements. Yew keeps the nodes that it has made: it would update
// a text that is no longer shown, and panic when it inserts before one. So this module records what Yew has put where, and restores a
// translated passage just before Yew changes it. The translator then finds new text, and translates that.
//
// Yew changes the tree only by `insertBefore`, `removeChild` and `nodeValue`, and it inserts an element before its children.

import { namesPattern, withNames } from "./embed/names.js";

/** @type {WeakMap<Node, Node>} The parent that Yew has given a node. */
const parents = new WeakMap();
/** @type {WeakMap<Node, Node[]>} The children that Yew has given an element. */
const children = new WeakMap();
/** @type {WeakMap<Node, string>} The text that Yew has given a text node. */
const texts = new WeakMap();
/** @type {Set<Node>} Nodes whose names are still to be marked. */
const unmarked = new Set();

const { insertBefore, removeChild } = Node.prototype;

/** @type {Element} */
let root;
/** @type {() => string} */
let namesOfRun;
let isTranslated = false;
/** Whether a translator that shares the page's prototypes is at work. */
let isTranslating = false;

/** @param {Node} node */
const isInline = (node) => node instanceof Element && getComputedStyle(node).display === "inline";

/** Whether an element has exactly Yew's children, with their texts. @param {Node} element */
function isIntact(element) {
  let shown = element.firstChild;
  for (const child of children.get(element) ?? []) {
    if (child !== shown || (texts.has(child) && child.nodeValue !== texts.get(child))) return false;
    shown = child.nextSibling;
  }
  return !shown;
}

/** Gives an element and its inline descendants Yew's children again. @param {Node} element */
function restore(element) {
  const own = children.get(element);
  if (!own) return;
  for (const shown of [...element.childNodes]) if (parents.get(shown) !== element) shown.remove();
  // A child that is in its place is not moved, so it keeps the focus.
  let next = element.firstChild;
  for (const child of own) {
    if (child === next) next = child.nextSibling;
    else insertBefore.call(element, child, next);
    if (child instanceof Text) {
      if (child.data !== texts.get(child)) child.data = texts.get(child) ?? "";
      markLater(child);
    }
  }
  for (const child of own.filter(isInline)) restore(child);
}

/** Restores the whole passage around an element, since a translation moves words between its parts. @param {Node} element */
function restorePassage(element) {
  const parent = parents.get(element);
  if (parent && (element.parentNode !== parent || !element.isConnected || isInline(element))) restorePassage(parent);
  restore(element);
}

/**
 * Makes an element what Yew takes it to be, before Yew changes it.
 * @param {Node} element
 * @param {Node} child The child that changes.
 * @param {Node | null} [next] The child before which it is inserted.
 */
function prepare(element, child, next) {
  const isMissing = (/** @type {Node | null | undefined} */ node) => node && parents.get(node) === element && node.parentNode !== element;
  // Only a passage is compared as a whole. A long list would take quadratic time.
  const isChanged = child instanceof Text ? !isIntact(element) : isMissing(child) || isMissing(next);
  if (isChanged || !element.isConnected) restorePassage(element);
}

/** @param {Node} child */
function forget(child) {
  const siblings = children.get(parents.get(child) ?? child);
  if (parents.delete(child)) siblings?.splice(siblings.indexOf(child), 1);
}

/** Whether a change of this element is Yew's. @param {Node} element */
const isYews = (element) => !isTranslating && (element === root || parents.has(element));

/** @param {Node} node */
function markLater(node) {
  if (!isTranslated) return;
  if (!unmarked.size) queueMicrotask(markNames);
  unmarked.add(node);
}

/** Replaces each text that has names by pieces, as a translator would. `restore` undoes both. */
function markNames() {
  const nodes = [...unmarked];
  unmarked.clear();
  const pattern = namesPattern(namesOfRun());
  /** @type {[Text, (Node | string)[]][]} */
  const replacements = [];
  for (const node of nodes) {
    const parent = node.parentElement;
    if (!(node instanceof Text && node.isConnected && parent instanceof HTMLElement)) continue;
    const pieces = withNames(node.data, pattern);
    if (parent.matches("code, option")) {
      parent.translate = !pieces && parent.matches("option");
    } else if (pieces && /flex|grid/.test(getComputedStyle(parent).display)) {
      // Each piece would be an item of its own.
      const whole = document.createElement("span");
      whole.append(...pieces);
      replacements.push([node, [whole]]);
    } else if (pieces) {
      replacements.push([node, pieces]);
    }
  }
  for (const [node, pieces] of replacements) node.replaceWith(...pieces);
}

/** Marks names from now on, and has everything translated again. Until then, the page does not pay for that. */
function beginTranslation() {
  isTranslated = true;
  const restoreAll = (/** @type {Node} */ element) => {
    restore(element);
    for (const child of children.get(element) ?? []) restoreAll(child);
  };
  restoreAll(root);
}

function followYew() {
  /** @type {<Child extends Node>(this: Node, child: Child, next: Node | null) => Child} */
  Node.prototype.insertBefore = function (child, next) {
    // The page has no such element, and Google's translator wraps each text in one.
    if (child?.nodeName === "FONT" && !isTranslating) {
      isTranslating = true;
      queueMicrotask(() => (isTranslating = false));
    }
    const isOwn = isYews(this);
    if (isOwn) prepare(this, child, next);
    insertBefore.call(this, child, next);
    if (!isOwn || child === next) return child;
    forget(child);
    const siblings = children.get(this) ?? [];
    siblings.splice(next ? siblings.indexOf(next) : siblings.length, 0, child);
    children.set(this, siblings);
    parents.set(child, this);
    if (child instanceof Text) {
      texts.set(child, child.data);
      markLater(child);
    }
    return child;
  };

  /** @type {<Child extends Node>(this: Node, child: Child) => Child} */
  Node.prototype.removeChild = function (child) {
    const isOwn = isYews(this);
    if (isOwn) prepare(this, child);
    removeChild.call(this, child);
    if (isOwn) forget(child);
    return child;
  };

  const nodeValue = Object.getOwnPropertyDescriptor(Node.prototype, "nodeValue");
  Object.defineProperty(Node.prototype, "nodeValue", {
    ...nodeValue,
    /** @this {Node} */
    set(/** @type {string} */ text) {
      const parent = isYews(this) && parents.get(this);
      if (parent) {
        prepare(parent, this);
        texts.set(this, text);
        markLater(this);
      }
      nodeValue?.set?.call(this, text);
    },
  });
}

/**
 * Call this once, before Yew renders into `element`.
 * @param {Element} element
 * @param {() => string} names Gives the keys, values and names of the run, one in each line.
 */
export function surviveTranslation(element, names) {
  [root, namesOfRun] = [element, names];
  followYew();
  // A translator takes one of Yew's texts away, or changes it in place and sets the document's language.
  const isTaken = (/** @type {Node} */ node) => texts.has(node) && parents.has(node) && node.parentNode !== parents.get(node);
  const observer = new MutationObserver((records) => {
    if (!records.some(({ type, removedNodes }) => type === "attributes" || [...removedNodes].some(isTaken))) return;
    observer.disconnect();
    beginTranslation();
  });
  observer.observe(root, { childList: true, subtree: true });
  observer.observe(document.documentElement, { attributeFilter: ["lang"] });
}
