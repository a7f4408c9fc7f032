// A test of src/base/bridge/ask.ts. It never runs: the compiler fails if a line has a type error, or lacks the one that it expects.

import { askIn, type Asks } from "../../src/base/bridge/ask";
import type { SystemRequests } from "../../src/base/bridge/schema";

export async function requests(engine: Asks, k: number, text: string): Promise<unknown[]> {
  const ofSystem = askIn<SystemRequests>(engine, "system");
  return [
    (await engine.ask("core", `frame 1 ${k}`)).frame.hash satisfies string,
    (await engine.ask("core", `others\n${text}`)).protocols[0]?.text satisfies string | undefined,
    (await engine.ask("core", `opening 1 ${k} 0`)).scenario satisfies string,
    (await ofSystem(`results 1 ${k}`)).confirmed satisfies number,
    // @ts-expect-error: there is no such verb
    await engine.ask("core", `frames 1 ${k}`),
    // @ts-expect-error: the verb is not known at compile time
    await engine.ask("core", text),
    // @ts-expect-error: that member belongs to another response
    (await engine.ask("core", `costs 1 ${k} 0`)).frame,
    // @ts-expect-error: a system's follow is not a session's
    (await ofSystem(`follow 1 ${k}`)).follow,
  ];
}
