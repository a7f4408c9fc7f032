// Replays an attempt at a lesson's challenge, in a new worker with the figure's module.

import type { Ask, EngineRequests } from "../../base/bridge/ask";
import type { PendingAttempt, ReplayResult } from "../../base/bridge/schema";
import { Engine } from "../../model/engine/engine";
import { Refused } from "../../model/engine/failures";
import { buildDigits, encode } from "../../features/share/link";
import { hangSeconds } from "./runaway";

/** The ID of the only session in a worker. */
const id = 1;

/** A link that opens a run at event k, on the figure's page. */
async function linkTo(ask: Ask<EngineRequests>, { figure, sliceEvents }: PendingAttempt, text: string, k: number): Promise<string> {
  let run = await ask(`open ${id} events=${sliceEvents}\n${text}`);
  while (run.more && run.count < k) run = await ask(`more ${id} events=${sliceEvents}`);
  const { event, t, hash } = (await ask(`frame ${id} ${Math.min(k, run.count)}`)).frame;
  return `/play/${encodeURI(figure)}` + (await encode({ build: __BUILD__.slice(0, buildDigits), scenario: "", branch: "main", event, time: t, hash, text }));
}

async function judge(ask: Ask<EngineRequests>, attempt: PendingAttempt): Promise<ReplayResult> {
  const { actions, sliceEvents, slicesMax } = attempt;
  let judgement = await ask(`judge ${id} attempt events=${sliceEvents}\n${actions}`);
  for (let n = 1; judgement.more && n < slicesMax; n++) judgement = await ask(`judge ${id} events=${sliceEvents}`);
  const { verdict, passed: seed, scenario = "" } = judgement;
  if (!verdict) return { end: "event-limit" };
  // A run that is too long for a link still has its grade.
  const run = await linkTo(ask, attempt, scenario, verdict.event).catch(() => "");
  return verdict.reached ? { end: "reached", run } : { end: "missed", why: verdict.says ?? verdict.text, seed, run };
}

async function replayInWorker(attempt: PendingAttempt, signal: AbortSignal): Promise<ReplayResult> {
  const engine = new Engine(({ silent }) => silent >= hangSeconds && engine.restart()), end = (): void => engine.restart();
  const ask: Ask<EngineRequests> = (request) => {
    signal.throwIfAborted();
    return engine.ask(attempt.module, request);
  };
  signal.addEventListener("abort", end);
  try {
    // A failure of these two is not the submission's fault.
    await ask(`open ${id} events=1\n${attempt.scenario}`);
    await ask(`challenge ${id}\n${attempt.rules}`);
    return await judge(ask, attempt).catch((e: unknown): ReplayResult => (e instanceof Refused ? { end: "refused", why: e.message } : { end: "cut-off" }));
  } finally {
    signal.removeEventListener("abort", end);
    end();
    signal.throwIfAborted();
  }
}

/** The latest results by challenge and attempt. Many students hand in the same attempt, and one with hidden seeds takes seconds. */
const results = new Map<string, ReplayResult>(), resultsMax = 200;

/** Rejects only after an abort, or if the challenge can't be started. */
export async function replay(attempt: PendingAttempt, signal: AbortSignal): Promise<ReplayResult> {
  const key = JSON.stringify([attempt.figure, attempt.module, attempt.scenario, attempt.rules, attempt.actions]);
  const result = results.get(key) ?? (await replayInWorker(attempt, signal));
  if (results.size >= resultsMax) results.clear();
  if (result.end !== "cut-off") results.set(key, result);
  return result;
}
