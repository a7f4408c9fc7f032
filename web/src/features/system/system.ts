// What a figure adds for a system: its results, following a request, and opening a part. Only systems load this.

import type { Frame, PathStep, Stage } from "../../base/bridge/schema";
import css from "../../../styles/system.css";
import { placeOn } from "../../base/dom/coordinates";
import { h } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { Checks } from "../../figure/checks";
import type { Cluster } from "../../figure/cluster";
import type { Opening } from "../../figure/features";
import type { FigureOptions } from "../../figure/options";
import type { Player } from "../../model/playback/player";
import type { Hands, Part, View } from "../../model/view/view";
import { isSystem } from "../../model/engine/program";
import type { Session } from "../../model/engine/session";
import { OpenPart } from "./open-part";
import { PageHooks } from "./page-hooks";
import { ResultsPanel, type Extent } from "./results-panel";
import { alongArrows } from "./streams";

const styles = new LazyStyles(css);

/** What this module needs from the figure. */
export interface SystemHost extends Hands {
  readonly element: HTMLElement;
  readonly options: FigureOptions;
  readonly player: Player | undefined;
  readonly veil: { readonly client: string | undefined };
  redraw(): void;
  failed(why: Error): void;
}

class SystemFigure implements Part {
  readonly element = h("div");
  readonly #hooks: PageHooks;
  readonly #part: OpenPart;
  readonly #results: ResultsPanel | undefined;
  /** The open part's checks, in a figure that has no panel for them. */
  #checks: Checks | undefined;
  /** The last stage with a box outlined, so that the same one is not drawn again. */
  #outlined: { of: Stage; box: string; stage: Stage } | undefined;
  #selectedMachine = "";
  /** The session, its edits, and the last event that its results have had to cover. */
  #furthest: [Session, number, number] | undefined;

