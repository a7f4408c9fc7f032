// "Break each box in turn": decides when the other faults are tried, and lists them.

import type { DesignVerdict } from "../../../base/bridge/schema";
import { batch, computed, effect, signal, type ReadonlySignal } from "@preact/signals-core";
import { h } from "../../../base/dom/dom";
import { tried, triedAgain, unnoticed, Words as SweepWords } from "../../../base/words/design-sweep";
import * as Say from "../../../base/words/design-verdict";
import { Words } from "../../../base/words/design-verdict";
import type { Design } from "../design";
import { button, type Content } from "../dom";
import { breakageOf } from "./finding";
import { headlineOf, type Headline } from "./headline";
import { caveatOf, isSettled, needsSweep, nextFault, reportedFault, withSweep, type Outcome, type Sweep } from "./sweep";
import { brokenText, sweep, type Break } from "./sweep-runs";
import { link, sentence } from "./text";

/** How long editing must pause after a verdict, in ms. */
const restMs = 1000;

const marks = { met: "✓", missed: "✕", noted: "!", unmeasured: "–", pending: "·" };

/** A fault's result. A gap that all faults share is named above the list instead. */
function resultOf({ finding, gap }: Outcome, rows: readonly Break[]): string {
  if (!gap) return finding.text;
  const text = finding.text.replace(Words.noHarm, SweepWords.noneFound);
  return rows.every((b) => !b.outcome || b.outcome.gap === gap) ? text : `${sentence(text)} ${unnoticed(1, 1, [gap])}`;
}

function item({ box, title, outcome, texts }: Break, i: number, rows: readonly Break[], watched: boolean): HTMLElement {
  const state = outcome?.finding.state ?? "pending", row = { "data-row": String(i) };
  return h("li", { class: state, "data-breaks": box, "data-key": String(i), "aria-current": String(watched) },
    h("span", { role: "img", "aria-label": state === "noted" ? Words.degraded : Words[state] }, marks[state]),
    h("div", {}, h("b", {}, title), outcome ? h("p", {}, resultOf(outcome, rows)) : "",
      texts ? h("p", {}, link(Words.watch, "watch", row), link(Words.use, "use", row)) : "",
      watched ? h("p", {}, h("b", {}, SweepWords.watched)) : ""),
  );
}

function progressOf(rows: readonly Break[]): string {
  const next = nextFault(rows), done = rows.filter((b) => isSettled(b) || b.tries > (next?.tries ?? 0)).length;
  return next?.tries ? triedAgain(done, rows.length, next.tries + 1) : tried(done, rows.length);
}

export class Breaks {
  /** Undefined until the engine has listed the faults of the current design. */
  readonly #rows = signal<readonly Break[] | undefined>(undefined);
  readonly #open = signal(false);
  /** What the reader has last pressed since the run changed. */
  readonly #request = signal<"start" | "stop" | undefined>(undefined);
  readonly #error = signal("");
  readonly #hidden = signal(document.hidden);

  readonly #state = computed((): Sweep["state"] => {
    const request = this.#request.value;
    if (this.#rows.value?.every(isSettled)) return "finished";
    if (request === "stop" || this.#error.value) return "unfinished";
    const own = this.automaticFor.value;
    return request === "start" || (own && needsSweep(own)) ? "running" : "off";
  });

  readonly #sweep = computed((): Sweep => ({ state: this.#state.value, faults: this.#rows.value ?? [] }));

