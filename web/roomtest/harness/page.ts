// The site's code that each device loads for itself. Export from here whatever a test needs that uses storage, the network
// or other globals.

export { Engine } from "../../src/engine/engine";
export { Refused } from "../../src/engine/failures";
export { Feed } from "../../src/results/room/feed";
export { History } from "../../src/results/room/history";
export { TableRoom } from "../../src/roles/room/client";
export { RoomClient } from "../../src/room-client/room-client";
export { ClassPlan } from "../../src/room/class-plan";
export { runBuild } from "../../src/room/engines";
export { partOpening } from "../../src/room/part-opening";
export { planRequest } from "../../src/room/plan-request";
export { openTables } from "../../src/room/tables-opening";
export * as passes from "../../src/room/passes";
export * as ready from "../../src/room/ready";
export * as records from "../../src/room/records";