  constructor(private readonly host: SystemHost, private readonly cluster: Cluster) {
    const { view } = host.options, redraw = (): void => host.redraw(), failed = (why: Error): void => host.failed(why);
    this.#hooks = new PageHooks(host.element, () => this.#part.open(this.#hooks.openPart), () => this.#results?.followSoon());
    this.#part = new OpenPart(host, (name) => this.#open(name));
    if (!view || view.includes("results")) this.#results = new ResultsPanel({ extent: (v) => this.#extent(v), go: (step) => this.#go(step), redraw, failed });
    cluster.streams &&= alongArrows(cluster.streams);
    cluster.surface.svg.addEventListener("click", (e) => this.#onClick(e));
  }

  /** Adds itself to the parts, and has the stage and the checks show the open part. */
  among(parts: Part[]): void {
    const seenBy = (part: Part): Part => ({ element: part.element, update: (view) => part.update(this.#seen(view)), ...(part.steps && { steps: (view) => part.steps?.(this.#seen(view)) ?? [] }) });
    if (!parts.some((p) => p instanceof Checks)) (this.#checks = new Checks(this.host)).expectations.remove();
    parts.forEach((part, i) => {
      if (part.element === this.cluster.element || part instanceof Checks) parts[i] = seenBy(part);
    });
    parts.push(this);
    // The layout depends on it, so it comes before the first render.
    this.cluster.element.prepend(this.#part.element);
  }

  async bring(_: Frame, session: Session): Promise<void> {
    if (isSystem(session.module)) await this.#part.list(session);
  }

  update(view: View): void {
    const results = this.#results, checks = this.#checks, { element } = this.cluster;
    // The reader may load another kind of scenario. Behind a curtain, results and parts would give the faults away.
    if (!isSystem(view.session.module) || this.host.veil.client !== undefined) {
      for (const e of [this.#part.element, results?.element, results?.action, checks?.element]) e?.remove();
      return;
    }
    const live = this.#hooks.connect();
    if (!this.#part.element.parentNode) element.prepend(this.#part.element);
    this.#part.update(view);
    if (!live) return;
    styles.on(this.host.element);
    this.#reportMachine(view);
    if (checks && this.#part.stage) {
      if (!checks.element.parentNode) element.append(checks.element);
      checks.update(this.#seen(view));
    } else checks?.element.remove();
    if (results) this.#placeResults(results, view);
    results?.update(view);
  }

  /** The engine computes ahead, so the results stop where the story ends, unless the reader has played further. */
  #extent({ session, k, end }: View): Extent {
    const { player } = this.host, { run } = session, teller = player?.teller, story = teller?.story, gate = player?.last ?? Infinity;
    const [was, edits, furthest = 0] = this.#furthest ?? [], reached = Math.max(k, was === session && edits === session.edits ? furthest : 0);
    this.#furthest = [session, session.edits, reached];
    const last = Math.min(run.count, gate, Math.max(story?.last ?? Infinity, reached)), pending = teller?.stale ?? false;
    if (last === story?.last) return { last, pending };
    return { last, pending, ...((last < run.count || session.shared || story?.last !== undefined) && { upTo: last < gate && story?.last !== undefined ? run.timeOf(last) : end }) };
  }

  /** The panel follows the end card, which heads the side column or else follows the stage. Its action also leads the end card's. */
  #placeResults({ element, action }: ResultsPanel, { whole, narrow, ending }: View): void {
    const figure = this.host.element, inSide = whole && !narrow && !figure.classList.contains("mid");
    if (!element.parentElement || inSide !== element.parentElement.classList.contains("side")) {
      const room = figure.querySelector(".results-room");
      if (room) room.prepend(element);
      else figure.querySelector(whole ? ".end-card" : ".upper")?.after(element);
    }
    if (ending && !action.parentNode) figure.querySelector(".end-card .choices")?.prepend(action);
  }

  /** The view with the open part's stage, machines and checks in place of the system's. */
  #seen(view: View): View {
    const { frame } = view, { stage, name } = this.#part;
    if (!isSystem(view.session.module) || this.host.veil.client !== undefined) return view;
    // A system with regions is drawn as a map.
    if (!stage) return frame.stage ? { ...view, frame: { ...frame, stage: this.#outline(frame.stage) } } : view;
    const nodes = frame.nodes.filter((n) => stage.cards.some((c) => c.id === n.id)), invariants = (frame.invariants ?? []).filter((i) => i.name.startsWith(`${name}.`));
    return { ...view, frame: { ...frame, stage, nodes, invariants, harm: [] } };
  }

  #outline(of: Stage): Stage {
    const box = this.#hooks.selectedBox;
    if (!box) return of;
    if (this.#outlined?.of !== of || this.#outlined.box !== box) this.#outlined = { of, box, stage: { ...of, groups: (of.groups ?? []).map((g) => ({ ...g, outlined: g.name === box })) } };
    return this.#outlined.stage;
  }

  #open(name: string): void {
    if (name === this.#part.name) return;
    this.#part.open(name);
    this.#hooks.opened(name);
  }

  #onClick(e: MouseEvent): void {
    const { surface } = this.cluster, name = e.target instanceof Element ? e.target.closest("[data-box]")?.getAttribute("data-box") : undefined;
    if (name && !surface.hit(placeOn(surface.svg, e)) && this.#hooks.selected(name, "") && this.#part.has(name)) this.#open(name);
  }

  /** Tells the page of a machine that the reader has selected, by pointer or by keyboard. */
  #reportMachine({ chosen, frame }: View): void {
    const id = chosen?.kind === "node" ? chosen.id : "", box = frame.stage?.cards.find((c) => c.id === id)?.group;
    if (id !== this.#selectedMachine && box && !this.#part.name) this.#hooks.selected(box, id);
    this.#selectedMachine = id;
  }

  /** Goes to a step's moment and selects its machine, on a stage that has it. */
  #go({ event, t, machine }: PathStep): void {
    const { host } = this, { player } = host;
    if (this.#part.stage?.cards.every((c) => c.id !== machine)) this.#open("");
    host.show(event);
    // The page knows only roughly when an event happened that it got as part of a total.
    if (player?.k === event) player.t = t;
    this.#selectedMachine = machine;
    host.choose({ kind: "node", id: machine });
  }
}

/** Adds what a system needs to a figure's parts, unless it is there already or the figure is too small for it. */
export function join(host: SystemHost, { parts, core: { cluster } }: Opening): void {
  if (!host.options.compact && !parts.some((p) => p instanceof SystemFigure)) new SystemFigure(host, cluster).among(parts);
}