  /** automaticFor: the design's own verdict, unless faults must be tried only on request. waiting: that verdict is being computed. */
  constructor(private readonly design: Design, private readonly automaticFor: ReadonlySignal<DesignVerdict | undefined>, waiting: ReadonlySignal<boolean>) {
    const run = computed(() => design.description.value?.run.trimEnd());
    run.subscribe(() => batch(() => {
      [this.#rows.value, this.#open.value, this.#request.value, this.#error.value] = [undefined, false, undefined, ""];
    }));
    document.addEventListener("visibilitychange", () => (this.#hidden.value = document.hidden));
    effect(() => {
      const mayRun = run.value !== undefined && !design.problem.value && !waiting.value && !this.#hidden.value;
      if (!mayRun || this.#state.value !== "running") return undefined;
      const abort = new AbortController();
      const timer = setTimeout(() => void this.#run(abort.signal), this.#request.peek() === "start" ? 0 : restMs);
      return () => {
        clearTimeout(timer);
        abort.abort();
      };
    });
  }

  async #run(signal: AbortSignal): Promise<void> {
    try {
      await sweep(this.design.text.peek(), this.#rows.peek(), signal, (rows) => (this.#rows.value = rows));
    } catch (e) {
      if (!signal.aborted) this.#error.value = sentence((e as Error).message);
    }
  }

  /** Opens the list, and tries the faults that are left. */
  start(): void {
    batch(() => {
      [this.#open.value, this.#request.value, this.#error.value] = [true, "start", ""];
    });
  }

  stop(): void {
    this.#request.value = "stop";
  }

  close(): void {
    this.#open.value = false;
  }

  /** The design, with one of the faults at its worst moment in place of its incidents. */
  async text(i: number): Promise<string> {
    const design = this.design.text.peek(), row = this.#rows.peek()?.[i];
    return row?.texts?.[0] === design ? row.texts[1] : brokenText(design, i, row?.outcome?.moment ?? 0);
  }

  title(i: number): string {
    return this.#rows.peek()?.[i]?.title ?? "";
  }

  /** The headline of the design's own run, with what the other faults have done so far. */
  headline(own: DesignVerdict): Headline {
    return withSweep(headlineOf(own), own, this.#sweep.value);
  }

  /** Whether the headline is about one of these faults. */
  hasHeadline(own: DesignVerdict): boolean {
    return reportedFault(own, this.#sweep.value) >= 0;
  }

  /** The link to the fault that the headline is about. */
  watchLink(own: DesignVerdict): Content {
    const i = reportedFault(own, this.#sweep.value);
    return i >= 0 && h("p", { "data-key": "reported" }, link(SweepWords.watch, "watch", { "data-row": String(i) }));
  }

  /** folded: the list stays closed. watched: the title of the trial run, if one is shown. */
  section(folded: boolean, watched: string | undefined): HTMLElement {
    const state = this.#state.value, rows = this.#rows.value, open = this.#open.value && !folded;
    if (state === "off") return button(Words.breakEach, { class: "ql-b verdict-wide", "data-do": "break", "data-key": "break" });
    const progress = rows ? progressOf(rows) : state === "running" ? SweepWords.starting : "";
    const toggle = link(open ? SweepWords.hide : SweepWords.show, open ? "close" : "break", { "data-key": "toggle", "aria-expanded": String(open) });
    return h("section", { class: "verdict-breaks", "data-key": "breaks", "data-state": state },
      h("header", {}, h("h3", {}, SweepWords.title), h("p", { class: "verdict-note" }, progress), toggle),
      ...(open ? this.#list(state, rows ?? [], watched) : []),
    );
  }

  #list(state: Sweep["state"], rows: readonly Break[], watched: string | undefined): HTMLElement[] {
    const findings = rows.flatMap((b) => b.outcome?.finding ?? []), { harmful, outages } = breakageOf(findings), busy = state === "running";
    const isEmpty = state === "finished" && !rows.length;
    const status = this.#error.value || (isEmpty ? Words.nothingToBreak : `${Say.breakage(harmful, outages)} ${caveatOf(rows)} ${Words.breaksHelp}`);
    const control = link(busy ? Words.stop : SweepWords.resume, busy ? "stop" : "break", { "data-key": "control" });
    const items = rows.slice(0, findings.length + Number(busy)).map((b, i) => item(b, i, rows, b.title === watched));
    const rank = ({ className }: HTMLElement): number => ["noted", "missed"].indexOf(className);
    if (!busy) items.sort((a, b) => rank(b) - rank(a));
    return [
      h("p", { class: "verdict-note" }, `${status} `, state === "finished" ? "" : control),
      h("ul", { class: "verdict-checks" }, ...items),
    ];
  }
}
