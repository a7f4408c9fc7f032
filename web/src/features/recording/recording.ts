// What a figure changes for a recording: the diagram comes first, with the events below it. Only recordings load this.

import css from "../../../styles/recording.css";
import { h, setText } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import type { Session } from "../../model/engine/session";
import type { Cluster } from "../../figure/cluster";
import type { Opening } from "../../figure/features";
import type { FigureOptions } from "../../figure/options";
import type { SpaceTime } from "../../figure/spacetime";
import type { Hands, Part, View } from "../../model/view/view";
import { Words } from "../../base/words/recording";
import * as Say from "../../base/words/recording";
import { Advice } from "./advice";
import { citationsOf } from "./citations";
import { Details } from "./details";
import { EventList } from "./event-list";
import { logCards, Logs } from "./logs";
import { MessageLabels } from "./message-labels";
import { allRows, citedRows, rowHeight, shortened } from "./rows";
import { windowAt, windowOfCitation } from "./window";

const styles = new LazyStyles(css);

/** From this many characters in a verdict and its citations, they need the widest column to fit on one screen. */
const longExplanation = 950;
/** What a citation's padding and unfilled last line take, in characters. */
const citationOverhead = 40;

/** What this module needs from the figure. */
export interface RecordingHost extends Hands {
  readonly element: HTMLElement;
  readonly options: FigureOptions;
  showWindow(from: number, length: number): void;
  redraw(): void;
}

class RecordingFigure implements Part {
  readonly #toFailure = h("button", { type: "button", class: "ql-b to-failure", click: () => this.#returnToFailure() }, Words.toFailure);
  readonly #details = new Details(new EventList((event, highlight) => this.#go(event, highlight)), this.#toFailure);
  readonly element = this.#details.element;
  readonly #help = h("div", { class: "ql-p recording-help" }, h("p", {}, Words.help),
    h("button", { type: "button", class: "ql-b", click: () => this.host.scenario() }, Words.showText));
  readonly #moreRows = h("button", { type: "button", class: "ql-b quiet tiny more-rows", click: () => this.#toggleRows() });
  readonly #labels = new MessageLabels();
  readonly #logs = new Logs();
  #view: View | undefined;
  /** Whether hosts that no citation names have rows too. */
  #showsAll = false;
  /** The session for which the window has been set. */
  #framed: Session | undefined;
  /** Undoes the layout, since the reader may open a scenario next. */
  #leave: (() => void) | undefined;

  constructor(private readonly host: RecordingHost, private readonly cluster: Cluster, private readonly diagram: SpaceTime) {
    diagram.addLabels(this.#labels);
  }

  update(view: View): void {
    this.#followCitation(view);
    if (!view.decl.recording) {
      this.diagram.rows = undefined;
      return this.#leave?.();
    }
    if (view.lit !== this.#view?.lit) requestAnimationFrame(() => this.#revealRow());
    this.#view = view;
    // A room's projector has its own layout, without controls.
    if (this.host.element.classList.contains("projected")) this.#leave?.();
    else this.#layOut(view);
    this.#chooseRows(view);
    const failure = view.decl.recording?.event;
    this.#toFailure.hidden = !failure;
    if (this.element.isConnected) for (const part of [this.#logs, this.#details]) part.update(view);
    if (this.#framed === view.session || !this.host.element.clientWidth) return;
    this.#framed = view.session;
    this.#frame(view, view.k);
    if (view.k === failure && !view.decl.recording.cited) this.#highlight(failure);
  }

  /** Moves the diagram to a citation when the reader goes to it. */
  #followCitation(view: View): void {
    const marks = this.#labels.citations, steps = citationsOf(view), current = steps.length && !view.playing ? view.card?.step : undefined;
    const same = steps === marks.steps || steps.length + marks.steps.length === 0;
    if (same && current === marks.current) return;
    [marks.steps, marks.current] = [steps, current];
    this.diagram.addLabels(this.#labels); // redraws them
    if (current === undefined) return;
    this.#showsAll = false;
    this.#frame(view, view.k);
  }

  #layOut(view: View): void {
    const { element } = this.host, citations = citationsOf(view), { text = "" } = view.story?.outcome ?? {};
    this.#leave ??= this.#enter();
    styles.on(element);
    element.classList.toggle("cited", citations.length > 0);
    const length = citations.reduce((sum, step) => sum + step.text.length + citationOverhead, text.length);
    const withLogs = logCards(view).length > 0;
    element.classList.toggle("with-logs", withLogs);
    // A verdict on logs also has a rule and a lesson, in paragraphs of their own.
    element.classList.toggle("wordy", citations.length > 0 && (withLogs || length >= longExplanation));
  }

  #chooseRows(view: View): void {
    const citations = citationsOf(view), all = allRows(view), cited = citations.length ? citedRows(view, citations) : all;
    const selected = view.lit === undefined ? "" : (view.run.event(view.lit)?.n ?? "");
    const needsAll = all.includes(selected) && !cited.includes(selected), rows = this.#showsAll || needsAll ? all : cited;
    this.diagram.rows = new Map(rows.map((id) => [id, shortened(id, view.narrow ? 11 : 26)]));
    if (this.#leave) this.diagram.line = rowHeight(rows.length, citations.length > 0, logCards(view).length > 0);
    this.#moreRows.hidden = needsAll || cited.length === all.length;
    setText(this.#moreRows, this.#showsAll ? Words.citedHosts : Say.allHosts(all.length));
  }

  #toggleRows(): void {
    this.#showsAll = !this.#showsAll;
    this.host.redraw();
  }

  #enter(): () => void {
    const { element: figure, options: { whole } } = this.host, stage = this.cluster.element;
    const plain = whole && figure.classList.contains("plain"), { line } = this.diagram;
    figure.classList.add("recorded");
    this.diagram.element.querySelector(".why")?.after(this.#moreRows);
    // A compact figure, or one with listed parts, has no diagram and keeps its stage.
    const placeholder = document.createComment("");
    if (figure.contains(this.diagram.element)) {
      this.diagram.element.after(this.#logs.element, this.element);
      stage.replaceWith(placeholder);
      this.#details.hosts.append(stage);
    }
    if (whole) {
      figure.classList.remove("plain");
      figure.querySelector(".side")?.append(this.#help);
    }
    return () => {
      figure.classList.remove("recorded", "cited", "wordy", "with-logs");
      this.#moreRows.remove();
      if (plain) figure.classList.add("plain");
      placeholder.replaceWith(stage);
      this.element.remove();
      this.#logs.element.remove();
      this.#help.remove();
      [this.diagram.line, this.#leave] = [line, undefined];
    };
  }

  #frame(view: View, event: number): void {
    const citations = citationsOf(view), width = this.diagram.element.clientWidth, chosen = view.card?.step ?? -1;
    const index = citations[chosen]?.event === event ? chosen : citations.findIndex((step) => step.event === event);
    const { from, length } = index < 0 ? windowAt(view, event, width) : windowOfCitation(view, citations, index, citedRows(view, citations), width);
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
    this.#go(failure, !view.decl.recording?.cited);
    this.#frame(view, failure);
    this.diagram.element.scrollIntoView({ block: "nearest" });
  }
}

/** Adds what a recording needs to a figure's parts, unless it is there already. The figure comes first, because the others draw into its layout. */
export function join(host: RecordingHost, { parts, core: { cluster, spacetime: diagram } }: Opening): void {
  if (parts.some((p) => p instanceof RecordingFigure)) return;
  parts.unshift(new RecordingFigure(host, cluster, diagram));
  parts.push(new Advice(host.element));
}
