// The messages exchanged between a page, its worker, and the iframe that hosts the worker on other sites.

import type { ModuleName } from "../../base/bridge/ask";
import type { Coming } from "./download";

export interface ToWorker {
  id: number;
  module: ModuleName;
  request: Uint8Array;
  /** Delivers the module, if the page has preloaded it (preload.ts). */
  preload?: MessagePort | undefined;
}

export type FromWorker =
  /** took: the engine's processing time, in ms. */
  | { id: number; answer: Uint8Array; took?: number }
  | { id: number; failed: string; barred: boolean }
  | { id: number; dead: string }
  | { coming: Coming };

/** A page's request to the iframe. The response goes to the port that is sent with it. */
export type Asked = "work" | { readonly scenario: string };

/** The result of fetching a scenario: its text, or an HTTP status (0 if there was no response). */
export interface Brought {
  readonly text: string;
  readonly status: number;
}

/** Sent instead of a response when the worker has failed. */
export interface Broken {
  readonly broken: string;
}
