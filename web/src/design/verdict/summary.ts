// Puts a verdict into words: its checklist, its headline, and how it compares with another.

import type { DesignDescription, DesignExpectation, DesignVerdict, OutcomeCount } from "../../bridge/schema";
import { idsOf } from "../../system/requests";
import * as Say from "../../words/design-verdict";
import { Words, type Sentence } from "../../words/design-verdict";
import { number, time, timed } from "../../words/numbers";

/** A target, or a count of harm that has none. */
export interface Row {
  /** 0 unless it is a target. */
  readonly line: number;
  /** The name of its count, or else its goal. */
  readonly name: string;
  readonly label: string;
  /** "≥" and "99%"; both are "" where the label says it all. */
  readonly sign: string;
  readonly bound: string;
  readonly state: "met" | "missed" | "unmeasured" | "noted";
  readonly got: string;
  /** Why it is not measured, or "". */
  readonly why: string;
  /** A request to follow, or "". */
  readonly id: string;
}

export interface Headline {
  /** The figure is highlighted. */
  readonly parts: readonly [before: string, figure: string, after: string];
  readonly tone: "" | "passed" | "failed";
}

const countNames: Readonly<Record<string, string>> = {
  lost: "lost", "lost-writes": "lost", duplicated: "duplicated", doubled: "duplicated", "duplicate-writes": "duplicated", "stale-reads": "stale",
  "partly-applied": "partial", "failed-but-applied": "applied", "still-waiting": "waiting", unchecked: "unchecked",
};
const signs: Readonly<Record<string, string>> = { ">=": "≥", "<=": "≤", "!=": "≠" };

const nounFor = (route: string | undefined): string => (route === "order" || route === "message" || route === "job" || route === "post" ? route : "request");
export const nounOf = ({ routes }: DesignVerdict): string => nounFor(routes.length === 1 ? routes[0]?.name : undefined);
const sentOf = ({ routes }: DesignVerdict): number => routes.reduce((sum, r) => sum + r.sent, 0);
const sizeOf = (count: OutcomeCount): number => idsOf(count).length;

/** The counts of harm, and of waiting requests, that are above zero. The worst is first. */
export const harmsOf = ({ counts }: DesignVerdict): OutcomeCount[] => counts.filter((c) => c.ids && (c.harm || c.name === "waiting"));

/** "2000us" and "1.5s" as "2 ms" and "1.5 s". */
const readable = (amount: string): string => (/^\d+us$/.test(amount) ? time(parseInt(amount)) : /^[\d.]+m?s$/.test(amount) ? timed(amount) : amount);

function targetRow(v: DesignVerdict, e: DesignExpectation): Row {
  const [, goal = e.text, op = "", bound = ""] = /^(.*) (>=|<=|!=|=) (\S+)$/.exec(e.text) ?? [], plain = goal.replace(" op=visit", ""), name = countNames[plain] ?? plain;
  const count = v.counts.find((c) => c.name === (name === "success" ? "failed" : name)), none = name in countNames || plain in countNames ? op === "=" && bound === "0" : false;
  const why = e.unmeasured ? e.got : /^(p\d+|mean)$/.test(name) && v.confirmed === 0 ? Words.noLatency : "";
  // More digits than this are noise, but rounding must not make a miss look like the bound.
  const short = /^[\d.]+%$/.test(e.got) ? `${Math.floor(parseFloat(e.got) * 10 + 1e-9) / 10}%` : readable(e.got);
  return {
    line: e.line, name, label: Say.label(name), sign: none ? "" : (signs[op] ?? op), bound: none ? "" : readable(bound), why,
    state: why ? "unmeasured" : e.met ? "met" : "missed", got: why ? Words.notMeasured : !e.met && short === readable(bound) ? e.got : short, id: (count && idsOf(count)[0]) ?? "",
  };
}

export function rowsOf(v: DesignVerdict): Row[] {
  const targets = v.expectations.map((e) => targetRow(v, e));
  const others = v.counts.filter((c) => c.ids && c.name !== "failed" && !targets.some((t) => t.name === c.name)).map((c): Row => (
    { line: 0, name: c.name, label: Say.label(c.name), sign: "", bound: "", state: "noted", got: number(sizeOf(c)), why: "", id: idsOf(c)[0] ?? "" }
  ));
  return [...others, ...targets];
}

export function harmSentence(v: DesignVerdict, count: OutcomeCount): Sentence {
  // A count may span routes, in which case only the totals are a true denominator.
  const n = sizeOf(count), own = v.routes.find((r) => r.name === count.route), route = own && n <= (count.name === "lost" || count.name === "stale" ? own.confirmed : own.sent) ? own : undefined;
  const noun = nounFor(count.name === "applied" || count.name === "partial" ? count.route : route?.name), confirmed = route?.confirmed ?? v.confirmed;
  switch (count.name) {
    case "lost": return Say.lost(n, confirmed, noun);
    case "duplicated": return Say.duplicated(n, route?.sent ?? sentOf(v), noun);
    case "stale": return Say.stale(n, confirmed);
    case "waiting": return Say.waiting(n, route?.sent ?? sentOf(v), noun);
    case "partial": return v.charged ? Say.charged(v.charged, noun) : Say.partial(n, noun);
    default: return Say.applied(n, noun);
  }
}

