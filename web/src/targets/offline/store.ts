// The worker's storage: one cache per site, named after its URL, so that sites on one origin don't share any. No function here rejects.
// If storage is full or denied, nothing is stored and the site works from the network.

import { root } from "./scope";

/** Files by hash, manifests by export ID, saved pages by path, and the exports of open tabs by client ID. */
export type Table = "file" | "manifest" | "page" | "tab";

const cacheName = `quorumlab:${root}`;
const urlOf = (table: Table, key: string): string => `${root}${table}/${encodeURIComponent(key)}`;

async function attempt<T>(action: (cache: Cache) => Promise<T>): Promise<T | undefined> {
  try {
    return await action(await caches.open(cacheName));
  } catch {
    return undefined;
  }
}

export const get = (table: Table, key: string): Promise<Response | undefined> => attempt((cache) => cache.match(urlOf(table, key)));

export const has = async (table: Table, key: string): Promise<boolean> => Boolean((await attempt((cache) => cache.keys(urlOf(table, key))))?.length);

/** Returns whether the value was stored. */
export const put = async (table: Table, key: string, value: Response): Promise<boolean> =>
  (await attempt((cache) => cache.put(urlOf(table, key), value).then(() => true))) ?? false;

export const remove = (table: Table, key: string): Promise<unknown> => attempt((cache) => cache.delete(urlOf(table, key)));

export async function keys(table: Table): Promise<string[]> {
  const prefix = urlOf(table, ""), all = (await attempt((cache) => cache.keys())) ?? [];
  return all.filter(({ url }) => url.startsWith(prefix)).map(({ url }) => decodeURIComponent(url.slice(prefix.length)));
}

export const read = async <T>(table: Table, key: string): Promise<T | undefined> => (await (await get(table, key))?.json().catch(() => undefined)) as T | undefined;

export const write = (table: Table, key: string, value: unknown): Promise<boolean> => put(table, key, new Response(JSON.stringify(value)));

/** All JSON values of a table, by key. */
export async function entries<T>(table: Table): Promise<Map<string, T>> {
  const all = new Map<string, T>();
  for (const key of await keys(table)) {
    const value = await read<T>(table, key);
    if (value) all.set(key, value);
  }
  return all;
}
