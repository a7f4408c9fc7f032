// Shows two branches side by side, and whether each node can distinguish them: whether its inputs since it last started differ.

import type { Sight, SightInput } from "../../base/bridge/schema";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { OtherRun, Column, type Abridgment } from "./columns";
import { moment } from "../../model/engine/time";
import { members, type Hands, type View } from "../../model/view/view";
import { Words } from "../../base/words/compare";
import * as Say from "../../base/words/compare";

export interface CompareHost {
  /** The figure's commands, which move the shared playhead. */
  hands: Hands;
  readonly abridged: Abridgment | undefined;
  /** Switches the left column to a branch. */
  switchTo(branch: string): void;
  /** Schedules a render. */
  readonly changed: () => void;
  readonly failed: (why: Error) => void;
  closed(): void;
}

export class Compare {
  readonly element = h("section", { class: "compare", tabindex: -1, "aria-label": Words.sideBySide, hidden: true });
  readonly #name = h("b");
  readonly #branchSelect = h("select", { class: "ql-in", "aria-label": Words.besideBranch });
  readonly #left: Column;
  readonly #right: Column;
  readonly #nodes = h("ul", { class: "who" });
  readonly #explanation = h("p", { class: "ql-say", role: "status" });
  readonly #inputs = h("div", { class: "given" });
  readonly #close: HTMLElement;
  readonly #other: OtherRun;
  #branch = "";
  #text = "";
  #opening = false;
  #sights: readonly Sight[] = [];
  #fetchedKey = "";
  #pendingKey = "";
  #node: string | undefined;
  #renderedKey = "";

