// Where a room stands after so many entries, as the engines' fold tells it, in the words of the model.

import { canAct, canDrive, canOwn, canTeach, canWatch, playingVersion } from "../../base/bridge/room-rules";
import type { ActionClass, At, RoomLists, RoomUpdate } from "../../base/bridge/schema";
import { scenarioOf } from "../../model/engine/program";
import type { Moment } from "../../model/engine/time";
import { Words } from "../../base/words/playing";
import { ofKind, type Entry, type Presence } from "./frames";
import type { Answer, Challenge, Clock, Lock, May, Part, Person, Question, Referral, Try } from "./model";

export type Classes = readonly ActionClass[];

/** The first version of the log in which scenarios play. */
export { playingVersion };

/** The responses to fold, each laid over the one before. */
export type RoomState = Readonly<RoomUpdate & Required<RoomLists>>;

export const nowhere: RoomState = {
  n: 0, ended: false, build: "", rules: [], running: false, num: 1, den: 1, b: 0, at: [0], until: null,
  participants: [], owners: [], branches: [], questions: [], challenges: [], classes: [],
};

export const momentOf = ([t, place]: At): Moment => ({ t, place });

/** The branch that has begun the scenario of another. */
export function rootOf(branches: RoomState["branches"], b: number): number {
  for (let of; (of = branches[b]?.of ?? -1) >= 0; ) b = of;
  return b;
}

