// The state of a game played alone, which the browser keeps across reloads.

import type { Deal, Debrief } from "../../base/bridge/schema";
import { read, write } from "../page/kept";

/** How a round ended. */
export type Result = Pick<Debrief, "verdict" | "label" | "title" | "lessons">;

export interface SoloGame {
  /** Answers name questions by number, so they hold only for the build that asked them. */
  build: string;
  /** It has one player. */
  deal: Deal;
  /** By round: its latest result, and the latest violation before that one. */
  results: Record<number, { last: Result; earlier?: Result | undefined } | undefined>;
  /** The summary is showing. */
  finished: boolean;
}

export function newDeal(protocol: string, round: number, seat: number, seed = Math.floor(Math.random() * 2 ** 31)): Deal {
  return { protocol, round, seed, players: [{ seat, after: 0 }], answers: [] };
}

/** The next seed selects the next variant, so a player meets every surprise before one repeats. */
export const nextSeed = ({ seed }: Deal): number => (seed + 1) % 2 ** 31;

export const seatOf = ({ deal }: SoloGame): number => deal.players[0]?.seat ?? 0;

export function withResult<Game extends Pick<SoloGame, "deal" | "results">>(game: Game, { verdict, label, title, lessons }: Debrief): Game {
  const { round } = game.deal, before = game.results[round];
  const earlier = before?.last.verdict === "violated" ? before.last : before?.earlier;
  return { ...game, results: { ...game.results, [round]: { last: { verdict, label, title, lessons }, earlier: verdict === "violated" ? undefined : earlier } } };
}

const key = (protocol: string): string => `ql-roles-${protocol}`;

/** The saved game, if this build saved it. The engine validates its deal. */
export function savedGame(protocol: string): SoloGame | undefined {
  const { build, deal, results, finished } = read<SoloGame>(key(protocol));
  const valid = Array.isArray(deal?.players) && deal.players.length === 1 && Array.isArray(deal.answers);
  return build === __BUILD__ && deal?.protocol === protocol && valid && results ? { build, deal, results, finished: finished === true } : undefined;
}

/** If storage is blocked, the game lasts until the page is closed. */
export function saveGame(protocol: string, game: SoloGame | undefined): void {
  write(key(protocol), game ?? {});
}
