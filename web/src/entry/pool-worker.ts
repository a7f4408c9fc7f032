// A pool worker: one instance of the module that runs simulations in bulk, serving one request at a time. The first worker downloads and
// compiles the module, and passes it to the others through the page, which may not be allowed to compile it itself.

import "wasm_exec";
import { compileModule } from "../model/engine/compile";
import { Download } from "../model/engine/download";
import type { FromPooled, PoolKind, ToPooled } from "../model/engine/pool-messages";
import { Words } from "../base/words/watchdog";

const files = {
  find: [__FIND_URL__, __FIND_SIZE__],
  raft: [__RAFT_FIND_URL__, __RAFT_FIND_SIZE__],
  script: [__SCRIPT_FIND_URL__, __SCRIPT_FIND_SIZE__],
  "lesson-grader": [__LESSON_GRADER_URL__, __LESSON_GRADER_SIZE__],
  system: [__WASM_URLS__["system"] ?? "", __WASM_SIZES__["system"] ?? 0],
  "system-raft": [__WASM_URLS__["system-raft"] ?? "", __WASM_SIZES__["system-raft"] ?? 0],
} as const;

interface GoRuntime {
  env: Record<string, string>;
  readonly importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}

interface PooledScope {
  /** Returns undefined if Go exits during the request, as it does when memory runs out. */
  quorumlab?: (request: Uint8Array) => Uint8Array | undefined;
  readonly Go: new () => GoRuntime;
  postMessage(message: FromPooled): void;
  addEventListener(type: "message", listener: (e: MessageEvent<ToPooled>) => void): void;
}

const scope = globalThis as unknown as PooledScope;
const encoder = new TextEncoder(), decoder = new TextDecoder();
const progressMs = 300;

async function compile(kind: PoolKind): Promise<WebAssembly.Module> {
  const [url, size] = files[kind], file = new Download(url, size);
  const progressTimer = setInterval(() => file.coming.of && scope.postMessage({ coming: file.coming }), progressMs);
  try {
    const module = await compileModule(file);
    scope.postMessage({ module });
    return module;
  } finally {
    clearInterval(progressTimer);
  }
}

async function start(module: WebAssembly.Module): Promise<void> {
  const go = new scope.Go();
  go.env = { GOGC: "400" };
  void go.run(await WebAssembly.instantiate(module, go.importObject));
}

let queue = Promise.resolve();
scope.addEventListener("message", ({ data }) => {
  queue = queue.then(async () => {
    if (!("request" in data)) return start(data.module ?? (await compile(data.kind)));
    const began = performance.now();
    const answer = scope.quorumlab?.(encoder.encode(data.request));
    scope.postMessage(answer ? { answer: decoder.decode(answer), took: performance.now() - began } : { failed: Words.exited });
  }).catch((e: unknown) => scope.postMessage({ failed: e instanceof Error ? e.message : String(e) }));
});
