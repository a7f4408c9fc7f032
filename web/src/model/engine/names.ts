// What sentences call a node: its ID, or the name that its card gives it.

import type { Frame, Panel } from "../../base/bridge/schema";

/** The IDs of a frame's nodes, with the names of those that have one. verbatim: texts are the user's, and are never rewritten. */
export type Nodes = ReadonlySet<string> & { readonly names?: Frame["names"]; readonly verbatim?: boolean };

export const nodesOf = ({ nodes, names }: Frame, verbatim = false): Nodes => Object.assign(new Set(nodes.map((n) => n.id)), { names, verbatim });

/** A node's name after some text. "a shopper" becomes "A shopper" where it begins a sentence, and "shoppers" after "for" or "on". */
export function nameOf(id: string, { names }: Nodes, before = ""): string {
  const name = names?.[id] ?? id;
  if (/\b(for|on) $/.test(before)) return name.replace(/^a (.*)/, "$1s");
  return /(^|[.!?] )$/.test(before) ? name.replace(/^a /, "A ") : name;
}

/** Replaces the IDs in a text with names, except in a message ID, a path, a setting or a quoted command. */
export function named(text: string, nodes: Nodes): string {
  if (!nodes.names) return text;
  return text.replace(/“[^”]*”|(?<![\w./=])([a-z]\d+)(?![\w/]|\.\w)(['’]s\b)?/g, (all, id: string | undefined, owns = "", at: number) => {
    const name = id && nodes.names?.[id] && nameOf(id, nodes, text.slice(0, at));
    return name ? name + (name.endsWith("s") ? String(owns).slice(0, 1) : owns) : all;
  });
}

/** Replaces the IDs in a panel's texts with names. */
export function namedPanel(panel: Panel, nodes: Nodes): Panel {
  if (!nodes.names) return panel;
  const rename = (text: string): string => named(text, nodes);
  const rows = panel.rows.map((r) => ({ ...r, name: rename(r.name), cells: r.cells.map((c) => ({ ...c, text: c.text && rename(c.text) })) }));
  return { ...panel, rows };
}
