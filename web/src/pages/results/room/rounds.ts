// A column for each round of "Play a node", and another for each time that a student plays it again. A rewind adds no column: the
// debrief invites players to try the unsafe option, so the first take that was finished is the one that counts.

import type { Deal, Debrief, DebriefStep, Roleplay, RoundView } from "../../../base/bridge/schema";
import { h } from "../../../base/dom/dom";
import { keySteps } from "../../roles/key-steps";
import { allSteps, Words as Roles } from "../../../base/words/roles";
import * as Say from "../../../base/words/room-results";
import { Words } from "../../../base/words/room-results";
import { buttons, checks, detail, later, part, replayLink, steps } from "../detail";
import type { Cell } from "../model";
import { scored, type RoomColumn, type Section, type Students } from "./columns";
import type { Play, Take } from "./history";

/** The first two return undefined until the engine has answered. */
export interface Games {
  roleplay(protocol: string): Roleplay | undefined;
  /** A spectator has seat -1. */
  view(deal: Deal, seat: number): RoundView | undefined;
  link(scenario: string): Promise<string>;
}

type Blame = keyof typeof Say.blames;

/** How one take went for one seat. It has no blame if it is unfinished, or the player made no choice. */
interface Result {
  readonly choices: readonly string[];
  readonly debrief: Debrief | undefined;
  readonly blame: Blame | undefined;
}

/** One student's part in a play. */
interface Part {
  readonly play: Play;
  readonly seat: number;
  readonly takes: readonly Take[];
}

interface Round {
  readonly protocol: string;
  readonly round: number;
  /** 2 for students who play the round a second time. */
  readonly time: number;
  readonly n: number;
  readonly parts: Map<number, Part>;
}

/** Someone who is seated after a take's last answer had no part in it. */
const tookPart = ({ members, deal }: Take, p: number, seat: number): boolean =>
  members.some((m) => m.p === p) && deal.players.some((player) => player.seat === seat && player.after <= deal.answers.length);

/** Rounds in which nobody at the table has answered are left out. */
function roundsOf(plays: readonly Play[], students: Students): Round[] {
  const rounds = new Map<string, Round>(), listed = new Set(students.values());
  for (const play of plays) {
    const last = play.takes.at(-1);
    if (!last || play.takes.every(({ deal }) => deal.answers.length === 0)) continue;
    const { protocol, round } = last.deal;
    for (const { p, seat } of last.members) {
      const takes = play.takes.filter((take) => tookPart(take, p, seat));
      if (takes.length === 0 || !listed.has(p)) continue;
      const keyOf = (time: number): string => `${protocol} ${round} ${time}`;
      let time = 1;
      while (rounds.get(keyOf(time))?.parts.has(p)) time++;
      const found = rounds.get(keyOf(time)) ?? { protocol, round, time, n: play.takes[0]?.of ?? 0, parts: new Map<number, Part>() };
      rounds.set(keyOf(time), found);
      found.parts.set(p, { play, seat, takes });
    }
  }
  return [...rounds.values()];
}

function resultOf({ deal }: Take, seat: number, games: Games): Result | undefined {
  const view = games.view(deal, -1), debrief = view?.debrief, node = debrief ? debrief.nodes[seat] : view && games.view(deal, seat)?.node;
  if (!node) return undefined;
  const choices = node.messages.filter((m) => m.kind === "choice").map((m) => Say.repeated(m.head, m.times));
  const blame = (["blamed", "lucky"] as const).find((kind) => debrief?.steps.some((s) => s.kind === kind && s.seat === seat));
  return { choices, debrief, blame: blame ?? (debrief && choices.length ? "safe" : undefined) };
}

/** The take that counts and the others, or undefined until all have been replayed. */
function resultsOf({ takes, seat }: Part, games: Games): { readonly counted: Result; readonly others: readonly Result[] } | undefined {
  const all = takes.flatMap((take) => resultOf(take, seat, games) ?? []), counted = all.find((r) => r.debrief) ?? all.at(-1);
  return counted && all.length === takes.length ? { counted, others: all.filter((r) => r !== counted) } : undefined;
}

