// Sends the canvas's requests to the engine.

import { systemModuleOf, systemRaft } from "../engine/program";
import type { Asks } from "../engine/session";

/** Sends a request about a design's text to the module that has its parts, including the one that a gesture adds. */
export const askSystem = <T>(engine: Asks, request: string): Promise<T> =>
  engine.ask<T>(/^edit\nadd etcd\b/.test(request) ? systemRaft : systemModuleOf(request), request);
