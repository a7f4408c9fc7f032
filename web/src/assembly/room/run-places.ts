// What a page with a figure gives a room's controls. Tables don't import this, and so don't download the stage's renderers.

import { Annex } from "./annex";
import { Apart } from "./apart";
import type { Room } from "../../clients/room-client/model";
import { Network } from "./network";
import { OwnNode } from "./own-node";
import type { RunPlaces } from "./places";

export const runPlaces = (room: Room, lab: HTMLElement): RunPlaces => ({
  room,
  lab,
  annex: new Annex(lab),
  studentTools: (command) => ({ own: new OwnNode(room), network: new Network(room, command), apart: new Apart(room) }),
});
