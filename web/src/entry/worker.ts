// The worker that runs the engines. One worker serves every figure of a page; it keeps one instance of each module that
// was asked for. Bytes go in, bytes come out; what they say is wasm/bridge's matter, not the worker's.

import type { ModuleName } from "../base/bridge/ask";
import "wasm_exec";
import { compileModule } from "../model/engine/compile";
import { Download } from "../model/engine/download";
import { isSystem } from "../model/engine/program";
import type { FromWorker, ToWorker } from "../model/engine/messages";
import { Words } from "../base/words/player";

type Handle = (request: Uint8Array) => Uint8Array;

interface GoRuntime {
  env: Record<string, string>;
  readonly importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}

interface WorkerScope {
  quorumlab?: Handle | undefined;
  readonly Go: new () => GoRuntime;
  postMessage(message: FromWorker, transfer: Transferable[]): void;
  addEventListener(type: "message", listener: (e: MessageEvent<ToWorker>) => void): void;
}

const scope = globalThis as unknown as WorkerScope;
const handles = new Map<ModuleName, Promise<Handle>>();
/** Why a module's instance can't answer any more. Go can't be revived: the page starts a new worker. */
const dead = new Map<ModuleName, string>();

/** A module that is there sooner is not told of; then it is so often, in ms. */
const toldAfter = 1500;
const toldEach = 500;

/** Downloads and compiles a module, and tells how far it has come. */
async function compile(url: string, size: number, preload?: MessagePort): Promise<WebAssembly.Module> {
  const file = new Download(url, size, preload), began = performance.now();
  const telling = setInterval(() => performance.now() - began > toldAfter && scope.postMessage({ coming: file.coming }, []), toldEach);
  try {
    return await compileModule(file);
  } finally {
    clearInterval(telling);
  }
}

/** Whether a browser has no WebAssembly here, or a policy on the way has forbidden it: asking again does not help. */
function barred(e: unknown): boolean {
  return typeof WebAssembly !== "object" || e instanceof EvalError || (e instanceof WebAssembly.CompileError && /CSP|Content Security Policy/i.test(e.message));
}

async function start(name: ModuleName, preload?: MessagePort): Promise<Handle> {
  // What a site has of its own is not in these tables.
  const module = await compile(__WASM_URLS__[name] ?? `${name}.wasm`, __WASM_SIZES__[name] ?? 0, preload);
  const go = new scope.Go();
  // An engine's heap is small and replay allocates in bursts, so collecting rarely is a fifth faster. A system's heap is large, and
  // WebAssembly never returns memory, so its peak is what a phone must hold. See also wasm/internal/pace.
  go.env = { GOGC: isSystem(name) ? "25" : "400" };
  const instance = await WebAssembly.instantiate(module, go.importObject);
  scope.quorumlab = undefined;
  // Go runs until its main waits for calls: by then it has set its handle, which the next module would overwrite.
  void go.run(instance).then(
    () => dead.set(name, "it has ended"),
    (e: unknown) => dead.set(name, String(e)),
  );
  const handle: Handle | undefined = scope.quorumlab;
  if (!handle) throw new Error(Words.noHandle);
  return handle;
}

function instance(name: ModuleName, preload?: MessagePort): Promise<Handle> {
  let handle = handles.get(name);
  if (!handle) {
    handle = start(name, preload);
    handles.set(name, handle);
    // A download that failed may succeed when asked for again.
    handle.catch(() => handles.delete(name));
  }
  return handle;
}

async function answer({ id, module, request, preload }: ToWorker): Promise<void> {
  let handle: Handle;
  try {
    handle = await instance(module, preload);
  } catch (e) {
    scope.postMessage({ id, failed: String(e instanceof Error ? e.message : e), barred: barred(e) }, []);
    return;
  }
  let why = dead.get(module);
  if (why === undefined) {
    try {
      const began = performance.now(), bytes = handle(request);
      scope.postMessage({ id, answer: bytes, took: performance.now() - began }, [bytes.buffer]);
      return;
    } catch (e) {
      why = String(e);
      dead.set(module, why);
    }
  }
  scope.postMessage({ id, dead: why }, []);
}

// Requests are answered in the order in which they came, also those that waited for a module.
let last = Promise.resolve();
scope.addEventListener("message", (e) => {
  last = last.then(() => answer(e.data));
});
