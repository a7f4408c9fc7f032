// The scoreboard: what the clients have seen up to the playhead.

import { fill, h } from "../dom/dom";
import { icon } from "../draw/index";
import { span } from "../engine/time";
import type { Part, View } from "../figure/view";
import { number } from "../words/numbers";
import * as Say from "../words/story";
import { Words } from "../words/story";
import type { Totals } from "./paced";

interface Counter {
  readonly title: string;
  readonly short: string;
  /** Undefined if there is no number to show. */
  readonly value: string | undefined;
  readonly note?: string | undefined;
  readonly harmed?: boolean;
}

function counters({ score, harm }: Totals): Counter[] {
  const ofKind = (name: string, say: (count: string) => string): string | undefined => {
    const count = harm?.find((x) => x.name === name)?.count;
    return count ? say(number(count)) : undefined;
  };
  const audited = (name: string, title: string, short = title): Counter => {
    const { count, items } = harm?.find((x) => x.name.includes(name)) ?? {};
    return count === undefined ? { title, short, value: undefined, note: Words.notMeasured } : { title, short, value: number(count), note: items, harmed: count > 0 };
  };
  const p99 = score?.p99, unmeasured = score ? undefined : Words.notMeasured, lost = audited("lost", Words.lost);
  return [
    { title: Words.acknowledged, short: Words.acked, value: score && number(score.acknowledged), note: score ? Say.ofSent(number(score.sent)) : unmeasured },
    { title: Words.failed, short: Words.failed, value: score && number(score.failed), note: ofKind("failed-but-applied", Say.tookEffect) ?? unmeasured },
    { ...lost, note: lost.note ?? ofKind("still-waiting", Say.stillWaiting) },
    audited("dup", Words.duplicated),
    audited("stale", Words.staleReads, Words.stale),
    { title: Words.p99Latency, short: Words.p99, value: p99 === undefined ? undefined : span(p99), note: unmeasured },
  ];
}

export class Scoreboard implements Part {
  readonly element = h("dl", { class: "scoreboard", "aria-label": Words.scoreboard });
  #renderedKey = "";

  update({ frame, ending }: Pick<View, "frame" | "ending">): void {
    const now = counters(frame), before = ending?.was ? counters(ending.was) : [], key = JSON.stringify([now, before]);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    fill(this.element, ...now.map(({ title, short, value, note, harmed }, i) => {
      const was = before[i]?.value;
      return h("div", { class: harmed ? "harmed" : value ? undefined : "unmeasured" },
        h("dt", {}, h("span", {}, title), h("span", { "aria-hidden": "true" }, short)),
        h("dd", {}, harmed && icon("warn"), h("b", {}, value ?? "–"), was && was !== value ? h("small", { class: "was" }, Say.was(was)) : note && h("small", {}, note)),
      );
    }));
  }
}
