// Minimal DOM helpers: h creates an element, and fill replaces its children.

type Child = Node | string | undefined | null | false;
type Props = Record<string, string | number | boolean | undefined | ((e: Event) => void)>;

/** Creates an element. A function-valued prop becomes a listener for the event of that name, and true becomes an empty attribute. */
export function h<K extends keyof HTMLElementTagNameMap>(tag: K, props?: Props, ...children: Child[]): HTMLElementTagNameMap[K] {
  const e = document.createElement(tag);
  for (const [name, value] of Object.entries(props ?? {})) {
    if (typeof value === "function") e.addEventListener(name, value);
    else if (value === true) e.setAttribute(name, "");
    else if (value !== undefined && value !== false) e.setAttribute(name, String(value));
  }
  for (const c of children) if (c) e.append(c);
  return e;
}

export function fill(parent: Element, ...children: Child[]): void {
  parent.replaceChildren(...children.filter((c): c is Node | string => Boolean(c)));
}

/**
 * Sets the text only if it differs, to avoid needless layouts and announcements. It reuses an existing text node, since a new one would
 * need a style recalculation.
 */
export function setText(e: Element, text: string): void {
  const only = e.firstChild;
  if (e.textContent === text) return;
  if (text && only?.nodeType === 3 && !only.nextSibling) only.textContent = text;
  else e.textContent = text;
}

export function setAttr(e: Element, name: string, value: string | undefined): void {
  if (value === undefined) e.removeAttribute(name);
  else if (e.getAttribute(name) !== value) e.setAttribute(name, value);
}

let ids = 0;
/** A unique element ID, for labels and ARIA references. */
export const newId = (): string => `ql-${++ids}`;