/** The harm that the headline is about: the worst that misses a target, or else the worst. */
export function mainHarm(v: DesignVerdict): OutcomeCount | undefined {
  const harms = harmsOf(v), rows = rowsOf(v);
  return harms.find((c) => rows.some((r) => r.name === c.name && r.state === "missed")) ?? harms[0];
}

/** What "Break each box in turn" has found. */
export interface Breakage {
  readonly harmful: number;
  /** Whether any of that harm could be avoided. */
  readonly serious: boolean;
}

export function headlineOf(v: DesignVerdict, breakage?: Breakage): Headline {
  const targets = rowsOf(v).filter((r) => r.line), missed = targets.filter((r) => r.state === "missed"), unmeasured = targets.filter((r) => r.state === "unmeasured");
  const harm = mainHarm(v), sent = sentOf(v), [miss] = missed;
  const failed = (sentence: Sentence): Headline => ({ parts: ["", ...sentence], tone: "failed" }), plain = (text: string, tone: Headline["tone"]): Headline => ({ parts: [text, "", ""], tone });
  if (v.stopped) return plain(Words.stopped, "failed");
  if (breakage?.harmful && (breakage.serious || !harm) && targets.length && !miss && !unmeasured.length) {
    return { parts: [Say.but(Say.allMet(targets.length)), ...Say.faultsHarmed(breakage.harmful)], tone: breakage.serious ? "failed" : "" };
  }
  if (harm && targets.length && !miss && !unmeasured.length) return { parts: [Say.but(Say.allMet(targets.length)), ...harmSentence(v, harm)], tone: "" };
  // No design can keep a response from getting lost, so a missed target says more than that does.
  if (harm && !(harm.name === "applied" && miss && !missed.some((r) => r.name === "applied"))) return failed(harmSentence(v, harm));
  if (sent && !v.confirmed) return failed(Say.noneConfirmed(sent, nounOf(v)));
  if (miss?.name === "success" && miss.sign === "≥" && sent > v.confirmed) return failed(Say.unconfirmed(sent - v.confirmed, sent, nounOf(v)));
  if (miss) return plain(miss.sign ? Say.missedBound(miss.label, miss.got, `${miss.sign} ${miss.bound}`) : Say.missedTarget(miss.label), "failed");
  if (unmeasured.length) return plain(sent ? Say.unmeasured(unmeasured.length) : Words.noRequests, "");
  return targets.length ? plain(Say.allMet(targets.length), "passed") : plain(Words.noTargets, "");
}

/** The figures of an earlier run that are worth comparing with this one's: "0 lost, p99 3.9 s". */
export function figuresOf(old: DesignVerdict, now: DesignVerdict): string {
  if (old.stopped) return Words.stopped.toLowerCase();
  const harmed = new Set([...harmsOf(old), ...harmsOf(now)].map((c) => c.name)), audited = old.chart.auditAt > 0;
  const counts = [...harmed].flatMap((name) => {
    const count = old.counts.find((c) => c.name === name);
    return (count ? count.unmeasured : name === "stale" || !audited || old.counts.some((c) => c.unmeasured)) ? [] : [Say.counted(name, count ? sizeOf(count) : 0)];
  });
  const percent = (v: DesignVerdict): string => String(Math.floor((1000 * v.confirmed) / Math.max(1, sentOf(v))) / 10);
  if (percent(old) !== percent(now) || !old.confirmed) counts.push(Say.availability(percent(old)));
  // A target rounds in its own way, and the reader has seen that figure.
  const p99 = rowsOf(old).find((r) => r.name === "p99" && !r.why)?.got ?? time(old.p99);
  return [...counts, ...(old.confirmed ? [Say.latency(p99)] : [])].join(", ");
}

/** How an earlier design differed from this one: "with `acks=all`", or "" if that can't be said briefly. */
export function changeOf(old: DesignDescription, now: DesignDescription): string {
  const only = (a: readonly string[], b: readonly string[]): string[] => a.filter((x) => !b.includes(x));
  const differ = (names: (d: DesignDescription) => string[]): string => {
    const gone = only(names(old), names(now)), added = only(names(now), names(old));
    return gone.length + added.length !== 1 ? "" : gone[0] ? Say.having(gone[0]) : Say.lacking(added[0] ?? "");
  };
  const settings = (d: DesignDescription) => [...d.components, ...d.connections, ...d.loads].flatMap((x) => x.settings), current = new Map(settings(now).map((s) => [s.gesture, s.value]));
  const changed = new Set(settings(old).filter((s) => (current.get(s.gesture) ?? s.value) !== s.value).map((s) => `\`${s.name}=${s.value}\``));
  const incidents = (d: DesignDescription): string => d.incidents.map((i) => i.title).join();
  return differ((d) => d.components.map((c) => c.name)) || differ((d) => d.connections.map((c) => `${c.from} → ${c.to}`))
    || (changed.size > 0 && changed.size <= 2 ? Say.having([...changed].join(", ")) : incidents(old) !== incidents(now) ? Words.otherIncidents : "");
}
