// Compiles a WebAssembly module from its download.

import type { Download } from "./download";

/** Firefox waits for all the bytes: there, leaving a page during a streaming compilation can block the next page's indefinitely. */
export async function compileModule({ body }: Download): Promise<WebAssembly.Module> {
  const response = new Response(body, { headers: { "Content-Type": "application/wasm" } });
  return navigator.userAgent.includes("Firefox/") ? WebAssembly.compile(await response.arrayBuffer()) : WebAssembly.compileStreaming(response);
}
