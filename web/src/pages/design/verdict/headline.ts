// The verdict in one sentence. From worst to best: harm to data, a missed target, an outage, a part's loss that no count shows, the
// question whether keys may be overwritten, and lesser findings. Whatever it is about, an outage is named too.

import type { DesignVerdict } from "../../../base/bridge/schema";
import * as Say from "../../../base/words/design-verdict";
import { Words, type Sentence } from "../../../base/words/design-verdict";
import type { Tone } from "../analysis";
import { outageSentences } from "./outages";
import { breachSentence, countOf, harmSentence, harmsOf, isSerious, mainHarm, missesOnlyForRefusals, nounOf, rowsOf, sentOf, sizeOf, type Row } from "./summary";

export interface Headline {
  /** The figure is highlighted. */
  readonly parts: readonly [before: string, figure: string, after: string];
  /** Further sentences, or "". */
  readonly also: string;
  readonly tone: Tone;
}

type Lead = Omit<Headline, "also">;

const stated = (sentence: Sentence, tone: Tone): Lead => ({ parts: ["", ...sentence], tone });
const plain = (text: string, tone: Tone): Lead => ({ parts: [text, "", ""], tone });

/** Harm that no target allows for. */
function harmLead(v: DesignVerdict, rows: readonly Row[]): Lead | undefined {
  const stateOf = (name: string) => rows.find((r) => r.name === name)?.state;
  const harms = harmsOf(v), isMissed = (name: string): boolean => rows.some((r) => r.name === name && r.state === "missed");
  const harm = harms.find((c) => isSerious(c) && stateOf(c.name) !== "met") ?? harms.find((c) => isMissed(c.name));
  return harm && stated(harmSentence(v, harm), "failed");
}

function missLead(v: DesignVerdict, miss: Row, outage: Sentence | undefined): Lead {
  const sent = sentOf(v), isAboutFailures = ["availability", "success", "outage"].includes(miss.name);
  if (isAboutFailures && outage) return stated(outage, "failed");
  if (miss.name === "success" && miss.sign === "≥" && sent > v.confirmed) return stated(Say.unconfirmed(sent - v.confirmed, sent, nounOf(v)), "failed");
  return plain(miss.sign ? Say.missedBound(miss.label, miss.got, `${miss.sign} ${miss.bound}`) : Say.missedTarget(miss.label), "failed");
}

/** What is left to say of a run that has neither serious harm nor an outage. */
function reservation(v: DesignVerdict): [Sentence, Tone] | undefined {
  const harm = mainHarm(v), empty = countOf(v, "empty-reads"), loss = breachSentence(v, true), violation = breachSentence(v, false);
  if (loss) return [loss, "warning"];
  if (harm && harm.name !== "applied") return [harmSentence(v, harm), "warning"];
  if (empty) return [harmSentence(v, empty), "warning"];
  if (harm) return [harmSentence(v, harm), ""];
  if (violation) return [violation, ""];
  return v.unaudited?.length && v.chart.auditAt ? [Say.unaudited(v.unaudited), ""] : undefined;
}

const questionOf = (v: DesignVerdict): string => (v.undecided ? Say.overwritten(sizeOf(countOf(v, "overwritten"))) : "");

/** The lead of a run without harm. */
function otherLead(v: DesignVerdict, rows: readonly Row[], outage: Sentence | undefined): Lead {
  const targets = rows.filter((r) => r.line), missed = targets.filter((r) => r.state === "missed"), unmeasured = targets.filter((r) => r.state === "unmeasured");
  const miss = missed.find((r) => !missesOnlyForRefusals(v, r)), sent = sentOf(v);
  const allMet = targets.length > 0 && !missed.length && !unmeasured.length;
  const despiteTargets = (sentence: Sentence, tone: Tone): Lead => (
    allMet ? { parts: [Say.but(Say.allMet(targets.length)), ...Say.continuing(sentence)], tone } : stated(sentence, tone)
  );
  if (sent && !v.confirmed) return stated(Say.noneConfirmed(sent, nounOf(v)), "failed");
  if (miss) return missLead(v, miss, outage);
  if (outage && v.outages?.some((o) => o.always)) return stated(outage, "failed");
  if (outage) return stated(outage, "warning");
  if (missed.length) return stated(Say.refused(sizeOf(countOf(v, "refused")), sent, nounOf(v)), "warning");
  const lesser = reservation(v);
  if (lesser?.[1] === "warning" && !unmeasured.length) return despiteTargets(...lesser);
  if (v.undecided) return stated([questionOf(v), ""], "warning");
  if (lesser && !unmeasured.length) return despiteTargets(...lesser);
  if (unmeasured.length) return plain(sent ? Say.unmeasured(unmeasured.length) : Words.noRequests, "");
  return allMet ? plain(Say.allMet(targets.length), "passed") : plain(Words.noTargets, "");
}

/** Whether an audit has read everything back, and nothing is wrong with the data. */
function isClean(v: DesignVerdict): boolean {
  const doubtful = v.undecided === true || v.lapses.length > 0 || Boolean(v.unaudited?.length) || v.counts.some((c) => c.unmeasured || (c.ids && c.name === "unchecked"));
  return v.chart.auditAt > 0 && v.confirmed > 0 && !doubtful && harmsOf(v).every((c) => c.name === "applied");
}

export function headlineOf(v: DesignVerdict): Headline {
  if (v.stopped) return { ...plain(Words.stopped, "failed"), also: "" };
  const rows = rowsOf(v), outages = outageSentences(v), refused = sizeOf(countOf(v, "refused"));
  const lead = harmLead(v, rows) ?? otherLead(v, rows, outages[0]);
  const others = v.confirmed ? [...outages] : [];
  if (lead.tone === "passed" && 2 * refused > sentOf(v)) others.push(Say.refused(refused, sentOf(v), nounOf(v)));
  const also = others.map((s) => s.join("")).filter((text) => text !== lead.parts.join("")).map((text) => `${text}.`);
  const loss = breachSentence(v, true)?.join(""), isUnsaid = (text: string): boolean => lead.tone !== "failed" && !lead.parts.join("").includes(text);
  if (loss && isUnsaid(loss)) also.push(`${loss}.`);
  if (v.undecided && isUnsaid(questionOf(v))) also.push(questionOf(v));
  if (outages.length && isClean(v)) also.push(Words.noHarm);
  return { ...lead, also: also.join(" ") };
}

/** The headline as plain text. */
export const headlineText = ({ parts, also }: Headline): string => (also ? `${Say.closed(parts.join(""))} ${also}` : parts.join(""));
