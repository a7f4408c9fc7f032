// Responds to a page's requests for files, only ever with those of its own export.

import { hashOf, manifestOf, storedManifests } from "./manifest";
import type { Gone } from "./messages";
import { openPages, pageFile, type FetchEvent } from "./scope";
import * as store from "./store";
import { pin, tabOf } from "./tabs";
import { Missing, transfer } from "./transfer";

/** Whether a file's name includes a hash of its content, so that it is the same in every export that has it. */
const isImmutable = (path: string): boolean => /^assets\/.+-[A-Z2-7]{8}\.\w+$/.test(path);

export async function respondWithFile(e: FetchEvent, path: string): Promise<Response> {
  const tab = await tabOf(e.clientId);
  if (!tab) return forUnknownClient(e, path);
  await pin(e.resultingClientId, { export: tab.export, page: tab.page });
  try {
    const manifest = await manifestOf(tab.export), file = hashOf(manifest, path) ? path : pageFile(path), hash = hashOf(manifest, file);
    if (hash) return await verified(e, file, hash);
    // The site's owner may have added files, but scripts and scenarios that are not listed belong to another export.
    return /^(assets|scenarios)\//.test(path) ? new Response(null, { status: 404 }) : await fetch(e.request);
  } catch (error) {
    if (!(error instanceof Missing)) return Response.error();
    // Even without the manifest, such a name can only have the right content.
    const direct = isImmutable(path) && !(await storedManifests()).some(({ id }) => id === tab.export) ? await fetch(e.request) : undefined;
    if (direct?.ok) return direct;
    for (const page of await openPages()) page.postMessage({ gone: tab.export } satisfies Gone);
    return new Response(null, { status: 410 });
  }
}

async function verified(e: FetchEvent, path: string, hash: string): Promise<Response> {
  const stored = await store.get("file", hash);
  if (stored) return stored;
  return transfer(path, hash, (download) => {
    e.waitUntil(download.body.catch(() => undefined));
    return isImmutable(path) && path.endsWith(".wasm") ? download.stream() : download.response();
  });
}

/** Serves a page that is not part of the site, or a worker that was started before the service worker took control. */
async function forUnknownClient(e: FetchEvent, path: string): Promise<Response> {
  const hashes = new Set(path.startsWith("assets/") ? (await storedManifests()).flatMap((manifest) => hashOf(manifest, path) ?? []) : []);
  const [hash] = hashes;
  if (!hash || hashes.size > 1) return fetch(e.request);
  if (isImmutable(path)) return verified(e, path, hash).catch(() => fetch(e.request));
  return fetch(e.request).catch(() => verified(e, path, hash));
}
