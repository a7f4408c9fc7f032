// Grades a lesson. Each attempt is replayed in a new worker, and only its actions come from the submission.

import type { Ask, EngineRequests } from "../../base/bridge/ask";
import { Engine } from "../../model/engine/engine";
import { Refused } from "../../model/engine/failures";
import { buildDigits, encode } from "../../features/share/link";
import * as Say from "../../base/words/lesson-grading";
import { Words } from "../../base/words/lesson-grading";
import { itemsOf, type Item } from "./lesson-answers";
import { scoreLesson, type Outcome } from "./lesson-scoring";
import type { Grader } from "./model";

/** A replay takes at most slicesMax steps of sliceEvents events, as in quorumlab grade. */
const sliceEvents = 2000, slicesMax = 5000;
/** How long one step may take, not counting sleep. It matters only if the engine's own limits have a bug. */
const hangSeconds = 180;
/** The ID of the only session in a worker. */
const id = 1;

/** A link that opens a run at event k, on a figure's page. */
async function linkTo(ask: Ask<EngineRequests>, figure: string, text: string, k: number): Promise<string> {
  let run = await ask(`open ${id} events=${sliceEvents}\n${text}`);
  while (run.more && run.count < k) run = await ask(`more ${id} events=${sliceEvents}`);
  const { event, t, hash } = (await ask(`frame ${id} ${Math.min(k, run.count)}`)).frame;
  return `/play/${encodeURI(figure)}` + (await encode({ build: __BUILD__.slice(0, buildDigits), scenario: "", branch: "main", event, time: t, hash, text }));
}

async function judge(ask: Ask<EngineRequests>, figure: string, actions: string): Promise<Outcome> {
  let judgement = await ask(`judge ${id} attempt events=${sliceEvents}\n${actions}`);
  for (let n = 1; judgement.more && n < slicesMax; n++) judgement = await ask(`judge ${id} events=${sliceEvents}`);
  const { verdict, passed: seeds, scenario = "" } = judgement;
  if (!verdict) return { passed: false, text: Words.eventLimit };
  // A run that is too long for a link still has its grade.
  const replay = await linkTo(ask, figure, scenario, verdict.event).catch(() => undefined);
  return { passed: verdict.reached, text: verdict.reached ? Words.reached : Say.missed(seeds, verdict.says ?? verdict.text), ...(replay && { replay }) };
}

async function replay({ figure = "", module = "", scenario = "", rules = "" }: Item, actions: string, signal: AbortSignal): Promise<Outcome> {
  const engine = new Engine(({ silent }) => silent >= hangSeconds && engine.restart()), end = (): void => engine.restart();
  const ask: Ask<EngineRequests> = (request) => {
    signal.throwIfAborted();
    return engine.ask(module, request);
  };
  signal.addEventListener("abort", end);
  try {
    // A failure of these two is not the submission's fault.
    await ask(`open ${id} events=1\n${scenario}`);
    await ask(`challenge ${id}\n${rules}`);
    return await judge(ask, figure, actions).catch((e: unknown) => (e instanceof Refused ? { passed: false, text: Say.unreadable(e.message) } : { passed: false, text: Words.cutOff, cutOff: true }));
  } finally {
    signal.removeEventListener("abort", end);
    end();
    signal.throwIfAborted();
  }
}

/** The latest outcomes by challenge and attempt. Many students hand in the same attempt, and one with hidden seeds takes seconds. */
const outcomes = new Map<string, Outcome>(), outcomesMax = 200;

export const gradeLesson: Grader = ({ spec }, text, _secret, progress, signal) => scoreLesson(itemsOf(spec), text, async (item, actions) => {
  const key = JSON.stringify([item.figure, item.module, item.scenario, item.rules, actions]), outcome = outcomes.get(key) ?? (await replay(item, actions, signal));
  if (outcomes.size >= outcomesMax) outcomes.clear();
  if (!outcome.cutOff) outcomes.set(key, outcome);
  return outcome;
}, progress);
