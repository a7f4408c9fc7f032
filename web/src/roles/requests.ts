// The requests of package wasm/internal/roles.

import type { Engine } from "../engine/engine";
import type { Deal, Roleplay, View } from "./model";

export function roleplayOf(engine: Pick<Engine, "ask">, protocol: string): Promise<Roleplay> {
  return engine.ask<Roleplay>("core", `roleplay ${protocol}`);
}

/** Returns what a seat may see of a deal. A spectator has seat -1. */
export function viewOf(engine: Pick<Engine, "ask">, deal: Deal, seat: number): Promise<View> {
  const players = deal.players.map((p) => `player ${p.seat} ${p.after}`);
  const answers = deal.answers.map((a) => `answer ${a.q} ${a.option}`);
  return engine.ask<View>("core", [`round ${deal.protocol} ${deal.round} ${deal.seed} ${seat}`, ...players, ...answers].join("\n"));
}
