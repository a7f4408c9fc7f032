// Downloads and compiles each engine once for all devices, as a browser's caches do for its pages.

const downloads = new Map<string, Promise<{ body: ArrayBuffer; status: number }>>();
const modules = new Map<string, Promise<WebAssembly.Module>>();

/** Retries for as long as the server is down. */
async function download(url: URL): Promise<{ body: ArrayBuffer; status: number }> {
  for (;;) {
    try {
      const response = await fetch(url, { headers: { "Accept-Encoding": "gzip" } });
      return { body: await response.arrayBuffer(), status: response.status };
    } catch {
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}

export async function cachedFetch(url: URL): Promise<Response> {
  const file = downloads.get(url.href) ?? download(url);
  downloads.set(url.href, file);
  const { body, status } = await file;
  return new Response(body, { status });
}

async function compileStreaming(response: Response): Promise<WebAssembly.Module> {
  const bytes = await response.arrayBuffer();
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-1", bytes)).join();
  const module = modules.get(digest) ?? WebAssembly.compile(bytes);
  modules.set(digest, module);
  return module;
}

export const cachingWebAssembly: unknown = Object.create(WebAssembly, { compileStreaming: { value: compileStreaming } });
