// A room with a figure, as the element and door.ts join them, except that the figure's parts are not drawn.

import { features } from "../../../src/assembly/element/features";
import { Core } from "../../../src/assembly/room/core";
import type { Pass } from "../../../src/clients/room-client/model";
import { Figure } from "../../../src/figure/figure";
import { Engine } from "../../../src/model/engine/engine";

export function enter(pass: Pass): { room: Core; figure: Figure; engine: Engine } {
  const engine = new Engine();
  const figure = new Figure(engine, {
    whole: true, name: "", text: "", at: "", scenario: "", fragment: "", compare: [], module: undefined, more: undefined, view: undefined, tools: undefined,
    alive: () => undefined,
    moved: () => room.painted(),
  }, features);
  figure.unseen = true;
  const room = new Core(pass, figure, true);
  return { room, figure, engine };
}
