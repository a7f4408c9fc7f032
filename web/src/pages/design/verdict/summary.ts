// Puts a verdict into words: its checklist, its counts, and how it compares with another.

import type { DesignDescription, DesignExpectation, DesignVerdict, OutcomeCount, RouteAvailability } from "../../../base/bridge/schema";
import { idsOf } from "../../../features/system/requests";
import * as Say from "../../../base/words/design-verdict";
import { Words, type Sentence } from "../../../base/words/design-verdict";
import { number, time, timed } from "../../../base/words/numbers";
import { settingsOf } from "./settings";

/** A target, or a count that has none. */
export interface Row {
  /** 0 unless it is a target. */
  readonly line: number;
  /** The name of its count, or else its goal. */
  readonly name: string;
  readonly label: string;
  /** "≥" and "99%"; both are "" where the label says it all. */
  readonly sign: string;
  readonly bound: string;
  readonly state: "met" | "missed" | "unmeasured" | "harmed" | "noted" | "counted";
  readonly got: string;
  /** Why it is not measured, or "". */
  readonly why: string;
  /** A request to follow, or "". */
  readonly id: string;
}

const countNames: Readonly<Record<string, string>> = {
  lost: "lost", "lost-writes": "lost", duplicated: "duplicated", doubled: "duplicated", "duplicate-writes": "duplicated", "stale-reads": "stale",
  "partly-applied": "partial", "failed-but-applied": "applied", "still-waiting": "waiting", unchecked: "unchecked",
  "dropped-writes": "dropped-writes", "double-booked": "double-booked", "empty-reads": "empty-reads",
};
const signs: Readonly<Record<string, string>> = { ">=": "≥", "<=": "≤", "!=": "≠" };

const nounFor = (route: string | undefined): string => Say.requestOf(route ?? "");
export const nounOf = ({ routes }: DesignVerdict): string => nounFor(routes.length === 1 ? routes[0]?.name : undefined);
export const sentOf = ({ routes }: DesignVerdict): number => routes.reduce((sum, r) => sum + r.sent, 0);
export const sizeOf = (count: OutcomeCount | undefined): number => (count ? idsOf(count).length : 0);
export const countOf = ({ counts }: DesignVerdict, name: string): OutcomeCount | undefined => counts.find((c) => c.name === name && c.ids);

/** Whether data is wrong. A correct design can also have failed requests that took effect, and requests that are still waiting. */
export const isSerious = (count: OutcomeCount): boolean => count.harm && count.name !== "applied";

const shareOf = ({ served, failed }: RouteAvailability): number => served / (served + failed);
const worstRoute = ({ availability = [] }: DesignVerdict): RouteAvailability | undefined => [...availability].sort((a, b) => shareOf(a) - shareOf(b))[0];

/** Whether a target for confirmed requests would be met if refusals didn't count against it. Earlier designs have it by default. */
export function missesOnlyForRefusals(v: DesignVerdict, row: Row): boolean {
  const worst = worstRoute(v), isMissed = row.name === "success" && row.sign === "≥" && row.state === "missed";
  return isMissed && countOf(v, "refused") !== undefined && worst !== undefined && 100 * shareOf(worst) >= parseFloat(row.bound);
}

/** The counts of harm, and of waiting requests, that are above zero. The worst is first. */
export const harmsOf = ({ counts }: DesignVerdict): OutcomeCount[] => counts.filter((c) => c.ids && (c.harm || c.name === "waiting"));

/** "2000us" and "1.5s" as "2 ms" and "1.5 s". */
const readable = (amount: string): string => (/^\d+us$/.test(amount) ? time(parseInt(amount)) : /^[\d.]+m?s$/.test(amount) ? timed(amount) : amount);

function labelOf(v: DesignVerdict, name: string): string {
  const worst = worstRoute(v);
  if (name === "availability" && worst?.failed && (v.availability ?? []).length > 1) return Say.availabilityOf(worst.route);
  return name === "success" && countOf(v, "refused") ? Words.confirmed : Say.label(name);
}

/** A request that shows why a target has its value, or "". */
function exampleOf(v: DesignVerdict, name: string): string {
  const firstOf = (counted: string): string | undefined => countOf(v, counted)?.ids.split(" ", 1)[0];
  switch (name) {
    case "availability": return worstRoute(v)?.first ?? "";
    case "outage": return v.outages?.[0]?.first ?? "";
    case "success": return firstOf("failed") ?? firstOf("refused") ?? "";
    case "double-booked": return firstOf(name) ?? firstOf("overwritten") ?? "";
    default: return firstOf(name) ?? "";
  }
}

function targetRow(v: DesignVerdict, e: DesignExpectation): Row {
  const [, goal = e.text, op = "", bound = ""] = /^(.*) (>=|<=|!=|=) (\S+)$/.exec(e.text) ?? [], plain = goal.replace(" op=visit", ""), name = countNames[plain] ?? plain;
  const none = name in countNames || plain in countNames ? op === "=" && bound === "0" : false;
  const why = e.unmeasured ? e.got : /^(p\d+|mean)$/.test(name) && v.confirmed === 0 ? Words.noLatency : "";
  // More digits than this are noise, but rounding must not make a miss look like the bound.
  const short = /^[\d.]+%$/.test(e.got) ? `${Math.floor(parseFloat(e.got) * 10 + 1e-9) / 10}%` : readable(e.got);
  return {
    line: e.line, name, label: labelOf(v, name), sign: none ? "" : (signs[op] ?? op), bound: none ? "" : readable(bound), why,
    state: why ? "unmeasured" : e.met ? "met" : "missed", got: why ? Words.notMeasured : !e.met && short === readable(bound) ? e.got : short, id: exampleOf(v, name),
  };
}

