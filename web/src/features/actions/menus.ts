// Opens the action menus: next to their target, or as bottom sheets on a phone.

import { searchable } from "../../model/engine/program";
import { RerunForm } from "./run-again";
import { branchChoices } from "./branch-menu";
import { choicesFor, choicesOf } from "./choices";
import { faultTools, isUsable, may, offered, offers, offersMore } from "./toolbar-actions";
import { h } from "../../base/dom/dom";
import { placeOn } from "../../base/dom/coordinates";
import { glyph, icon, labelOf, shapeOf, type IconName } from "../../drawing/draw/index";
import type { Ref } from "../../model/view/scene";
import { goalChoices } from "./goals";
import { Menu, type Choice } from "./menu";
import type { Notice } from "../../figure/notice";
import type { Surface } from "../../figure/surface";
import { CutTool } from "./cut-tool";
import { hasFlag, isDown, nodeFrame, type Hands, type SheetName, type View, type Spot } from "../../model/view/view";
import { Words as Own } from "../../base/words/hands";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/player";

/** What the menus need from the figure. */
export interface MenuHost extends Hands {
  readonly element: HTMLElement;
  /** The current view. */
  shown(): View | undefined;
  /** The focused element, to restore focus to later. */
  held(): HTMLElement;
  /** The surface on which the user draws cuts. */
  readonly surface: Surface;
  readonly notice: Notice;
}

export class Sheets {
  readonly #menu: Menu;
  readonly #cutTool: CutTool;
  readonly #rerunForm: RerunForm;

  constructor(private readonly host: MenuHost) {
    this.#menu = new Menu(host.element, async (line) => (await host.act(line))?.message);
    this.#cutTool = new CutTool(host.surface, host);
    this.#rerunForm = new RerunForm(host);
    host.element.append(this.#menu.element, this.#rerunForm.element);
  }

  get open(): boolean {
    return this.#menu.open;
  }

  close(back: boolean): void {
    this.#menu.close(back);
    this.#cutTool.stop();
  }

  /** Opens the menu for a node, message or link. */
  about(ref: Ref, at: Spot): void {
    const view = this.host.shown();
    if (view) this.#show(view, titleOf(ref, view), choicesFor(ref, view, this.host), at, this.host.held());
  }

  /** Opens a named menu next to a button or a point. */
  named(name: SheetName, anchor: HTMLElement | undefined, at: Spot): void {
    const view = this.host.shown(), [only, ...others] = view && name === "break" && !view.whole ? this.#tools(view) : [];
    // With only one tool, skip the list of tools.
    if (only && !others.length) return this.named(only.to, anchor, at);
    if (view) this.#show(view, { title: name === "crash" && view.frame.nodes.some(isDown) ? Own.crashOrRestart : titles[name], detail: "" }, this.#choices(name, view), at, anchor ?? this.host.held());
  }

  /** Opens the menu that has a verb or a command, with nothing else in it. */
  only(verb: string, anchor: HTMLElement | undefined, at: Spot): void {
    const shown = this.host.shown();
    if (!shown) return;
    const view = { ...shown, tools: new Set([verb]) };
    const name = offers(view, "command") ? "command" : (faultTools.find((tool) => tool.verbs.includes(verb))?.name ?? "more");
    const title = verb === "restart" ? Words.restart : verb === "resume" ? Words.resume : titles[name];
    this.#show(view, { title, detail: "" }, this.#choices(name, view), at, anchor ?? this.host.held());
  }

  draw(): void {
    this.#cutTool.start();
  }

  again(): void {
    const view = this.host.shown();
    if (view) this.#rerunForm.show(view, this.host.held());
  }

  #show(view: View, head: Head, choices: Choice[], at: Spot, back: HTMLElement): void {
    const { element } = this.host, above = at.above === undefined ? undefined : placeOn(element, { x: 0, y: at.above }).y;
    this.#menu.show({ ...head, choices, nodes: view.nodes, at: { ...placeOn(element, at), above }, sheet: view.narrow }, back);
  }

  /** The toolbar's buttons, as items of a touch menu. */
  #tools(view: View): { to: SheetName; sign: IconName; label: string; off: boolean }[] {
    const unselected = { ...view, chosen: undefined, focus: undefined };
    return [
      ...offered(unselected).map((d) => ({ to: d.name, sign: d.icon, label: d.name === "crash" && view.frame.nodes.some(isDown) && may(view, "crash") && may(view, "restart") ? Own.crashOrRestart : d.label(unselected), off: !isUsable(d, view) })),
      ...(view.frame.nodes.some((n) => n.commands?.length) && offers(view, "command") ? [{ to: "command", sign: "send", label: Words.command, off: !may(view, "command") } as const] : []),
      ...(offersMore(view) ? [{ to: "more", sign: "more", label: Words.more, off: false } as const] : []),
    ];
  }

  #choices(name: SheetName, view: View): Choice[] {
    if (name === "branch") return branchChoices(view, this.host);
    if (name === "until") return goalChoices(view, this.host);
    if (name !== "break") return choicesOf(name, view, this.host);
    const all = this.#tools(view).map(({ to, sign, label, off }) =>
      h("button", { type: "button", class: "ql-choice", "aria-disabled": off ? "true" : undefined, click: () => off || this.named(to, undefined, { x: 0, y: 0 }) }, icon(sign), h("span", {}, label)));
    const grid = { element: h("div", { class: "lot" }, ...all) };
    return view.whole ? [grid, "rule", { label: Words.branches, detail: view.session.branch, icon: "branch", pick: () => this.named("branch", undefined, { x: 0, y: 0 }) }, ...(searchable(view.session) ? [{ label: Words.findABadRun, icon: "find" as const, pick: () => this.host.search() }] : []), { label: Words.linkToThisMoment, icon: "link", pick: () => this.host.link() }] : [grid];
  }
}

const titles: Record<SheetName, string> = {
  crash: Words.crashANode, pause: Words.pauseANode, skew: Words.skewAClock, lose: Words.loseADisk, cut: Words.cutTheNetwork, heal: Words.healTheNetwork,
  slow: Words.slowDownALink, hold: Words.holdMessages, drop: Words.dropAMessage, duplicate: Words.duplicateAMessage, delay: Words.delayAMessage,
  region: Words.placeANode, command: Words.tellANode, more: Words.lesser, break: Words.breaking, until: Words.runUntil, branch: Words.branches,
};

interface Head {
  title: string;
  detail: string;
  sign?: Element;
}

function titleOf(ref: Ref, view: View): Head {
  if (ref.kind === "node") {
    const n = nodeFrame(view, ref.id);
    if (!n) return { title: ref.id, detail: "" };
    const crashed = hasFlag(n, "crashed"), epoch = view.decl.epoch ? n.epoch : undefined;
    return { title: ref.id, detail: crashed ? Words.crashed : labelOf(view.decl.statuses, n.status), sign: glyph(shapeOf(view.decl, n.status, n.role), { r: 8, crashed, ...(epoch ? { epoch } : {}) }) };
  }
  if (ref.kind === "link") return { title: `${ref.from} – ${ref.to}`, detail: Words.link };
  const m = view.run.message(ref.id);
  if (!m) return { title: ref.id, detail: "" };
  const { kind, arg, to, intent, epoch } = m.send;
  return { title: kind, detail: `${Say.way(m.from, to)}${arg ? `: ${arg}` : ""}`, sign: glyph(intent, view.decl.epoch && epoch ? { epoch } : {}) };
}
