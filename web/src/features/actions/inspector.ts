// The node inspector: a node's fields, what the last step changed, and the actions available on it.

import type { Decl, NodeFrame } from "../../base/bridge/schema";
import { fill, h } from "../../base/dom/dom";
import { Width } from "../../base/dom/width";
import { nameOf } from "../../model/engine/names";
import { glyph, icon, labelOf, shapeOf } from "../../drawing/draw/index";
import { inboxRows, inboxKey } from "./inbox";
import { toggles } from "./toggles";
import { prose } from "../../model/engine/sentences";
import { span } from "../../model/engine/time";
import { hasFlag, nodeFrame, members, type Hands, type Part, type View } from "../../model/view/view";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/player";

interface Row {
  name: string;
  value: string;
  /** Compared instead of value to detect changes, since some values change with the clock alone. */
  key: string;
  /** The row is present only some of the time. */
  passing: boolean;
}

/** Rows reserved for transient fields, so that the content below doesn't shift. */
const transientRows = 2;

export class Inspector implements Part {
  readonly element = h("section", { class: "ql-p inspector", role: "group", "aria-label": Words.node });
  readonly #head = h("h2", { class: "ql-h" });
  readonly #fields = h("dl", { class: "ql-dl" });
  readonly #actions = h("div", { class: "ql-seg doing", role: "group" });
  readonly #inbox = h("ul", { class: "inbox" });
  readonly #width = new Width(this.element, () => undefined);
  #headKey = "";
  #actionsKey = "";
  #fieldsKey = "";
  #inboxKey = "";
  #decl: Decl | undefined;
  /** The height to reserve, in rows: the most that any node of this protocol has needed. */
  #reservedRows = 0;

  constructor(private readonly hands: Hands) {
    this.element.append(this.#head, this.#fields, this.#inbox, this.#actions);
  }

  /** The node to inspect: the selected one, or else the leader, or else the first. */
  static of(view: View): NodeFrame | undefined {
    const { chosen } = view;
    if (chosen?.kind === "node") return nodeFrame(view, chosen.id);
    const all = members(view), leaderStatuses = view.session.charge;
    return all.find((n) => leaderStatuses.has(n.status) && !hasFlag(n, "crashed")) ?? all[0];
  }

  update(view: View): void {
    const node = Inspector.of(view);
    this.element.hidden = !node;
    // Without a selection, only the Node tab of the single-column layout shows it.
    const idle = view.chosen?.kind !== "node";
    this.element.classList.toggle("idle", idle);
    if (!node || (idle && !view.narrow)) return;
    // A closed tab catches up in the first frame after it opens, or when playback stops.
    if (view.playing && !this.#width.told) return;
    const before = view.playing ? undefined : view.before?.nodes.find((n) => n.id === node.id);
    this.#drawHead(view, node, before !== undefined);
    this.#drawFields(view, node, before);
    this.#drawInbox(view, node);
    this.#drawActions(view, node);
  }

  #drawHead(view: View, node: NodeFrame, compared: boolean): void {
    const crashed = hasFlag(node, "crashed"), status = crashed ? "crashed" : labelOf(view.decl.statuses, node.status);
    const key = [node.id, status, node.epoch, compared, view.decl.name].join();
    if (key === this.#headKey) return;
    this.#headKey = key;
    const shape = shapeOf(view.decl, node.status, node.role);
    const epoch = view.decl.epoch ? node.epoch : undefined;
    fill(
      this.#head,
      glyph(shape, { r: 8, crashed, ...(epoch ? { epoch } : {}) }),
      h("span", {}, nameOf(node.id, view.nodes)),
      h("span", { class: "dim" }, status),
      h("small", {}, compared ? Words.changedInStep : null),
    );
  }

  #drawFields(view: View, node: NodeFrame, before: NodeFrame | undefined): void {
    const rows = rowsOf(view, node, view.t), old = before ? new Map(rowsOf(view, before, view.t).map((r) => [r.name, r])) : undefined;
    const key = JSON.stringify([rows, [...(old ?? [])]]);
    if (key === this.#fieldsKey) return;
    this.#fieldsKey = key;
    if (view.decl !== this.#decl) [this.#decl, this.#reservedRows] = [view.decl, 0];
    this.#reservedRows = Math.max(this.#reservedRows, rows.length, rows.filter((r) => !r.passing).length + transientRows);
    const spare = Array.from({ length: 2 * (this.#reservedRows - rows.length) }, (_, i) => h(i % 2 ? "dd" : "dt", { "aria-hidden": "true" }));
    fill(this.#fields, ...rows.flatMap((row) => {
      const previous = old?.get(row.name), changed = old !== undefined && previous?.key !== row.key;
      return [
        h("dt", {}, row.name),
        h("dd", {}, changed && previous ? h("span", { class: "ql-was" }, h("span", { class: "ql-vh" }, Words.was), prose(previous.value, view.nodes)) : null, changed ? " " : null,
          changed ? h("span", { class: "ql-now" }, prose(row.value, view.nodes)) : prose(row.value, view.nodes)),
      ];
    }), ...spare);
  }

  #drawInbox(view: View, node: NodeFrame): void {
    const key = inboxKey(node) + [...(view.tools ?? [])];
    if (key === this.#inboxKey) return;
    this.#inboxKey = key;
    const rows = inboxRows(node, view, (line) => void this.hands.act(line));
    this.#inbox.hidden = rows.length === 0;
    fill(this.#inbox, ...rows);
  }

  #drawActions(view: View, node: NodeFrame): void {
    const all = toggles(node, view), key = [node.id, ...all.map((c) => c.line)].join();
    if (key === this.#actionsKey) return;
    this.#actionsKey = key;
    this.#actions.setAttribute("aria-label", Say.doTo(nameOf(node.id, view.nodes)));
    const more = h("button", { type: "button", class: "ql-b", "aria-label": Words.more, click: () => this.hands.menu({ kind: "node", id: node.id }, undefined) }, icon("more"));
    fill(this.#actions, ...all.map((c) => h("button", { type: "button", class: "ql-b", click: () => void this.hands.act(c.line) }, icon(c.icon), c.label)), more);
  }
}

function rowsOf(view: View, node: NodeFrame, t: number): Row[] {
  const rows: Row[] = [];
  const add = (name: string, value: string, passing = false, key = value): void => {
    if (value && !rows.some((r) => r.name === name)) rows.push({ name, value, key, passing });
  };
  add("status", hasFlag(node, "crashed") ? "crashed" : labelOf(view.decl.statuses, node.status));
  const { epoch } = view.decl;
  // Skip the epoch if the engine already lists it under its own name, such as "current term".
  if (epoch && node.epoch && !node.fields?.some(([name]) => name.endsWith(` ${epoch}`))) add(epoch, String(node.epoch));
  add("summary", node.tally ?? "", true);
  for (const [name, value] of node.fields ?? []) add(name, value);
  // During playback a countdown changes too fast to read, and the ring around the node shows it anyway.
  for (const timer of hasFlag(node, "crashed") ? [] : (node.timers ?? [])) {
    add(timer.name, view.playing ? "armed" : timer.due > t ? `fires in ${span(timer.due - t)}` : "is due", true, view.playing ? "" : String(timer.due));
  }
  const flags = (node.flags ?? []).filter((f) => f !== "crashed");
  add("flags", flags.join(", "), true);
  return rows;
}