/** This line can't be missed. It is how a design says that overwritten keys are updates. */
export const allowsUpdates = "double-booked >= 0";

export function rowsOf(v: DesignVerdict): Row[] {
  const targets = v.expectations.filter((e) => e.text !== allowsUpdates).map((e) => targetRow(v, e));
  const hasTarget = ({ name }: OutcomeCount): boolean => targets.some((t) => t.name === (name === "overwritten" ? "double-booked" : name));
  const isIntended = ({ name }: OutcomeCount): boolean => name === "refused" || (name === "overwritten" && !v.undecided);
  const stateOf = (c: OutcomeCount): Row["state"] => (isSerious(c) ? "harmed" : isIntended(c) ? "counted" : "noted");
  const titleOf = (c: OutcomeCount): string => (c.name === "overwritten" && isIntended(c) ? Words.updated : Say.label(c.name));
  const others = v.counts.filter((c) => c.ids && c.name !== "failed" && !hasTarget(c)).map((c): Row => (
    { line: 0, name: c.name, label: titleOf(c), sign: "", bound: "", state: stateOf(c), got: number(sizeOf(c)), why: "", id: idsOf(c)[0] ?? "" }
  ));
  return [...others, ...targets];
}

/**
 * The rows to show. "Lost 0" is shown only if the engine lists that count, as in the player. Stale reads have no target by default, so a
 * row says that they were counted.
 */
export function shownRows(v: DesignVerdict, rows: readonly Row[]): Row[] {
  const shown = rows.filter((r) => r.name !== "lost" || r.state !== "met" || r.sign || v.counts.some((c) => c.name === r.name));
  const readsAreFresh = v.counts.some((c) => c.name === "stale" && !c.ids && !c.unmeasured) && !rows.some((r) => r.name === "stale");
  const fresh: Row = { line: 0, name: "stale", label: Say.label("stale"), sign: "", bound: "", state: "met", got: "0", why: "", id: "" };
  return readsAreFresh ? [fresh, ...shown] : shown;
}

/** Names the parts that lost acknowledged writes, or with loses false, those that violated another invariant. */
export function breachSentence({ breaches = [] }: DesignVerdict, loses: boolean): Sentence | undefined {
  const parts = [...new Set(breaches.filter((b) => b.loses === loses).map((b) => b.part))];
  return parts.length ? (loses ? Say.lostByParts : Say.violatedByParts)(parts) : undefined;
}

export function harmSentence(v: DesignVerdict, count: OutcomeCount): Sentence {
  // A count may span routes, in which case only the totals are a true denominator.
  const n = sizeOf(count), own = v.routes.find((r) => r.name === count.route), ofConfirmed = ["lost", "dropped-writes"].includes(count.name);
  const route = own && n <= (ofConfirmed ? own.confirmed : own.sent) ? own : undefined;
  const noun = nounFor(count.name === "applied" || count.name === "partial" ? count.route : route?.name), confirmed = route?.confirmed ?? v.confirmed;
  switch (count.name) {
    case "lost": return Say.lost(n, confirmed, noun);
    case "dropped-writes": return Say.dropped(n, confirmed, noun);
    case "double-booked": return Say.doubleBooked(n);
    case "empty-reads": return Say.foundNothing(count.route);
    case "duplicated": return Say.duplicated(n, route?.sent ?? sentOf(v), noun);
    case "stale": return Say.stale(n, route?.sent ?? sentOf(v));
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

/** The figures of an earlier run that are worth comparing with this one's: "0 lost, p99 3.9 s". */
export function figuresOf(old: DesignVerdict, now: DesignVerdict): string {
  if (old.stopped) return Words.stopped.toLowerCase();
  const harmed = new Set([old, now].flatMap((v) => [...harmsOf(v).map((c) => c.name), ...(v.undecided ? ["overwritten"] : [])])), audited = old.chart.auditAt > 0;
  const counts = [...harmed].flatMap((name) => {
    const count = old.counts.find((c) => c.name === name) ?? (name === "double-booked" ? countOf(old, "overwritten") : undefined);
    return (count ? count.unmeasured : name === "stale" || !audited || old.counts.some((c) => c.unmeasured)) ? [] : [Say.counted(name, count ? sizeOf(count) : 0)];
  });
  const percent = (v: DesignVerdict): string => {
    const worst = worstRoute(v);
    return String(Math.floor(1000 * (worst ? shareOf(worst) : v.confirmed / Math.max(1, sentOf(v)))) / 10);
  };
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
  const current = settingsOf(now), before = [...settingsOf(old)];
  const changed = new Set(before.filter(([key, s]) => (current.get(key) ?? s).value !== s.value).map(([, s]) => Say.setting(s.name, s.value)));
  const incidents = (d: DesignDescription): string => d.incidents.map((i) => i.title).join();
  return differ((d) => d.components.map((c) => c.name)) || differ((d) => d.connections.map((c) => `${c.from} → ${c.to}`))
    || (changed.size > 0 && changed.size <= 2 ? Say.having([...changed].join(", ")) : incidents(old) !== incidents(now) ? Words.otherIncidents : "");
}
