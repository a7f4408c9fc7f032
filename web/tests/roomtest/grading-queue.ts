// Runs the grading queue and the grader of labs against scripted workers, and prints each outcome.

import type { LabGrades } from "../../src/base/bridge/schema";
import { GradingQueue, type Submitted } from "../../src/pages/grading/queue";

const log: string[] = [], running = new Set<object>();
let online = true, loadable = true;

const grades = (...statuses: ("passed" | "pending")[]): LabGrades => ({
  done: !statuses.includes("pending"), points: statuses.filter((s) => s === "passed").length, stopped: "",
  results: statuses.map((status, i) => ({
    name: "", title: `check ${i + 1}`, worth: 1, status, seeds: 0, states: 0, depth: 0, text: "", advice: "", summary: "", added: "",
    line: 0, suggestions: [], replay: "", event: 0, step: "",
  })),
});

/** The text "crash" crashes in the second check, and "crowded" does so if another worker is running. "heavy" reaches the limit on work, and "slow" never ends. */
function keep(): { ask(request: string): Promise<LabGrades>; end(): void } {
  let text = "", asked = 0, ended = (): void => undefined;
  const worker = {
    async ask(request: string): Promise<LabGrades> {
      await new Promise((next) => setTimeout(next));
      if (!loadable) throw new Error("no module");
      if (asked++ === 0) log.push((text = request.split("\n")[1] ?? ""));
      if (asked < 3) return grades(asked === 1 ? "pending" : "passed", "pending");
      if (text === "slow" && running.has(worker)) await new Promise<void>((end) => (ended = end));
      if (text === "slow" || text === "crash" || (text === "crowded" && running.size > 1)) throw new Error("out of memory");
      return text === "heavy" ? { ...grades("passed", "pending"), done: true, stopped: "too much work" } : grades("passed", "passed");
    },
    end(): void {
      running.delete(worker);
      ended();
    },
  };
  running.add(worker);
  return worker;
}

Object.defineProperty(globalThis, "navigator", { value: { hardwareConcurrency: 4 } });
/** The queue's timer for trying failures again, which the test fires by hand. */
let retry = (): void => undefined;
const realTimeout = setTimeout;
Object.assign(globalThis, {
  setTimeout: (run: () => void, ms = 0) => (ms >= 2000 && ms <= 8000 ? ((retry = run), 0) : realTimeout(run, ms)),
  keep, __BUILD__: "", __POOL_URL__: "data:text/javascript,export const poolOf = () => ({ keep })",
  matchMedia: () => ({ matches: false }),
  fetch: async () => (online ? { ok: true, json: async () => ({ spec: "" }) } : Promise.reject(new TypeError())),
});

const handed = (text: string, now = text): Submitted => ({ sha256: text, read: async () => ({ sha256: now, text: now }) });

let changed = (): void => undefined;
const queue = new GradingQueue({ id: "a", key: "k", work: "lab/x", secret: "s", deletes: 0 }, () => changed());

/** Prints the texts that workers were given, and then some texts' statuses, once the queue has stopped or a condition holds. */
async function print(texts: string[], reached = (): boolean => texts.every((text) => ["graded", "failed"].includes(queue.status(text).state))): Promise<void> {
  await new Promise<void>((resolve) => {
    changed = () => {
      if (reached()) resolve();
    };
    changed();
  });
  const statuses = texts.map((text) => queue.status(text)).map((s) => (s.state === "graded" ? `${s.grade.points} ${s.grade.note}`.trim() : s.state));
  console.log(`${log.splice(0).sort().join(",")}: ${statuses.join(", ")}`);
}

async function main(): Promise<void> {
  online = false;
  queue.set([handed("a"), handed("a")]);
  await print(["a"]);
  [online, loadable] = [true, false];
  retry();
  await print(["a"], () => queue.status("a").state === "failed" && running.size === 0 && JSON.stringify(queue.status("a")).includes("no module"));
  loadable = true;
  retry();
  await print(["a"], () => queue.status("a").state === "graded");

  queue.set([handed("a"), handed("crowded"), handed("crash"), handed("b", "newer"), handed("c", "newer"), handed("c")]);
  await print(["crowded", "crash", "b", "c"]);

  queue.set([handed("a"), handed("heavy")]);
  await print(["heavy"]);

  queue.set([handed("a"), handed("slow")]);
  await print(["slow"], () => log.length > 0);
  queue.cancel();
  await print(["a", "slow"], () => running.size === 0);
}

void main();