  constructor(private readonly figure: CompareHost) {
    const options = { menus: false, abridged: figure.abridged };
    this.#left = new Column(this.#columnHands((k) => figure.hands.show(k)), options, Words.left, "branch", this.#name);
    this.#right = new Column(this.#columnHands((k) => figure.hands.seek(this.#other.session?.run.timeOf(k) ?? 0)), options, Words.right, "branch", this.#branchSelect);
    this.#other = new OtherRun(figure.changed, figure.failed);
    this.#close = h("button", { type: "button", class: "ql-b", click: () => this.close() }, icon("close"), Words.close);
    this.#branchSelect.addEventListener("change", () => this.#selectBranch(this.#branchSelect.value));
    this.element.append(
      h("div", { class: "halves" }, this.#left.element, this.#right.element),
      h(
        "div",
        { class: "tell" },
        h("div", { class: "ql-h" }, h("span", {}, Words.who), h("small", {}, Words.whoHelp), this.#close),
        h("div", { class: "answer" }, this.#nodes, h("div", {}, this.#explanation, this.#inputs)),
      ),
    );
    this.element.addEventListener("keydown", (e) => {
      if (e.key !== "Escape") return;
      e.stopPropagation();
      this.close();
    });
  }

  get open(): boolean {
    return !this.element.hidden;
  }

  /** Opens the comparison, with the view's branch on the left and the given one on the right. */
  show(view: View, right: string): void {
    this.element.hidden = false;
    this.#branch = right;
    this.update(view);
    this.#close.focus({ preventScroll: true });
  }

  close(): void {
    if (!this.open) return;
    this.element.hidden = true;
    this.#other.close();
    this.#text = this.#fetchedKey = this.#renderedKey = "";
    this.#sights = [];
    this.figure.closed();
  }

  #selectBranch(branch: string): void {
    this.#branch = branch;
    this.#text = "";
    this.figure.changed();
  }

  update(view: View): void {
    if (!this.open) return;
    const { branches, branch } = view.session;
    if (branches.length < 2) {
      this.close();
      return;
    }
    if (this.#branch === branch || !branches.some((b) => b.name === this.#branch)) {
      this.#branch = branches.find((b) => b.name !== branch)?.name ?? "";
      this.#text = "";
    }
    this.#updateSelect(view);
    const node = this.#selectedNode(view), chosen = { kind: "node" as const, id: node };
    this.#showCount(this.#left, view);
    this.#left.update({ ...view, chosen });
    if (!view.session.more && this.#text !== view.session.text) void this.#open(view);
    const right = this.#other.beside(view);
    if (right) {
      this.#showCount(this.#right, right);
      this.#right.update({ ...right, chosen });
    }
    this.#fetchInputs(view, right, node);
    this.#draw(view, node);
  }

  #showCount(side: Column, { k, run }: View): void {
    setText(side.count, Say.eventOf(k, run.count));
  }

  #updateSelect({ session }: View): void {
    const others = session.branches.map((b) => b.name).filter((b) => b !== session.branch), which = this.#branchSelect;
    setText(this.#name, session.branch);
    if ([...which.options].map((o) => o.value).join() !== others.join()) fill(which, ...others.map((b) => h("option", { value: b }, b)));
    which.value = this.#branch;
  }

  /** The node to explain: the selected one, or else the first server that has had input but can't distinguish the branches. */
  #selectedNode(view: View): string {
    const servers = members(view).map((n) => n.id);
    const indistinguishable = this.#sights.find((s) => s.same && s.counts[0] > 1 && servers.includes(s.node))?.node;
    return this.#node ?? indistinguishable ?? servers[0] ?? "";
  }

  /** Reruns the scenario in a second session, for the right-hand branch. */
  async #open(view: View): Promise<void> {
    if (this.#opening) return;
    this.#opening = true;
    const { text, engine, module } = view.session, branch = this.#branch;
    this.#text = text;
    try {
      await this.#other.open(engine, { text, module }, view.t, branch);
      // The user may have closed the view or picked another branch in the meantime.
      if (!this.open) this.#other.close();
      else if (branch !== this.#branch) this.#text = "";
    } catch (e) {
      this.figure.failed(e as Error);
      this.close();
    } finally {
      this.#opening = false;
      this.figure.changed();
    }
  }

  /** Asks which nodes can distinguish the branches, whenever either side's event or the selected node changes. */
  #fetchInputs(view: View, right: View | undefined, node: string): void {
    if (!right) return;
    const key = `${this.#text} ${view.session.branch} ${this.#branch} ${view.k} ${right.k} ${node}`;
    if (key === this.#fetchedKey || this.#pendingKey) return;
    this.#pendingKey = key;
    view.session.sights(view.t, this.#branch, node).then(
      ({ nodes, more }) => {
        this.#pendingKey = "";
        this.#sights = nodes;
        if (!more) this.#fetchedKey = key;
        this.figure.changed();
      },
      () => {
        // The run changed or a branch was deleted in the meantime. The next render asks again.
        this.#pendingKey = "";
      },
    );
  }

  #draw(view: View, node: string): void {
    const left = view.session.branch, right = this.#branch;
    const key = JSON.stringify([this.#sights, node, left, right]);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    const focusedNode = (this.element.getRootNode() as ShadowRoot).activeElement?.getAttribute("data-node");
    fill(this.#nodes, ...this.#sights.map((s) => {
      const b = h(
        "button",
        { type: "button", class: "ql-b quiet", "data-node": s.node, "aria-pressed": String(s.node === node), click: () => this.#selectNode(s.node) },
        icon(isDown(s) ? "crash" : s.same ? "no" : "ok"),
        h("b", {}, s.node),
        h("span", {}, isDown(s) ? Words.isDown : s.same ? Words.cantTell : Words.canTell),
      );
      return h("li", { class: isDown(s) ? "down" : s.same ? "same" : "" }, b);
    }));
    if (focusedNode) this.#nodes.querySelector<HTMLElement>(`[data-node="${focusedNode}"]`)?.focus({ preventScroll: true });
    const s = this.#sights.find((x) => x.node === node);
    setText(this.#explanation, s ? explain(s) : "");
    const inputs = s?.inputs;
    if (!inputs) fill(this.#inputs);
    else if (s) fill(this.#inputs, ...[left, right].map((name, i) => inputList(name, inputs[i] ?? [], s, i === 0 ? s.down[0] : s.down[1])));
  }

  #selectNode(node: string): void {
    this.#node = node;
    this.figure.changed();
  }

  /** A column's commands, limited to moving the playhead and selecting a node. */
  #columnHands(show: (k: number) => void): Hands {
    const { hands } = this.figure;
    return {
      step: () => hands.step(),
      back: () => hands.back(),
      toggle: () => hands.toggle(),
      seek: (t) => hands.seek(t),
      show,
      speed: (factor) => hands.speed(factor),
      autoSpeed: () => hands.autoSpeed(),
      vary: () => Promise.resolve(undefined),
      startOver: () => Promise.resolve(),
      zoom: (factor, t) => hands.zoom(factor, t),
      pan: (by) => hands.pan(by),
      choose: (ref) => ref?.kind === "node" && this.#selectNode(ref.id),
      point: () => undefined,
      why: () => undefined,
      act: async () => undefined,
      until: async () => undefined,
      fork: () => undefined,
      switchTo: (branch) => this.figure.switchTo(branch),
      prune: () => undefined,
      compare: () => this.close(),
      against: () => undefined,
      rename: () => undefined,
      menu: (ref) => ref.kind === "node" && this.#selectNode(ref.id),
      sheet: () => undefined,
      draw: () => undefined,
      again: () => undefined,
      search: () => undefined,
      scenario: () => hands.scenario(),
      link: () => undefined,
      help: () => hands.help(),
    };
  }
}

const isDown = (s: Sight): boolean => s.down[0] && s.down[1];

/** Explains whether a node can distinguish the branches, and why. */
function explain(s: Sight): string {
  const { node, same, apart, counts: [a, b] } = s;
  if (isDown(s)) return Say.downInBoth(node, same);
  if (same) return Say.sameGiven(node, a);
  if (apart < Math.min(a, b)) return Say.otherGiven(node, apart + 1);
  if (a === b) return Say.downInOne(node);
  return Say.unequalGiven(node, a, b);
}

/** A node's inputs in one branch, in order. */
function inputList(branch: string, inputs: readonly SightInput[], s: Sight, down: boolean): HTMLElement {
  const rows = inputs.map((x) => h(
    "li",
    { class: s.apart >= 0 && x.i >= s.apart ? "apart" : undefined, value: x.i + 1 },
    h("span", { class: "num dim" }, moment(x.t)),
    h("span", {}, x.text),
  ));
  const list = h("ol", { tabindex: 0, "aria-label": Say.givenIn(s.node, branch) }, ...rows, down ? h("li", { class: "apart" }, h("span", { class: "num dim" }, ""), Words.itIsDown) : null);
  setAttr(list, "start", inputs[0] ? String(inputs[0].i + 1) : undefined);
  return h("div", {}, h("h2", {}, branch), list);
}
