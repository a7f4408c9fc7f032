// Sends the canvas's requests to the engine.

import type { DesignRequests } from "../../base/bridge/schema";
import type { Asks, EngineResponse, RequestIn } from "../../base/bridge/ask";
import { systemModuleOf, systemRaft } from "../../model/engine/program";

/** Sends a request about a design's text to the module that has its parts, including the one that a gesture adds. */
export const askSystem = <R extends RequestIn<DesignRequests>>(engine: Asks, request: R): Promise<EngineResponse<R>> =>
  engine.ask(/^edit\nadd etcd\b/.test(request) ? systemRaft : systemModuleOf(request), request);
