// What the faults of "Break each box in turn" add to the headline. Only harm to data changes its tone: nearly every design has a fault
// that causes an outage.

import type { DesignVerdict } from "../../../base/bridge/schema";
import * as Say from "../../../base/words/design-sweep";
import { Gaps, Words } from "../../../base/words/design-sweep";
import { refunded, sentence, Words as VerdictWords } from "../../../base/words/design-verdict";
import { breakageOf, findingOf, type Finding } from "./finding";
import { headlineText, type Headline } from "./headline";
import { countOf, harmsOf, isSerious, sizeOf } from "./summary";

/** What a run did to data. It is a warning if no request is known to be harmed. */
interface Harm {
  readonly what: string;
  readonly tone: "failed" | "warning";
}

/** The result of one fault. */
export interface Outcome {
  readonly finding: Finding;
  readonly harm?: Harm | undefined;
  /** Why harm could have gone unnoticed. Undefined if an audit has read back every request. */
  readonly gap?: string | undefined;
}

export interface Fault {
  readonly title: string;
  /** At how many moments it can be tried, and at how many it has been. */
  readonly moments: number;
  readonly tries: number;
  /** The worst so far, and the first moment that had it. Undefined until it has been tried. */
  readonly outcome?: Outcome & { readonly moment: number };
}

export interface Sweep {
  readonly state: "off" | "running" | "unfinished" | "finished";
  readonly faults: readonly Fault[];
}

/** Requests that are still waiting are late, which is no harm to data. */
function isOnlyLate(v: DesignVerdict): boolean {
  const counts = v.counts.filter((c) => c.name !== "waiting");
  return countOf(v, "waiting") !== undefined && findingOf({ ...v, counts }).state !== "missed";
}

function harmOf(v: DesignVerdict, finding: Finding): Harm | undefined {
  const count = harmsOf(v).find(isSerious), overwritten = countOf(v, "overwritten");
  if (finding.state === "missed") {
    const known = count && !v.stopped ? Say.harm(count.name, sizeOf(count)) : undefined;
    return { what: known ?? Say.otherHarm(finding.text), tone: "failed" };
  }
  const losing = v.breaches?.find((b) => b.loses);
  if (losing) return { what: Say.lostByPart(losing.part), tone: "warning" };
  return v.undecided && overwritten ? { what: Say.overwritten(sizeOf(overwritten)), tone: "warning" } : undefined;
}

function gapOf(v: DesignVerdict, finding: Finding): string | undefined {
  if (v.stopped) return Gaps.unmeasured;
  if (!v.chart.auditAt) return Gaps.noAudit;
  if (v.unaudited?.length) return Say.skipped(v.unaudited);
  if (isOnlyLate(v)) return Gaps.waiting;
  if (v.counts.some((c) => c.ids && c.name === "unchecked")) return Gaps.unread;
  return finding.state === "unmeasured" || v.counts.some((c) => c.unmeasured) ? Gaps.unmeasured : undefined;
}

export function outcomeOf(v: DesignVerdict): Outcome {
  const found = findingOf(v), isLate = isOnlyLate(v);
  const text = v.refunded ? `${sentence(found.text)} ${refunded(v.refunded)}` : found.text;
  const finding: Finding = { ...found, text, state: isLate ? "noted" : found.state };
  return { finding, harm: harmOf(v, finding), gap: gapOf(v, finding) };
}

function severityOf({ harm, finding }: Outcome): number {
  if (harm) return harm.tone === "failed" ? 5 : 4;
  if (finding.state === "unmeasured") return 3;
  return finding.outage ? 2 : Number(finding.state === "noted");
}

/** A fault after the outcome of its next moment. */
export function afterTry<F extends Fault>(fault: F, latest: Outcome): F {
  const { outcome: earlier, tries } = fault;
  const worst = earlier && severityOf(earlier) >= severityOf(latest) ? earlier : { ...latest, moment: tries };
  return { ...fault, tries: tries + 1, outcome: { ...worst, gap: worst.gap ?? earlier?.gap ?? latest.gap } };
}

/** Whether no further moment can make a fault's outcome worse. */
export const isSettled = ({ tries, moments, outcome }: Fault): boolean => tries >= moments || outcome?.harm?.tone === "failed";

/** The fault to try next. Each gets its first moment before any gets a second, so that every row has a result early. */
export const nextFault = <F extends Fault>(faults: readonly F[]): F | undefined => faults.filter((f) => !isSettled(f)).sort((a, b) => a.tries - b.tries)[0];

/** Whether a design's own run leaves it open if the design can harm data. */
export const needsSweep = (own: DesignVerdict): boolean => own.confirmed > 0 && outcomeOf(own).harm?.tone !== "failed";

/** The index of the fault that the headline is about, or -1. Later results don't replace it, unless they are worse. */
export function reportedFault(own: DesignVerdict, { faults }: Sweep): number {
  const first = (tone: Harm["tone"]): number => faults.findIndex((f) => f.outcome?.harm?.tone === tone);
  if (!needsSweep(own)) return -1;
  // The design's own headline already has such a warning.
  return first("failed") >= 0 || outcomeOf(own).harm ? first("failed") : first("warning");
}

/** Says under how many of the tried faults harm could have gone unnoticed, and why. It is "" if there are none. */
export function caveatOf(faults: readonly Fault[]): string {
  const outcomes = faults.flatMap((f) => f.outcome ?? []), gaps = outcomes.flatMap((o) => o.gap ?? []);
  return gaps.length ? Say.unnoticed(gaps.length, outcomes.length, [...new Set(gaps)]) : "";
}

function statusOf({ state, faults }: Sweep): string {
  if (state === "running") return Words.trying;
  if (state === "unfinished") return Words.unfinished;
  if (state === "off" || !faults.length) return "";
  const caveat = caveatOf(faults), { outages } = breakageOf(faults.flatMap((f) => f.outcome?.finding ?? []));
  const lead = (caveat ? Say.noneFound : Say.harmless)(faults.length, faults.some((f) => f.outcome?.harm));
  return `${Say.withOutages(lead, outages)} ${caveat}`;
}

/** Adds a sweep to the headline of the design's own run. */
export function withSweep(headline: Headline, own: DesignVerdict, sweep: Sweep): Headline {
  if (!needsSweep(own)) return headline;
  const fault = sweep.faults[reportedFault(own, sweep)], harm = fault?.outcome?.harm;
  if (!fault || !harm) return { ...headline, also: `${headline.also} ${statusOf(sweep)}`.trim() };
  const ownText = headlineText({ ...headline, also: headline.also.replace(VerdictWords.noHarm, "").trim() });
  return { parts: [Say.under(fault.title), harm.what, ""], tone: headline.tone === "failed" ? "failed" : harm.tone, also: Say.ownRun(ownText) };
}
