// Site search without a server: a worker runs the server's own search, compiled to WebAssembly. Nothing loads until the first query.

/** Answers a query with the HTML of its results. */
export type Search = (query: string) => Promise<string>;

declare global {
  interface Window {
    /** Set only on exported pages. */
    quorumlabSearch?: Search;
  }
}

/** The worker's response to a query. Responses arrive in the order of the queries. */
export type SearchResponse = { readonly html: string } | { readonly failed: string };

/** Returns a search that starts its worker on demand, and again after a failure. */
export function localSearch(): Search {
  const waiting: { resolve(html: string): void; reject(error: Error): void }[] = [];
  let worker: Worker | undefined;

  const fail = (cause: string): void => {
    worker?.terminate();
    worker = undefined;
    for (const query of waiting.splice(0)) query.reject(new Error(cause));
  };
  const start = (): Worker => {
    const started = new Worker(__SEARCH_WORKER_URL__);
    started.addEventListener("error", () => fail(__SEARCH_WORKER_URL__));
    started.addEventListener("message", ({ data }: MessageEvent<SearchResponse>) => ("html" in data ? waiting.shift()?.resolve(data.html) : fail(data.failed)));
    return started;
  };
  return (query) => new Promise((resolve, reject) => {
    (worker ??= start()).postMessage(query);
    waiting.push({ resolve, reject });
  });
}