/** A scenario's title, or else the first sentence of its description. */
function titleOf(text: unknown): string {
  const scenario = scenarioOf(String(text)), title = /^# *Title:(.*)/.exec(scenario)?.[1]?.trim();
  if (title) return title;
  const head = /^(?:#.*\n)+/.exec(scenario)?.[0] ?? "", [first = ""] = head.replace(/^#/gm, "").trim().split(/\s+/).join(" ").split(". ");
  return first.replace(/\.$/, "");
}

/** Returns the answer that entry n of the log reveals, if any. */
function answerTo(log: readonly Entry[], n = 0): Answer {
  const { right, text, options, at } = ofKind(log[n - 1], "close", "answer") ?? {};
  return right ? { right, ...(text ? { why: text } : {}), ...(options ? { whys: options } : {}), ...(at ? { see: at[0] } : {}) } : {};
}

/** Returns the referral that is in force. */
export function referralOf({ referred = 0 }: RoomState, log: readonly Entry[]): Referral | undefined {
  const { text, lesson = "", anchor = "" } = ofKind(log[referred - 1], "refer") ?? {};
  return text ? { text, lesson, anchor } : undefined;
}

/** Where a scenario's entry names it, a curtain is down until the next question that is closed with what was right. */
const curtain = "curtain";
/** Where an entry's view has this word, a reader supplied its scenario. */
export const ownScenario = "own";
/** Where a revision's view has this word, its scenario is a student's attempt at a challenge. */
export const shownAttempt = "attempt";
/** Where the view of a "Play a node" page has this word, teachers see the projector instead of taking a seat. */
export const classTables = "class";
/** A word of a view with this prefix marks the runs of one visit to a part of the class plan (class-plan.ts). */
export const visitPrefix = "plan-";

/** An entry that begins a run, and one that has a scenario's text. */
type RunEntry = Entry<"open" | "scenario">;
type TextEntry = RunEntry | Entry<"revise" | "annotate">;

export const runEntry = (entry: Entry | undefined): RunEntry | undefined => ofKind(entry, "open", "scenario");
export const textEntry = (entry: Entry | undefined): TextEntry | undefined => runEntry(entry) ?? ofKind(entry, "revise", "annotate");

/** The build whose engines run a log, and the log's version. */
export const buildOf = (log: readonly Entry[]): string => ofKind(log[0], "open")?.build ?? "";
export const versionOf = (log: readonly Entry[]): number => ofKind(log[0], "open")?.v ?? 1;

/** The entry that began the scenario of a branch, and the one that has its text. They differ after a revision. */
export function originOf({ branches }: RoomState, log: readonly Entry[], b: number): { begun: RunEntry | undefined; written: TextEntry | undefined } {
  const { n = 0, text = 0 } = branches[rootOf(branches, b)] ?? {};
  return { begun: runEntry(log[n - 1]), written: textEntry(log[text - 1]) };
}

/** Reports whether, at entry n, the room had left the run that began with entry `since` for a later one. */
function onLaterRun(branches: RoomState["branches"], log: readonly Entry[], since: number, n: number): boolean {
  const move = log.slice(since, n).findLast((e) => e.is === "scenario" || e.is === "show");
  return move?.is === "show" ? (branches[rootOf(branches, move.b ?? 0)]?.n ?? 0) > since : move !== undefined;
}

/** The runs that the room has had, each by its own name, or by its protocol's where it has none. */
export function partsOf({ branches, b, questions }: RoomState, log: readonly Entry[]): Part[] {
  const now = rootOf(branches, b), begun = log.filter((e) => e.is === "open" || e.is === "scenario"), roots = branches.filter(({ of }) => of < 0).length;
  let n = 0;
  return branches.flatMap(({ of, title = "", n: known, text = 0, replaced }, i) => {
    if (of >= 0 || replaced) return [];
    // One that the log has refused begins no branch.
    const entry = known ? runEntry(log[known - 1]) : begun.length === roots ? begun[n++] : undefined;
    const view = entry?.view ?? [], since = entry ? log.indexOf(entry) + 1 : 0, visit = view.find((v) => v.startsWith(visitPrefix));
    const isAttempt = textEntry(log[text - 1])?.view?.includes(shownAttempt);
    return {
      branch: i, title: isAttempt ? Words.studentsAttempt : titleOf(entry?.["scenario"]) || title, lesson: entry?.lesson ?? "", page: entry?.page ?? "", shown: i === now, view: view.filter((v) => v !== curtain && v !== ownScenario && v !== classTables && v !== visit), since, visit,
      incident: view.includes(curtain),
      hidden: view.includes(curtain) && !questions.some(({ closed = 0, answered = closed }) => closed > since && answerTo(log, answered).right && !onLaterRun(branches, log, since, answered)),
    };
  });
}

/** The rights, as a grant adds them up. */
export const rights = { watch: canWatch, act: canAct, drive: canDrive, teach: canTeach, own: canOwn } as const;

export const nothing: May = { act: false, drive: false, teach: false, own: false, lock: [] };

/** v: of the log. In the first version whoever is there decides for the nodes that they have. */
export function mayOf(v: number | undefined, can: number, lock: readonly Lock[] = [], left?: number): May {
  const teach = (can & rights.teach) > 0, act = teach || (can & rights.act) > 0, own = act || (v ?? 1) < 2 ? can > 0 : (can & rights.own) > 0;
  const may = { act, drive: teach || (can & rights.drive) > 0, teach, own, lock: teach ? [] : lock };
  return left === undefined ? may : { ...may, net: left };
}

/** Returns unique initials for each name: "G2" for Guest 2, "AL" for Ann Lee, "AN" for Ann. A later name takes other letters if it must. */
export function tagsOf(names: readonly string[]): string[] {
  const taken = new Set<string>();
  return names.map((name) => {
    const words = name.toUpperCase().match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu) ?? [], letters = Array.from(words.join("").replace(/\p{M}/gu, "")), first = letters[0] ?? "?";
    const last = words.slice(1).slice(-1).map((word) => /^\d{1,3}$/.exec(word)?.[0] ?? Array.from(word)[0] ?? "");
    const tries = [...last, ...letters.slice(1), ..."23456789ABCDEFGHIJKLMNOPQRSTUVWXYZ".split("")].map((second) => first + second);
    const tag = tries.find((t) => !taken.has(t)) ?? first;
    taken.add(tag);
    return tag;
  });
}

export function peopleOf(state: RoomState, here: ReadonlyMap<number, Presence>): Person[] {
  const tags = tagsOf(state.participants.map((p) => p.name));
  return state.participants.map(({ name, can, lock, away, deleted, left }, i): Person => {
    const p = i + 1, is = here.get(p);
    return {
      p, name, tag: tags[i] ?? "",
      may: mayOf(state.v, can, lock, left),
      nodes: state.owners.filter((o) => o.p === p).map((o) => o.node),
      out: can === 0, away: away ?? false, ...(deleted ? { deleted } : {}),
      here: is !== undefined, hand: is?.hand ?? false, roam: is?.roam ?? false, apart: is?.apart ?? false, finds: is?.finds ?? false, ...(is?.on ? { on: is.on } : {}),
    };
  });
}

