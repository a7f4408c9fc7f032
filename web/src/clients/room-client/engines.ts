// The engines of a room are those with which it was opened: they alone compute what the others see. After an upgrade of the server
// they are not this page's, and are loaded from where the server keeps them.

import type { EntryOutcome } from "../../base/bridge/schema";
import type { Asks, ModuleName } from "../../base/bridge/ask";
import type { Engine } from "../../model/engine/engine";
import { isStarter } from "../../model/engine/program";
import { moduleOf } from "../../model/engine/scenario-check";
import type { Entry } from "./frames";
import { nowhere, originOf, playingVersion, rootOf, textEntry, versionOf, type RoomState } from "./state";

/** Between two tries to reach the server, in ms. */
const pause = 2000;

/** Has the page run a build's engines. False: it can't, since they are not kept, or speak to pages in another way. */
export async function runBuild(engine: Pick<Engine, "build" | "restart">, build: string): Promise<boolean> {
  if (build === __BUILD__) return true;
  if ((await bridgeOf(build)) !== __BRIDGE__) return false;
  engine.build = build;
  engine.restart(`/builds/${build}/worker.js`);
  return true;
}

/** The module that has the protocols of all scenarios among some entries: the one in use, if it has them. */
async function modulesOf(engine: Asks, entries: readonly Entry[], now: ModuleName | undefined): Promise<ModuleName> {
  let module = now;
  for (const scenario of entries.flatMap((e) => textEntry(e)?.scenario ?? [])) module = await moduleOf(engine, scenario, module);
  return module ?? "";
}

/** A log as far as one module has folded it. */
export interface Folded {
  readonly module: ModuleName;
  readonly state: RoomState;
  /** Of one participant's entries among those that were new. */
  readonly outcomes: readonly EntryOutcome[];
}

/** Has a module fold what it lacks of a log. was: what it has folded so far, if anything. */
export async function foldIn(engine: Asks, module: ModuleName, id: number, log: readonly Entry[], by: number, was = nowhere): Promise<Folded> {
  const entries = JSON.stringify(log.slice(was.n));
  if (!was.n) await engine.ask(module, `room ${id}\n`);
  const { room, outcomes } = await engine.ask(module, `fold ${id} by=${by}\n${entries}`);
  return { module, state: { ...was, ...room }, outcomes };
}

/** The module that can run a branch, preferring the one in use. */
export function moduleFor(engine: Asks, log: readonly Entry[], { module, state }: Omit<Folded, "outcomes">, b: number): Promise<ModuleName> {
  const text = originOf(state, log, b).written?.["scenario"];
  return (state.v ?? 1) >= playingVersion && typeof text === "string" ? moduleOf(engine, text, module) : Promise.resolve(module);
}

/**
 * Folds a log with a module that can run the branch shown. Before playingVersion that module must have every scenario of the log. From
 * then on any module can fold it, and another takes over when the room turns to its scenario. loaded: a module to prefer at the start.
 * A starter is never used, because only the modules of the room's build are sure to compute the same run for everyone.
 */
export async function fold(engine: Asks, id: number, log: readonly Entry[], by: number, was: Omit<Folded, "outcomes">, loaded?: ModuleName): Promise<Folded> {
  const { state: { n, b, branches } } = was, plays = versionOf(log) >= playingVersion;
  const preferred = isStarter(loaded) ? undefined : loaded;
  const first = !plays ? await modulesOf(engine, log.slice(n), n ? was.module : undefined) : n ? was.module : await modulesOf(engine, log.filter((e) => textEntry(e)?.scenario).slice(-1), preferred);
  const folded = await foldIn(engine, first, id, log, by, first === was.module ? was.state : nowhere), { state } = folded;
  const needed = n && rootOf(branches, b) === rootOf(state.branches, state.b) ? first : await moduleFor(engine, log, folded, state.b);
  return needed === first ? folded : foldIn(engine, needed, id, log, by);
}

/** The version of the bridge that a build speaks; undefined when it is not kept. */
async function bridgeOf(build: string): Promise<number | undefined> {
  for (;;) {
    const answer = await fetch(`/builds/${build}`).catch(() => undefined);
    if (answer?.ok) return ((await answer.json()) as { bridge: number }).bridge;
    if (answer?.status === 404) return undefined;
    await new Promise((go) => setTimeout(go, pause));
  }
}
