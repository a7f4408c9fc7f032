// Responds to navigations. The host's page comes first, so that a reload gets the new export. The saved page is used when the host can't
// be reached, or has only a part of the new export.

import { hashOf, manifestOf, storedManifest, storedManifests } from "./manifest";
import { savedPage, savedPages, storeFiles } from "./saved-pages";
import { mainPage, pageFile, root, type FetchEvent } from "./scope";
import * as store from "./store";
import { pin } from "./tabs";
import { contentHeaders, digest } from "./transfer";
import { unavailablePage } from "./unavailable-page";

/** How long a saved page waits for the host to respond. */
const patienceMs = 5000;

/** A page and the export that it belongs to. */
interface Page {
  readonly response: Response;
  readonly export: string;
}

export async function respondWithPage(e: FetchEvent, path: string): Promise<Response> {
  const file = pageFile(path), saved = await storedPage(file);
  const enter = async (page: Page): Promise<Response> => {
    await pin(e.resultingClientId, { export: page.export, page: e.resultingClientId ?? "", loadingSince: Date.now() });
    return page.response;
  };
  const controller = new AbortController(), timer = saved && setTimeout(() => controller.abort(), patienceMs);
  try {
    const response = await fetch(e.request.url, { cache: "no-cache", redirect: "manual", signal: controller.signal }).finally(() => clearTimeout(timer));
    if (saved && response.status >= 500) return await enter(saved);
    if (!response.headers.get("content-type")?.startsWith("text/html")) return response;
    const body = await response.clone().blob(), id = exportOf(await body.text());
    if (!id) return response;
    const page = { response, export: id };
    if (!response.ok) return await enter(page);
    // Pinned before the downloads below, which would otherwise count as unused.
    await enter(page);
    return (await isIntact(page, file, body, saved)) || !saved ? response : await enter(saved);
  } catch {
    return saved ? enter(saved) : ((await storedFile(path)) ?? unavailablePage(await savedPages()));
  }
}

/** The export that a page names, unless it belongs to another site below this one's path. */
function exportOf(html: string): string | undefined {
  const [, id, base] = /\sdata-export="(\w+)"\sdata-root="([^"]*)"/.exec(html) ?? [];
  return base === new URL(root).pathname ? id : undefined;
}

/** Verifies and stores a page from the host. Before it replaces a saved page of another export, its scripts and styles must be there too. */
async function isIntact({ response, export: id }: Page, file: string, body: Blob, saved: Page | undefined): Promise<boolean> {
  const manifest = await manifestOf(id).catch(() => undefined), hash = await digest(body);
  if (!manifest || hashOf(manifest, file) !== hash) return false;
  if (!(await store.has("file", hash))) await store.put("file", hash, new Response(body, { headers: contentHeaders(response) }));
  // Full storage must not keep the reader on the old export.
  return !saved || saved.export === id || (await storeFiles(manifest, manifest.common)) !== "unavailable";
}

async function storedPage(file: string): Promise<Page | undefined> {
  const saved = await savedPage(mainPage(file)), manifest = saved && (await storedManifest(saved.export)), hash = manifest && hashOf(manifest, file);
  const response = hash && (await store.get("file", hash));
  return manifest && response ? { response, export: manifest.id } : undefined;
}

/** A stored file that is opened by itself, such as a lesson's attachment. */
async function storedFile(path: string): Promise<Response | undefined> {
  for (const manifest of await storedManifests()) {
    const hash = !Object.hasOwn(manifest.pages, path) && hashOf(manifest, path), response = hash && (await store.get("file", hash));
    if (response) return response;
  }
  return undefined;
}
