// Form controls for selecting a set of nodes, or for splitting nodes into the groups of a partition.

import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/hands";
import * as Say from "../../base/words/hands";

export interface NodePicker {
  readonly control: HTMLElement;
  /** The selection as words of a scenario line; "" if it is empty or invalid. */
  value(): string;
}

export type NameOf = (id: string) => string;

const nodeButton = (id: string, nameOf: NameOf, on: boolean, press: () => void): HTMLButtonElement =>
  h("button", { type: "button", class: "ql-b", value: id, "aria-pressed": String(on), click: press }, nameOf(id));

const withNames = (selection: string, nameOf: NameOf): string =>
  selection.split(" | ").map((group) => group.split(/[ ,]/).map((id) => nameOf(id)).join(", ")).join(" | ");

/** A row of toggle buttons for selecting nodes. */
export function pickNodes(name: string, nodes: readonly string[], first: readonly string[], nameOf: NameOf): NodePicker {
  const on = new Set(first), shown = h("output", { class: "small dim" });
  const value = (): string => nodes.filter((n) => on.has(n)).join(",");
  const show = (): void => void (shown.textContent = withNames(value(), nameOf) || Words.pressTakers);
  const buttons = nodes.map((id) => {
    const b = nodeButton(id, nameOf, on.has(id), () => {
      if (!on.delete(id)) on.add(id);
      b.setAttribute("aria-pressed", String(on.has(id)));
      show();
    });
    return b;
  });
  show();
  return { value, control: h("div", { class: "sides", role: "group", "aria-label": name }, ...buttons, shown) };
}

/** One row of toggle buttons per group. Unassigned servers form the last group. Clients are in a group only if they are selected. */
export function pickGroups(name: string, nodes: readonly string[], visitors: readonly string[], first: readonly string[], nameOf: NameOf): NodePicker {
  /** The row in which each node is selected. */
  const rowOf = new Map(first.map((id) => [id, 0]));
  const rows: HTMLButtonElement[][] = [], shown = h("output", { class: "small dim" });
  const inRow = (row: number | undefined): string[] => [...nodes, ...(row === undefined ? [] : visitors)].filter((id) => rowOf.get(id) === row);
  const value = (): string => {
    const sides = [...rows.map((_, i) => inRow(i)), inRow(undefined)].filter((g) => g.length);
    return sides.length > 1 ? sides.map((g) => g.join(" ")).join(" | ") : "";
  };
  const more = h("button", { type: "button", class: "ql-b quiet", click: () => add()?.focus() }, Words.oneMoreGroup);
  const show = (): void => {
    rows.forEach((row, i) => row.forEach((b) => {
      const at = rowOf.get(b.value);
      b.hidden = at !== undefined && at < i;
      b.setAttribute("aria-pressed", String(at === i));
    }));
    more.hidden = rows.length + 1 >= nodes.length;
    shown.textContent = withNames(value(), nameOf) || Words.pressGroup;
  };
  const add = (): HTMLElement | undefined => {
    const i = rows.length, row = [...nodes, ...visitors].map((id) => nodeButton(id, nameOf, false, () => {
      if (rowOf.get(id) === i) rowOf.delete(id);
      else rowOf.set(id, i);
      show();
    }));
    rows.push(row);
    more.before(h("div", { class: "sides", role: "group", "aria-label": Say.group(i + 1) }, ...row));
    show();
    return row.find((b) => !b.hidden);
  };
  const control = h("div", { class: "sides", role: "group", "aria-label": name }, more, shown);
  add();
  return { value, control };
}
