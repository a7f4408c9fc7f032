// Downloads a file, verifies it against its hash and stores it. Concurrent requests for a file share one download.

import { urlOf } from "./scope";
import * as store from "./store";

/** The host responded, but without the file, or with other content under its name. */
export class Missing extends Error {}

/** A download is abandoned after this long without data, so that the next request starts a new one. */
const idleMs = 30_000;

/** Returns a successful response. Otherwise it throws: Missing, unless the failure is transient. */
export function check(response: Response): Response {
  const { ok, status } = response;
  if (ok) return response;
  throw status >= 500 || status === 408 || status === 429 ? new Error(String(status)) : new Missing();
}

/** A file's hash, as in server/internal/program/staticsite/folder.go. It treats CRLF as LF, because Git may convert line endings. */
export async function digest(body: Blob): Promise<string> {
  const bytes = new Uint8Array(await body.arrayBuffer());
  let length = 0;
  for (let i = 0; i < bytes.length; i++) if (bytes[i] !== 13 || bytes[i + 1] !== 10) bytes[length++] = bytes[i] ?? 0;
  const sum = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes.subarray(0, length)), 0, 12);
  return Array.from(sum, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** A response's headers, without those that describe its transport. */
export function contentHeaders(response: Response): Headers {
  const headers = new Headers(response.headers);
  if (headers.has("content-encoding")) headers.delete("content-length");
  for (const name of ["content-encoding", "vary"]) headers.delete(name);
  headers.set("cache-control", "no-cache"); // or the browser's memory cache could give it to a page of the next export
  return headers;
}

const inFlight = new Map<string, Transfer>();
/** The hashes of files that have failed verification. They are not streamed again. */
const suspect = new Set<string>();

class Transfer {
  /** The verified content. It resolves after the attempt to store it. */
  readonly body: Promise<Blob>;
  #headers = new Headers();
  #chunks: Uint8Array<ArrayBuffer>[] = [];
  /** Callers that wait for the next chunk. */
  readonly #waiting: (() => void)[] = [];

  constructor(path: string, private readonly hash: string) {
    this.body = this.#run(urlOf(path)).finally(() => inFlight.delete(hash));
  }

  async response(): Promise<Response> {
    const body = await this.body;
    return new Response(body, { headers: this.#headers });
  }

  /** Responds while the file is still arriving, so that the page can show progress. The last chunk is held back until the file is verified. */
  async stream(): Promise<Response> {
    if (!this.#chunks.length) await Promise.race([this.#nextChunk(), this.body]);
    if (suspect.has(this.hash)) return this.response();
    const chunks = this.#chunks, verified = this.body.then(() => true);
    verified.catch(() => undefined); // reported by pull, unless the page has stopped reading
    let sent = 0;
    return new Response(new ReadableStream<Uint8Array>({
      pull: async (to) => {
        let done = false;
        while (!done && sent >= chunks.length - 1) done = (await Promise.race([verified, this.#nextChunk()])) === true;
        if (chunks !== this.#chunks) throw new Missing(); // what was sent came from an attempt that failed
        for (const chunk of chunks.slice(sent, done ? undefined : -1)) {
          to.enqueue(chunk);
          sent++;
        }
        if (done) to.close();
      },
    }), { headers: this.#headers });
  }

  #nextChunk(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  async #run(url: string): Promise<Blob> {
    // The browser's HTTP cache has what the page loaded before the worker controlled it, but it may also be stale, as may a CDN.
    const body = await this.#download(url, "default").catch((e: unknown) => {
      if (!(e instanceof Missing)) throw e;
      this.#chunks = [];
      return this.#download(`${url}?${this.hash}`, "no-store");
    });
    await store.put("file", this.hash, new Response(body, { headers: this.#headers }));
    return body;
  }

  async #download(url: string, cache: RequestCache): Promise<Blob> {
    const controller = new AbortController(), watch = (): ReturnType<typeof setTimeout> => setTimeout(() => controller.abort(), idleMs);
    let watchdog = watch();
    try {
      const response = check(await fetch(url, { cache, signal: controller.signal })), reader = response.body?.getReader();
      this.#headers = contentHeaders(response);
      for (let read = await reader?.read(); read?.value; read = await reader?.read()) {
        clearTimeout(watchdog);
        watchdog = watch();
        this.#chunks.push(read.value);
        for (const wake of this.#waiting.splice(0)) wake();
      }
    } finally {
      clearTimeout(watchdog);
    }
    const body = new Blob(this.#chunks);
    if ((await digest(body)) === this.hash) return body;
    suspect.add(this.hash);
    throw new Missing();
  }
}

/** Reads from a file's download. If one that began before this call ends in Missing, it tries a later one: the host may have the file by now. */
export async function transfer<T>(path: string, hash: string, read: (download: Transfer) => Promise<T>): Promise<T> {
  const earlier = inFlight.get(hash);
  try {
    if (earlier) return await read(earlier);
  } catch (error) {
    if (!(error instanceof Missing)) throw error;
  }
  const download = inFlight.get(hash) ?? new Transfer(path, hash);
  inFlight.set(hash, download);
  return read(download);
}
