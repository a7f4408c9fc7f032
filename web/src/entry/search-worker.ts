// The worker that searches an exported site. It runs server/internal/content/sitesearch/module on the entries that the export wrote.

import "wasm_exec";
import type { SearchResponse } from "../targets/static/search";

interface SearchScope {
  readonly Go: new () => { env: Record<string, string>; readonly importObject: WebAssembly.Imports; run(instance: WebAssembly.Instance): Promise<void> };
  /** Returns the search, or an error message. */
  openSearch(entries: string): ((query: string) => string) | string;
  postMessage(response: SearchResponse): void;
  addEventListener(type: "message", listener: (e: MessageEvent<string>) => void): void;
}

const scope = globalThis as unknown as SearchScope;

async function get(url: string): Promise<Response> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return response;
}

/** An export stores modules gzipped, and a host may or may not have inflated this one. */
async function inflated(response: Response): Promise<ArrayBuffer> {
  const bytes = await response.arrayBuffer();
  if (new Uint8Array(bytes)[0] !== 0x1f) return bytes;
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
}

async function open(): Promise<(query: string) => string> {
  const [module, entries] = await Promise.all([get(__SEARCH_URL__).then(inflated), get("/find/entries.json").then((r) => r.text())]);
  const go = new scope.Go();
  go.env = { GOGC: "400" };
  void go.run((await WebAssembly.instantiate(module, go.importObject)).instance);
  const search = scope.openSearch(entries);
  if (typeof search === "string") throw new Error(search);
  return search;
}

const opened = open();
scope.addEventListener("message", ({ data }) => {
  opened.then((search) => scope.postMessage({ html: search(data) })).catch((e: unknown) => scope.postMessage({ failed: e instanceof Error ? e.message : String(e) }));
});
