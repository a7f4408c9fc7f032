// Zooms in on runs with bulk traffic, and compares their messages and calls with those from an engine that sums nothing.

import type { Asks } from "../../src/base/bridge/ask";
import { IndividualEvents } from "../../src/model/engine/bulk-traffic";
import { RunModel } from "../../src/model/engine/run";
import { Session } from "../../src/model/engine/session";

interface Result {
  /** Whether any events had to be fetched. */
  fetched: boolean;
  faults: string[];
}

const [server = "", ...scenarios] = process.argv.slice(2);
/** Lengths in µs. */
const runLength = 3_000_000, windowLength = 35_000;
/** Where the windows start, in ms. They jump both ways, and some start just after the start of an interval. */
const starts = [90, 1201, 2050, 601, 640, 2702, 1803, 1210, 2400];

function engineAt(path: string): Asks {
  return {
    async ask<T>(_: string, request: string): Promise<T> {
      const response = await fetch(server + path, { method: "POST", body: request });
      const answer = (await response.json()) as T & { error?: { text: string } };
      if (answer.error) throw new Error(`${request}: ${answer.error.text}`);
      return answer;
    },
  };
}

async function computed(path: string, scenario: string): Promise<Session> {
  const session = new Session(engineAt(path), "", () => undefined, () => undefined);
  await session.open(scenario);
  await session.reach(runLength);
  return session;
}

/** Asks for a window until it has loaded, as a figure does each time it draws. */
function zoomIn(events: IndividualEvents, session: Session, from: number): Promise<void> {
  return new Promise((loaded) => {
    const draw = (insert?: () => void): void => {
      insert?.();
      if (events.look(session, from, from + windowLength, draw)) loaded();
    };
    draw();
  });
}

const inFlight = (run: RunModel, t: number): string[] => run.flying(run.countAt(t), t).map((f) => `${f.id} ${f.state}`);
const callsIn = (run: RunModel, from: number): string[] => run.operations(from, from + windowLength, new Set()).map((o) => String(o.op));

async function compare(scenario: string): Promise<Result> {
  const summed = await computed("/summed", scenario), whole = await computed("/whole", scenario);
  const unzoomed = new RunModel();
  unzoomed.fold(0, summed.run.events);
  const events = new IndividualEvents(), faults: string[] = [];
  const requireAll = (items: readonly string[], among: readonly string[], fault: string): void => {
    const absent = items.filter((item) => !among.includes(item));
    if (absent.length) faults.push(`${absent.length} of ${items.length} ${fault}, such as ${absent[0]}`);
  };
  for (const from of starts.map((ms) => ms * 1000)) {
    await zoomIn(events, summed, from);
    const calls = callsIn(summed.run, from);
    requireAll(calls, callsIn(whole.run, from), `calls have ended before ${from} µs`);
    requireAll(callsIn(unzoomed, from), calls, `calls disappear on zooming in at ${from} µs`);
    for (let t = from; t < from + windowLength; t += 5000) {
      const got = inFlight(summed.run, t), want = inFlight(whole.run, t);
      requireAll(want, got, `messages are missing at ${t} µs`);
      requireAll(got, want, `messages are not in flight at ${t} µs`);
    }
  }
  summed.close();
  whole.close();
  return { fetched: events.some, faults };
}

async function main(): Promise<void> {
  const results: Result[] = [];
  for (const scenario of scenarios) results.push(await compare(scenario));
  console.log(JSON.stringify(results));
}

void main();
