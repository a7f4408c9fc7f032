// Downloads the parts of a saved HTML file that don't depend on the run.

import type { ModuleName } from "../../base/bridge/ask";
import { Words } from "../../base/words/one-file";
import * as Say from "../../base/words/one-file";

/** The page with the player, as server/cmd/assets/standalone.go builds it. */
export async function template(): Promise<string> {
  const text = await (await download(__STANDALONE_URL__)).text();
  // Some hosts respond to a missing file with a page of their own and status 200.
  if (!text.includes("{{engine}}")) throw new Error(Words.siteUpdated);
  return text;
}

/** A WebAssembly module, gzipped and in base64. */
export async function engine(module: ModuleName): Promise<string> {
  // As in worker.ts, a site's own module is not in the table.
  const file = (JSON.parse(__WASM_FILES__) as Record<string, string>)[module] ?? `${module}.wasm`;
  const wasm = await download(new URL(file, new URL(__WORKER_URL__, location.href)).href);
  // A module starts with 0. An exported site stores it gzipped, which starts with 0x1f.
  const [first] = new Uint8Array(await wasm.slice(0, 1).arrayBuffer());
  if (first !== 0 && first !== 0x1f) throw new Error(Words.siteUpdated);
  const bytes = new Uint8Array(await new Response(first ? wasm : wasm.stream().pipeThrough(new CompressionStream("gzip"))).arrayBuffer());
  let binary = "";
  for (let i = 0; i < bytes.length; i += 0x8000) binary += String.fromCharCode(...bytes.subarray(i, i + 0x8000));
  return btoa(binary);
}

/** The URL of the player for a run. scenario: the built-in scenario that it started from, or "". */
export function playerUrl(scenario: string): string {
  // A sandbox's page has a shorter path than its scenario's name.
  const page = location.pathname.includes("/play/") ? location.pathname : `/play/${scenario}`;
  return new URL(scenario ? page : __PLAY_URL__, location.href).href;
}

async function download(url: string): Promise<Blob> {
  const offline = (): never => {
    throw new Error(Words.offline);
  };
  const response = await fetch(url).catch(offline);
  if (!response.ok) throw new Error(response.status === 404 ? Words.siteUpdated : Say.notDownloaded(response.status));
  return response.blob().catch(offline);
}
