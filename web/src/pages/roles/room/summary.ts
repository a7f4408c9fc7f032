// A table's summary after its last round.

import type { Table } from "../../../base/bridge/schema";
import { Words } from "../../../base/words/tables";
import { Frame, type RoomParts } from "../frame";
import { withResult, type SoloGame } from "../solo-game";
import { summaryView, type SummaryActions } from "../summary";
import type { Game } from "./game";
import { otherGames } from "./other-games";

/** Returns undefined until all debriefs are ready. They are a spectator's, because the players may have swapped roles. */
export function summaryScreen(game: Game, table: Table, actions: SummaryActions, parts: () => RoomParts): HTMLElement | undefined {
  const { page, roleplay, views, room } = game;
  const deals = [...table.played, table.deal].map((deal) => ({ deal, view: views.of(deal, -1) }));
  if (deals.some(({ view }) => !view)) return undefined;
  let results: SoloGame["results"] = {};
  for (const { deal, view } of deals) if (view?.debrief) ({ results } = withResult({ deal, results }, view.debrief));
  const next = room.may.teach ? otherGames(game) : undefined;
  const frame = new Frame(page.title, undefined, parts()), summary = summaryView(roleplay, results, next, actions, Words.againSwapped);
  frame.show(summary);
  frame.settle(summary.querySelector("h1"));
  return frame.element;
}
