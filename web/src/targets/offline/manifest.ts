// An export's manifest, which server/internal/program/staticsite/offline.go writes.

import { urlOf } from "./scope";
import * as store from "./store";
import { check, Missing } from "./transfer";

export interface Manifest {
  readonly id: string;
  /** The hash of every file, by path. */
  readonly files: Readonly<Record<string, string>>;
  /** The scripts, styles and fonts, which all pages share. */
  readonly common: readonly string[];
  /** What else each page may load. A path that ends in a slash stands for all files in that folder. */
  readonly pages: Readonly<Record<string, readonly string[]>>;
}

const loaded = new Map<string, Manifest>();

export const hashOf = ({ files }: Manifest, path: string): string | undefined => (Object.hasOwn(files, path) ? files[path] : undefined);

/** Every file that a page needs offline, including its own. */
export function needsOf({ files, common, pages }: Manifest, page: string): string[] {
  const own = (pages[page] ?? []).flatMap((need) => (need.endsWith("/") ? Object.keys(files).filter((path) => path.startsWith(need)) : [need]));
  return [page, ...common, ...own];
}

export async function storedManifest(id: string): Promise<Manifest | undefined> {
  const manifest = loaded.get(id) ?? (await store.read<Manifest>("manifest", id));
  if (manifest) loaded.set(id, manifest);
  return manifest;
}

/** Returns an export's manifest, from the host if necessary. Rejects with Missing if the host doesn't have it, or has only a part. */
export async function manifestOf(id: string): Promise<Manifest> {
  const stored = await storedManifest(id);
  if (stored) return stored;
  const text = await check(await fetch(urlOf(`offline/${id}.json`), { cache: "no-cache" })).text();
  let manifest: Manifest;
  try {
    manifest = JSON.parse(text) as Manifest;
  } catch {
    throw new Missing();
  }
  if (manifest.id !== id) throw new Missing();
  loaded.set(id, manifest);
  await keepManifest(manifest);
  return manifest;
}

/** Stores a manifest, and returns whether that succeeded. */
export const keepManifest = async (manifest: Manifest): Promise<boolean> => (await store.has("manifest", manifest.id)) || store.write("manifest", manifest.id, manifest);

export async function forgetManifest(id: string): Promise<void> {
  loaded.delete(id);
  await store.remove("manifest", id);
}

export async function storedManifests(): Promise<Manifest[]> {
  return (await Promise.all((await store.keys("manifest")).map(storedManifest))).filter((m) => m !== undefined);
}
