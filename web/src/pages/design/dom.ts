// Finds the parts of the page, which server/internal/pages/design.templ renders, and updates them in place.

import { h, setAttr } from "../../base/dom/dom";
import * as Say from "../../base/words/design";

export type Content = Node | string | false | undefined;

/** The element with the ID design-NAME. */
export function part(name: string): HTMLElement {
  const element = document.getElementById(`design-${name}`);
  if (!element) throw new Error(Say.missingPart(`#design-${name}`));
  return element;
}

/**
 * Makes an element's children look like the given ones. It keeps the nodes that are there where their tag and data-key agree, so the focus,
 * half-typed values and open details survive a change. Listeners are not copied: the page handles events by data attributes.
 */
export function patch(parent: Element, ...content: Content[]): void {
  const wanted = [...h("div", {}, ...content).childNodes], old = [...parent.childNodes];
  const key = (n: Node): string => `${n.nodeName} ${n instanceof HTMLElement ? (n.dataset["key"] ?? "") : ""}`;
  const kept = wanted.map((next) => {
    const at = old.findIndex((n) => key(n) === key(next));
    return at < 0 ? undefined : old.splice(at, 1)[0];
  });
  for (const unused of old) unused.remove();
  for (const [i, next] of wanted.entries()) {
    const node = kept[i] ?? next;
    if (parent.childNodes[i] !== node) parent.insertBefore(node, parent.childNodes[i] ?? null);
    if (node instanceof Element && next instanceof Element && node !== next) update(node, next);
    else if (node.nodeValue !== next.nodeValue) node.nodeValue = next.nodeValue;
  }
}

function update(node: Element, next: Element): void {
  const value = next.getAttribute("data-value"), changed = value !== node.getAttribute("data-value");
  for (const name of new Set([...node.getAttributeNames(), ...next.getAttributeNames()])) if (name !== "open") setAttr(node, name, next.getAttribute(name) ?? undefined);
  patch(node, ...next.childNodes);
  if (changed) resetField(node);
}

/** Shows the value that a field has in the design. */
export function resetField(field: Element): void {
  if (field instanceof HTMLInputElement || field instanceof HTMLSelectElement) field.value = field.dataset["value"] ?? field.value;
}

export const button = (label: Content, props: Record<string, string | boolean | undefined>): HTMLElement => h("button", { type: "button", class: "ql-b", ...props }, label);

export const details = (key: string, summary: string, ...content: Content[]): HTMLElement => h("details", { "data-key": key }, h("summary", {}, summary), ...content);

const drawnFrom = new WeakMap<Element, string>();

/** Like patch, but does nothing while the content's inputs, which must survive JSON, are the same as last time. */
export function patchOnChange(parent: Element, inputs: unknown, content: () => Content[]): void {
  const key = JSON.stringify(inputs, (_, v: unknown) => (v instanceof Map ? [...v] : v));
  if (key === drawnFrom.get(parent)) return;
  drawnFrom.set(parent, key);
  patch(parent, ...content());
}
