// Saves visited pages with all that they may load, moves them to a new export, and deletes what is no longer used. A page stays with its
// old export until all of its files in the new one are stored.

import { forgetManifest, hashOf, keepManifest, needsOf, storedManifests, type Manifest } from "./manifest";
import { urlOf } from "./scope";
import * as store from "./store";
import { exportsInUse } from "./tabs";
import { digest, transfer } from "./transfer";

export interface SavedPage {
  readonly export: string;
  readonly title: string;
  /** Whether all of its files are stored. */
  readonly complete: boolean;
}

type Result = "stored" | "unavailable" | "full";

/** Downloads in parallel. This leaves connections for the page's own requests. */
const parallel = 4;

export const savedPage = (page: string): Promise<SavedPage | undefined> => store.read("page", page);
export const savedPages = (): Promise<Map<string, SavedPage>> => store.entries("page");

/** Downloads the files that are not stored yet, up to the first failure. "full" means that storage refused one. */
export async function storeFiles(manifest: Manifest, paths: readonly string[]): Promise<Result> {
  const stored = new Set(await store.keys("file")), queue = [...paths];
  let result: Result = "stored";
  const work = async (): Promise<void> => {
    for (let path = queue.shift(); result === "stored" && path !== undefined; path = queue.shift()) {
      const hash = hashOf(manifest, path);
      if (!hash || stored.has(hash) || (await store.has("file", hash))) continue;
      if (!(await transfer(path, hash, ({ body }) => body).catch(() => undefined))) result = "unavailable";
      else if (!(await store.has("file", hash))) result = "full";
    }
  };
  await Promise.all(Array.from({ length: parallel }, work));
  return result;
}

/** Saves a page, and returns whether it is complete. */
export async function save(manifest: Manifest, page: string, title: string): Promise<boolean> {
  if (!Object.hasOwn(manifest.pages, page) || !(await keepManifest(manifest)) || (await storeFiles(manifest, [page])) !== "stored") return false;
  const record = (complete: boolean): Promise<boolean> => store.write("page", page, { export: manifest.id, title, complete } satisfies SavedPage);
  if (!(await savedPage(page))?.complete) await record(false);
  return (await storeFiles(manifest, needsOf(manifest, page))) === "stored" && record(true);
}

/** Moves all saved pages to the export of a visited page, if the host still has that version of it, and resumes interrupted saves. */
export async function updateAll(manifest: Manifest, visited: string): Promise<void> {
  const behind = [...(await savedPages())].filter(([, saved]) => saved.export !== manifest.id || !saved.complete);
  if (!behind.length || !(await isOnHost(manifest, visited))) return;
  for (const [page, { title }] of behind) {
    if (hashOf(manifest, page)) await save(manifest, page, title);
    else if ([403, 404, 410].includes(await statusOf(page))) await store.remove("page", page);
  }
}

/** The page as the host serves it now, unless that fails. */
const fromHost = (page: string): Promise<Blob | undefined> =>
  fetch(urlOf(page), { cache: "no-cache" }).then((response) => (response.ok ? response.blob() : undefined)).catch(() => undefined);

async function isOnHost(manifest: Manifest, page: string): Promise<boolean> {
  const body = await fromHost(page);
  return body !== undefined && (await digest(body)) === hashOf(manifest, page);
}

/** Whether the host serves a page that names this export, but is not the exported file. A page of a newer export names that one. */
export async function isEditedByHost(manifest: Manifest, page: string): Promise<boolean> {
  const body = Object.hasOwn(manifest.pages, page) ? await fromHost(page) : undefined;
  return body !== undefined && (await body.text()).includes(manifest.id) && (await digest(body)) !== hashOf(manifest, page);
}

/** The host's status code for a file, or 0 if it can't be reached. */
const statusOf = (path: string): Promise<number> => fetch(urlOf(path), { method: "HEAD", cache: "no-store" }).then(({ status }) => status, () => 0);

/** Deletes the exports that no saved page or open tab belongs to, and the files that only they have. */
export async function deleteUnused(): Promise<void> {
  // The files are listed first, so that one which arrives meanwhile is not taken for unused.
  const unused = new Set(await store.keys("file")), manifests = await storedManifests();
  const used = new Set([...(await exportsInUse()), ...[...(await savedPages()).values()].map((saved) => saved.export)]);
  for (const { id, files } of manifests) {
    if (used.has(id)) for (const hash of Object.values(files)) unused.delete(hash);
    else await forgetManifest(id);
  }
  await Promise.all([...unused].map((hash) => store.remove("file", hash)));
}