const verdictOf = ({ blame }: Result): Cell["verdict"] => (!blame ? "none" : blame === "safe" ? "right" : "wrong");
const outcomeOf = ({ blame, debrief }: Result): string => (blame ? Say.blames[blame] : debrief ? Words.noChoice : Words.unfinished);

function stepsPart(debrief: Debrief, seat: number): HTMLElement {
  const key = keySteps(debrief, seat), all = debrief.steps;
  const list = (some: readonly DebriefStep[]): HTMLElement => steps(some.map(({ lead, text }) => `${lead} ${text}`));
  return part(Roles.keySteps, "", list(key), key.length < all.length && h("details", {}, h("summary", {}, allSteps(all.length)), list(all)));
}

function partsOfPanel({ choices, debrief }: Result, others: readonly Result[], seat: number, games: Games): (HTMLElement | false | undefined)[] {
  const lessons = debrief?.lessons.filter((lesson) => lesson.seat === seat) ?? [];
  return [
    part(Words.choices, "", choices.length ? steps(choices) : h("p", {}, Words.noChoices)),
    debrief && part(debrief.label, "", h("p", {}, debrief.title), ...lessons.map(({ text }) => text && h("p", { class: "dim" }, text)),
      later(games.link(debrief.scenario).then((href) => buttons(replayLink(Words.replayRound, href))))),
    debrief && stepsPart(debrief, seat),
    others.length > 0 && part(Words.afterRewinding, "",
      checks(others.map((other) => ({ verdict: verdictOf(other), text: other.choices.join(", ") || Words.noChoice, aside: outcomeOf(other) })))),
  ];
}

function roundColumn({ protocol, round, time, n, parts }: Round, students: Students, games: Games): RoomColumn & { readonly pending: readonly Play[] } {
  const game = games.roleplay(protocol), kind = Say.round(game?.title ?? protocol, round + 1, time), title = game?.rounds[round]?.title ?? "";
  const results = new Map([...parts].map(([p, own]) => [p, game && resultsOf(own, games)]));
  const finished = [...results.values()].some((r) => !r || r.counted.debrief);
  const column = scored({
    id: `round ${protocol} ${round} ${time}`, n, kind, title, counts: time === 1 && finished, blank: Words.didNotPlay,
    headings: Say.roundHeadings(kind),
    cell(name) {
      const p = students.get(name) ?? 0, own = parts.get(p), found = results.get(p);
      if (!own) return Words.didNotPlay;
      if (!found) return { verdict: "unknown", text: Words.replaying, values: [], detail: (shown) => detail(kind, shown, [title, Words.replaying]) };
      const { counted, others } = found, { choices, blame, debrief } = counted, role = game?.seats[own.seat]?.name ?? "";
      return {
        verdict: verdictOf(counted), text: Say.roleAndChoices(role, choices.join(", ") || Words.noChoice),
        aside: (blame && Say.blameAsides[blame]) || (!debrief ? Words.unfinished : others.length ? Words.rewound : ""),
        values: [role, choices.join(", ") || undefined, blame && Say.blames[blame]],
        ...(blame === "blamed" ? { round: "harmful" } : debrief ? {} : { round: "unfinished" }),
        revision: JSON.stringify(others.map((other) => [other.choices, other.blame])),
        detail: (shown) => detail(kind, Say.heading(shown, outcomeOf(counted)), [title, Say.playedAs(role, own.play.table), others.length > 0 && Words.rewoundAbout],
          ...partsOfPanel(counted, others, own.seat, games)),
      };
    },
  }, { of: "round", number: round + 1 }, students);
  return { ...column, pending: [...parts].filter(([p]) => !results.get(p)).map(([, { play }]) => play) };
}

export function roundSection(plays: readonly Play[], students: Students, games: Games): Section {
  const columns = roundsOf(plays, students).map((round) => roundColumn(round, students, games));
  const pending = new Set(columns.flatMap((c) => c.pending)).size;
  return { columns, incomplete: pending ? Say.roundsPending(pending) : undefined };
}
