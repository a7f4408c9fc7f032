// The scoreboard: the engine's counters at the playhead or, if it declares none, what the clients have seen.

import type { Verdict } from "../../base/bridge/schema";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { elapsed, span } from "../../model/engine/time";
import type { Part, View } from "../../model/view/view";
import { number } from "../../base/words/numbers";
import * as Say from "../../base/words/story";
import { Words } from "../../base/words/story";
import type { Totals } from "../../model/view/paced";
import { verdictIcon } from "./verdict";

interface Cell {
  readonly name: string;
  /** The name on a phone, if it differs. */
  readonly short?: string;
  /** Undefined if there is no number yet. */
  readonly value: string | undefined;
  readonly note?: string | undefined;
  readonly since?: number;
  readonly verdict?: Verdict | undefined;
}

/** The clients' totals, and the kinds of harm that the run measures. */
function clientCells({ score, harm }: Totals): Cell[] {
  const ofKind = (name: string, say: (count: string) => string): string | undefined => {
    const count = harm?.find((x) => x.name === name)?.count;
    return count ? say(number(count)) : undefined;
  };
  const audited = (kind: string, name: string, short = name, otherNote?: string): Cell[] => {
    const { count, items } = harm?.find((x) => x.name.includes(kind)) ?? {};
    return count === undefined ? [] : [{ name, short, value: number(count), note: items ?? otherNote, verdict: count ? "broken" : undefined }];
  };
  const harms = [
    ...audited("lost", Words.lost, Words.lost, ofKind("still-waiting", Say.stillWaiting)),
    ...audited("dup", Words.duplicated),
    ...audited("stale", Words.staleReads, Words.stale),
  ];
  if (!score) return harms;
  const { p99 } = score;
  return [
    { name: Words.acknowledged, short: Words.acked, value: number(score.acknowledged), note: Say.ofSent(number(score.sent)) },
    { name: Words.failed, value: number(score.failed), note: ofKind("failed-but-applied", Say.tookEffect) },
    ...harms,
    { name: Words.p99Latency, short: Words.p99, value: p99 === undefined ? undefined : span(p99), note: Words.successesOnly },
  ];
}

const cellsOf = (totals: Totals): readonly Cell[] => totals.counters ?? clientCells(totals);

export class Scoreboard implements Part {
  readonly element = h("dl", { class: "scoreboard", "aria-label": Words.scoreboard });
  #renderedKey = "";
  #structureKey = "";

  /** only: the names of the counters to show; all by default. */
  constructor(private readonly only?: readonly string[]) {}

  update({ frame, ending, t, playing }: Pick<View, "frame" | "ending" | "t" | "playing">): void {
    // The run can end long after its last frame.
    const listed = (ending?.outcome.counters ?? cellsOf(frame)).filter((c) => this.only?.includes(c.name) ?? true);
    const now = listed.map((c) => (c.since === undefined ? c : { ...c, value: elapsed(c.since, t, playing) }));
    const before = ending?.was ? cellsOf(ending.was) : [], key = JSON.stringify([now, before]);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    // Values change in most frames. They are written in place, because new elements restyle much of the figure.
    const structure = before.length ? key : JSON.stringify(now.map((c) => ({ ...c, value: !c.value })));
    if (structure !== this.#structureKey) this.#build(now, before);
    this.#structureKey = structure;
    for (const [i, { name, value = "–", note }] of now.entries()) {
      const cell = this.element.children[i], shown = cell?.querySelector("b");
      if (!cell || !shown) continue;
      setText(shown, value);
      setAttr(cell, "title", note && `${name}: ${value} ${note}`);
    }
  }

  #build(now: readonly Cell[], before: readonly Cell[]): void {
    fill(this.element, ...now.map(({ name, short = name, value, note, verdict }) => {
      const was = before.find((c) => c.name === name)?.value, bad = verdict === "good" ? undefined : verdict;
      return h("div", { class: bad ?? (value ? undefined : "unmeasured") },
        h("dt", {}, h("span", {}, name), h("span", { "aria-hidden": "true" }, short), bad && h("i", { class: "ql-vh" }, ` (${Words[bad]})`)),
        h("dd", {}, bad && verdictIcon(bad), h("b"), was && was !== value ? h("small", { class: "was" }, Say.was(was)) : note && h("small", {}, note)),
      );
    }));
  }
}
