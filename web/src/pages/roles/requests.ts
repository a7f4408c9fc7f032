// The requests of package wasm/internal/roles.

import type { Deal, Roleplay, RoundView } from "../../base/bridge/schema";
import type { Engine } from "../../model/engine/engine";

export function roleplayOf(engine: Pick<Engine, "ask">, protocol: string): Promise<Roleplay> {
  return engine.ask("core", `roleplay ${protocol}`);
}

/** Returns what a seat may see of a deal. A spectator has seat -1. */
export function viewOf(engine: Pick<Engine, "ask">, deal: Deal, seat: number): Promise<RoundView> {
  const players = deal.players.map((p) => `player ${p.seat} ${p.after}`);
  const answers = deal.answers.map((a) => `answer ${a.q} ${a.option}`);
  return engine.ask("core", `round ${deal.protocol} ${deal.round} ${deal.seed} ${seat}\n${[...players, ...answers].join("\n")}`);
}
