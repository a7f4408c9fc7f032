// What term_walk_test.go passes in, and the globals with which the pages' code reaches the real server and the real graders.

import { args, server } from "../harness/device";
import { InlineWorker } from "../harness/globals";

interface Setup {
  readonly seeds: readonly number[];
  readonly moves: number;
  readonly globals: Readonly<Record<string, string>>;
  readonly lab: string;
  /** The starter comes first. */
  readonly programs: readonly { readonly code: string; readonly points: number }[];
}

export const setup = JSON.parse(args[0] ?? "") as Setup;

const nodeFetch = fetch;

Object.assign(globalThis, setup.globals, {
  __MODULE_OF__: "{}",
  __POOL_URL__: "data:text/javascript,export const { poolOf, lessonPool } = globalThis.pools",
  self: { origin: new URL(import.meta.url).origin },
  location: new URL(server),
  document: { documentElement: { lang: "en", dataset: {} } },
  matchMedia: () => ({ matches: false }),
  Worker: class extends InlineWorker {
    constructor(path: string) {
      super(new URL(path, server));
    }
  },
  /** A walk is faster than a person, so it waits out the rate limits. */
  async fetch(path: string | URL, init?: RequestInit): Promise<Response> {
    for (;;) {
      const response = await nodeFetch(new URL(path, server), init);
      if (response.status !== 429) return response;
      await response.text();
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  },
});
Object.assign(globalThis, { pools: await import("../../../src/model/engine/pool") });