const setsOut = ({ is }: Entry): boolean => is === "play" || is === "until";

/** A run that stands for an action no longer than this, µs, has not stood to be talked about. */
const actsIn = 1_000_000;

/** After one of these entries, the class is at another run or round. */
const leavesPoll: ReadonlySet<Entry["is"]> = new Set(["scenario", "show", "tables", "deal"]);

/** Whether a class has gone on since it closed a question: the run has shown what came of it, has stood to be talked about, and sets
 * out again; or it is another run. */
function wentOn(log: readonly Entry[], closed: number): boolean {
  let starts = 0, did = 0;
  return log.slice(closed - 1).some((e) => {
    const { is, t = 0 } = e;
    if (is === "act") did = t;
    return leavesPoll.has(is) || (setsOut(e) && t > did + actsIn && ++starts > 1);
  });
}

/** The poll that is open, or else the one that was last closed or answered. After a detour, that need not be the last one asked. */
export function latestPoll<Q extends Pick<Question, "closed" | "answered">>(polls: readonly Q[]): Q | undefined {
  const touched = ({ closed, answered }: Q): number => answered || closed || Infinity;
  return polls.reduce<Q | undefined>((latest, q) => (latest && touched(latest) > touched(q) ? latest : q), undefined);
}

export function questionsOf(state: RoomState, voted: ReadonlyMap<number, readonly number[]>, log: readonly Entry[]): Question[] {
  const latest = latestPoll(state.questions);
  return state.questions.map(({ n, text, options, free, named, review, fixed = 0, closed, counts, who, answered = closed ?? 0 }, i): Question => {
    // Showing a written answer brings the latest poll back to the projector.
    const q = i + 1, since = Math.max(answered, review ? log.findLastIndex((e) => e.is === "publish" && e["q"] === q) + 1 : 0);
    const past = counts !== undefined && (state.questions[i] !== latest || (state.referred ?? 0) > since || wentOn(log, since));
    const uncounted = (among?: number): number => (counts ? counts.slice(0, among).reduce((left, votes) => left - votes, who?.length ?? 0) : 0);
    return {
      q, text, options: options ?? [], free, is: counts ? "shown" : closed ? "closed" : "open",
      ...(free ? { offered: ofKind(log[n - 1], "ask")?.options ?? [] } : {}),
      ...(named ? { named } : {}), ...(review ? { review: { fixed, written: uncounted(fixed), held: uncounted() } } : {}),
      ...(counts ? { counts } : {}), who: who ?? voted.get(q) ?? [], ...(past ? { past } : {}),
      ...(closed ? { closed, answered, ran: log.slice(closed).some(setsOut), ...answerTo(log, answered) } : {}),
    };
  });
}

/** Those of the scenario shown. A challenge's rules are a line each: "goal …", "budget …", "actions 4". */
export function challengesOf(state: RoomState, tries: ReadonlyMap<number, readonly Try[]>, log: readonly Entry[]): Challenge[] {
  const root = rootOf(state.branches, state.b);
  // A revision of the scenario ends the challenges that start from its run.
  const survives = (c: Challenge): boolean => c.selfContained && state.branches[rootOf(state.branches, c.branch)]?.n === state.branches[root]?.n;
  return state.challenges.map(({ n, b, at, rules }, i): Challenge => {
    const lines = rules.split("\n").map((l) => l.trim()), of = (name: string): string[] => lines.filter((l) => l.startsWith(`${name} `)).map((l) => l.slice(name.length + 1));
    const { text = "", options: limits = [], view: controls = [], goal } = ofKind(log[n - 1], "challenge") ?? {};
    const planned = { text, limits, controls, selfContained: !goal };
    return { ...planned, c: i + 1, branch: b, at: momentOf(at), goal: of("goal").join(", "), allow: of("budget").join(" "), limit: Number(of("actions")[0] ?? 0) || 0, tries: tries.get(i + 1) ?? [] };
  }).filter((c) => rootOf(state.branches, c.branch) === root || survives(c));
}

export function clockOf({ running, num, den, b, until }: RoomState): Clock {
  return { playing: running, num, den, branch: b, ...(until ? { until: { goal: until.cond, again: until.again, found: until.found } } : {}) };
}
