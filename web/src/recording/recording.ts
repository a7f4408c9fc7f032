// What a figure changes for a recording: the diagram comes first, with the events below it. Only recordings load this.

import css from "../../styles/recording.css";
import { h } from "../dom/dom";
import { LazyStyles } from "../dom/lazy-styles";
import type { Session } from "../engine/session";
import type { Cluster } from "../figure/cluster";
import type { Opening } from "../figure/features";
import type { FigureOptions } from "../figure/options";
import type { SpaceTime } from "../figure/spacetime";
import type { Hands, Part, View } from "../view/view";
import { Words } from "../words/recording";
import { Details } from "./details";
import { EventList } from "./event-list";
import { MessageLabels } from "./message-labels";
import { windowAt } from "./window";

const styles = new LazyStyles(css);

/** The share of the window's height for the diagram's rows, and the limits of a row's height, in px. */
const rowsShare = 0.3, minRow = 30, maxRow = 64;

/** What this module needs from the figure. */
export interface RecordingHost extends Hands {
  readonly element: HTMLElement;
  readonly options: FigureOptions;
  showWindow(from: number, length: number): void;
}

class RecordingFigure implements Part {
  readonly #toFailure = h("button", { type: "button", class: "ql-b to-failure", click: () => this.#returnToFailure() }, Words.toFailure);
  readonly #details = new Details(new EventList((event, highlight) => this.#go(event, highlight)), this.#toFailure);
  readonly element = this.#details.element;
  readonly #help = h("div", { class: "ql-p recording-help" }, h("p", {}, Words.help),
    h("button", { type: "button", class: "ql-b", click: () => this.host.scenario() }, Words.showText));
  #view: View | undefined;
  /** The session for which the window has been set. */
  #framed: Session | undefined;
  /** Undoes the layout, since the reader may open a scenario next. */
  #leave: (() => void) | undefined;

  constructor(private readonly host: RecordingHost, private readonly cluster: Cluster, private readonly diagram: SpaceTime) {
    diagram.addLabels(new MessageLabels());
  }

  update(view: View): void {
    if (!view.decl.recording) return this.#leave?.();
    if (view.lit !== this.#view?.lit) requestAnimationFrame(() => this.#revealRow());
    this.#view = view;
    // A room's projector has its own layout, without controls.
    if (this.host.element.classList.contains("projected")) this.#leave?.();
    else this.#layOut(view);
    const failure = view.decl.recording?.event;
    this.#toFailure.hidden = !failure;
    if (this.element.isConnected) this.#details.update(view);
    if (this.#framed === view.session || !this.host.element.clientWidth) return;
    this.#framed = view.session;
    this.#frame(view, view.k);
    if (view.k === failure) this.#highlight(failure);
  }

  #layOut({ nodes }: View): void {
    this.#leave ??= this.#enter();
    styles.on(this.host.element);
    this.diagram.line = Math.round(Math.max(minRow, Math.min(maxRow, (rowsShare * innerHeight) / nodes.size)));
  }

  #enter(): () => void {
    const { element: figure, options: { whole } } = this.host, stage = this.cluster.element;
    const plain = whole && figure.classList.contains("plain"), { line } = this.diagram;
    figure.classList.add("recorded");
    // A compact figure, or one with listed parts, has no diagram and keeps its stage.
    const placeholder = document.createComment("");
    if (figure.contains(this.diagram.element)) {
      this.diagram.element.after(this.element);
      stage.replaceWith(placeholder);
      this.#details.hosts.append(stage);
    }
    if (whole) {
      figure.classList.remove("plain");
      figure.querySelector(".side")?.append(this.#help);
    }
    return () => {
      figure.classList.remove("recorded");
      if (plain) figure.classList.add("plain");
      placeholder.replaceWith(stage);
      this.element.remove();
      this.#help.remove();
      [this.diagram.line, this.#leave] = [line, undefined];
    };
  }

  #frame(view: View, event: number): void {
    const { from, length } = windowAt(view, event, this.diagram.element.clientWidth);
    this.host.showWindow(from, length);
  }

  /** With many hosts, the diagram scrolls. This brings the highlighted event's row into view. */
  #revealRow(): void {
    const rows = this.diagram.element.querySelector("figure"), y = Number(rows?.querySelector(".dot.sel")?.getAttribute("cy"));
    if (rows && y && (y < rows.scrollTop || y > rows.scrollTop + rows.clientHeight)) rows.scrollTop = y - rows.clientHeight / 2;
  }

  #highlight(event: number): void {
    // Asking for the highlighted event again would clear it.
    this.host.why(undefined);
    this.host.why(event);
  }

  #go(event: number, highlight: boolean): void {
    this.host.show(event);
    if (highlight) this.#highlight(event);
  }

  #returnToFailure(): void {
    const view = this.#view, failure = view?.decl.recording?.event;
    if (!view || !failure) return;
    this.#go(failure, true);
    this.#frame(view, failure);
    this.diagram.element.scrollIntoView({ block: "nearest" });
  }
}

/** Adds what a recording needs to a figure's parts, unless it is there already. It comes first, because the others draw into its layout. */
export function join(host: RecordingHost, { parts, core: { cluster, spacetime: diagram } }: Opening): void {
  if (!parts.some((p) => p instanceof RecordingFigure)) parts.unshift(new RecordingFigure(host, cluster, diagram));
}
