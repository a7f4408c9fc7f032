// The engine client used during the site build. The parent process runs the engines natively, which gives the same responses as WebAssembly
// several times faster. Each request and response is one line, on stdout and stdin.

import type { Refusal } from "../../base/bridge/schema";
import type { Asks, EngineRequest, EngineResponse, ModuleName } from "../../base/bridge/ask";
import { readSync, writeSync } from "node:fs";
import { Refused } from "../../model/engine/failures";

const [input, output, newline] = [0, 1, 10];
const encoder = new TextEncoder(), decoder = new TextDecoder(), buffer = new Uint8Array(1 << 16);

function answerOf(module: ModuleName, request: string): string {
  const line = encoder.encode(`${JSON.stringify({ module, request })}\n`);
  for (let sent = 0; sent < line.length; ) sent += writeSync(output, line.subarray(sent));
  for (let answer = ""; ; ) {
    const n = readSync(input, buffer);
    if (n === 0) throw new Error("the engines have ended");
    answer += decoder.decode(buffer.subarray(0, n), { stream: true });
    if (buffer[n - 1] === newline) return answer;
  }
}

/** Caches the requests and responses of one scenario, which is rendered several times from the same run. */
export class Told {
  readonly #exchanges: { readonly request: string; readonly answer: string }[] = [];

  /**
   * Returns a client that serves cached responses while the requests match in order. At the first miss, it replays those requests to the
   * engine and continues live.
   */
  again(): Asks {
    const skipped: [ModuleName, string][] = [];
    let first: number | undefined, at = 0, live = false;
    const answerTo = (module: ModuleName, request: string): string => {
      // Session IDs increase from figure to figure, so make them relative to the first one.
      const key = `${module} ${request.replace(/^(\w+) (\d+)/, (_, verb: string, id: string) => `${verb} ${Number(id) - (first ??= Number(id))}`)}`;
      const known = this.#exchanges[at];
      if (!live && known?.request === key) {
        at++;
        skipped.push([module, request]);
        return known.answer;
      }
      // The engine never opened this session, so don't replay its run only to close it.
      if (!live && request.startsWith("close ")) {
        skipped.push([module, request]);
        return "{}";
      }
      if (!live) for (const [m, r] of skipped) answerOf(m, r);
      live = true;
      const answer = answerOf(module, request);
      if (at === this.#exchanges.length) at = this.#exchanges.push({ request: key, answer });
      return answer;
    };
    return {
      ask<R extends EngineRequest>(module: ModuleName, request: R): Promise<EngineResponse<R>> {
        const answer = JSON.parse(answerTo(module, request)) as { error?: Refusal };
        if (answer.error) throw new Refused({ ...answer.error, text: `line ${answer.error.line}: ${answer.error.text}` });
        return Promise.resolve(answer as EngineResponse<R>);
      },
    };
  }
}
