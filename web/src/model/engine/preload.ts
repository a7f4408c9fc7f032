// Passes the module that a page preloads to the engine worker. A preload belongs to its document: if the worker fetched the same URL, it
// would depend on the HTTP cache to share the download. So the page reads the response and relays it through a message port, since Safari
// can't transfer a stream.

/** The parts of a response that a download uses. */
export type Fetched = Pick<Response, "ok" | "status" | "headers" | "body">;

/** The response's head, then its chunks, then how it ended. */
type Relayed = { ok: boolean; status: number; headers: [string, string][] } | Uint8Array<ArrayBuffer> | "done" | "failed";

const preloads = new Map<string, MessagePort>();

/** Starts reading the page's preloaded module, if it has one. The chunks wait in the port until a worker takes it. */
export function claimPreload(): void {
  const link = document.querySelector<HTMLLinkElement>("link[rel=preload][data-module]");
  if (!link) return;
  const { port1, port2 } = new MessageChannel();
  preloads.set(link.dataset["module"] ?? "", port2);
  void relay(link.href, port1);
}

/** Returns the port of a preloaded module, the first time that it is asked for. */
export function takePreload(module: string): MessagePort | undefined {
  const port = preloads.get(module);
  preloads.delete(module);
  return port;
}

async function relay(url: string, port: MessagePort): Promise<void> {
  const controller = new AbortController(), send = (message: Relayed): void => port.postMessage(message);
  port.onmessage = () => controller.abort();
  try {
    // These options match a link without crossorigin, the only kind of preload that WebKit reuses for a request to the same origin.
    const response = await fetch(url, { mode: "no-cors", credentials: "include", signal: controller.signal });
    // A redirect to another origin hides the response from a request of this kind, but not from the worker's.
    if (response.type === "opaque") return send("failed");
    const { ok, status, headers, body } = response;
    send({ ok, status, headers: [...headers] });
    const reader = body?.getReader();
    for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) transfer(chunk.value, port);
    send("done");
  } catch {
    send("failed"); // the worker then resumes the download itself
  }
}

/** Sends a chunk without copying it. A view of a larger buffer is copied, since a transfer would empty the buffer's other views. */
function transfer(chunk: Uint8Array<ArrayBuffer>, port: MessagePort): void {
  const ownsBuffer = chunk.byteLength === chunk.buffer.byteLength;
  port.postMessage(chunk satisfies Relayed, ownsBuffer ? [chunk.buffer] : []);
}

/** In the worker: the relayed response. It fails and aborts as fetch does. */
export function receivePreload(port: MessagePort, signal: AbortSignal): Promise<Fetched> {
  return new Promise((resolve, reject) => {
    const body = new ReadableStream<Uint8Array<ArrayBuffer>>({
      start(to) {
        const fail = (): void => {
          const why: unknown = signal.reason ?? new TypeError();
          port.onmessage = null;
          reject(why);
          to.error(why);
        };
        signal.addEventListener("abort", () => {
          port.postMessage("abort");
          fail();
        });
        port.onmessage = ({ data }: MessageEvent<Relayed>) => {
          if (data === "failed") fail();
          else if (data === "done") to.close();
          else if (data instanceof Uint8Array) to.enqueue(data);
          else resolve({ ...data, headers: new Headers(data.headers), body });
        };
      },
    });
  });
}
