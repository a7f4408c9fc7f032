// The site's code that each device loads for itself. Export from here whatever a test needs that uses storage, the network
// or other globals.

export { Engine } from "../../../src/model/engine/engine";
export { Refused } from "../../../src/model/engine/failures";
export { Feed } from "../../../src/pages/results/room/feed";
export { History } from "../../../src/pages/results/room/history";
export { TableRoom } from "../../../src/pages/roles/room/client";
export { RoomClient } from "../../../src/clients/room-client/room-client";
export { ClassPlan } from "../../../src/assembly/room/class-plan";
export { runBuild } from "../../../src/clients/room-client/engines";
export { partOpening } from "../../../src/assembly/room/part-opening";
export { planRequest } from "../../../src/assembly/room/plan-request";
export { openTables } from "../../../src/assembly/room/tables-opening";
export * as passes from "../../../src/clients/room-client/passes";
export * as ready from "../../../src/clients/room-client/ready";
export * as records from "../../../src/assembly/room/records";

/** It needs a DOM, so it loads on demand. */
export const withFigure = (): Promise<typeof import("./figure")> => import("./figure");
