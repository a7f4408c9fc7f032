// Replaces engine/other-site.ts in the npm package, and does in the page what our iframe normally does. Everything ships as JavaScript
// modules, since every bundler and static file server handles those.

import type { ModuleName } from "../../base/bridge/ask";
import { engines } from "quorumlab:engines";
import { scenarios } from "quorumlab:scenarios";
import type { Broken, FromWorker, ToWorker } from "../../model/engine/messages";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/package";
import type { ToPackagedWorker } from "./download";

const workers = new Set<Worker>();

/** Starts a worker that serves the requests arriving on a port. */
export function employ(port: MessagePort): void {
  const script = URL.createObjectURL(new Blob([__WORKER_TEXT__], { type: "text/javascript" }));
  const worker = new Worker(script, { name: "quorumlab" }), sentModules = new Set<ModuleName>();
  workers.add(worker);
  const forward = async ({ id, module, request }: ToWorker): Promise<void> => {
    try {
      const engine = sentModules.has(module) ? undefined : await loadModule(module);
      sentModules.add(module);
      worker.postMessage({ id, module, request, engine } satisfies ToPackagedWorker, [request.buffer]);
    } catch (e) {
      port.postMessage({ id, failed: (e as Error).message, barred: false } satisfies FromWorker);
    }
  };
  let queue = Promise.resolve();
  port.addEventListener("message", (e: MessageEvent<ToWorker>) => (queue = queue.then(() => forward(e.data))));
  worker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => port.postMessage(data, "answer" in data ? [data.answer.buffer] : []));
  worker.addEventListener("error", (e) => {
    e.preventDefault();
    port.postMessage({ broken: e.message || Words.noWorker } satisfies Broken);
  });
  port.start();
}

async function loadModule(module: ModuleName): Promise<string> {
  const engine = engines[module];
  if (!engine) throw new Error(Say.noModule(module));
  return (await engine()).default;
}

/** Terminates all workers. */
export function close(): void {
  for (const worker of workers) worker.terminate();
  workers.clear();
}

/** A bundled scenario, in the JSON format that the site serves. */
export async function read(name: string): Promise<string> {
  const texts = await scenarios[name.slice(0, name.lastIndexOf("/"))]?.(), text = texts?.default[name];
  if (text === undefined) throw new Error(Say.notPackaged(name));
  return JSON.stringify({ text });
}
