// Records which export each open page, and each of its workers, belongs to. It is persisted, because browsers stop idle service workers.

import { openPages } from "./scope";
import * as store from "./store";

export interface Tab {
  readonly export: string;
  /** The page's client ID. A worker has the entry of its page. */
  readonly page: string;
  /** When the navigation began, until the page has announced itself. Before that, the browser may not list it as open. */
  readonly loadingSince?: number;
}

const loadingMs = 60_000;
const known = new Map<string, Tab>();

export async function tabOf(client: string): Promise<Tab | undefined> {
  return known.get(client) ?? (await store.read<Tab>("tab", client));
}

export async function pin(client: string | undefined, tab: Tab): Promise<void> {
  if (!client) return;
  known.set(client, tab);
  await store.write("tab", client, tab);
}

/** Forgets closed tabs, and returns the exports of the others. */
export async function exportsInUse(): Promise<string[]> {
  const tabs = new Map([...(await store.entries<Tab>("tab")), ...known]), open = new Set((await openPages()).map(({ id }) => id));
  for (const [client, { page, loadingSince = 0 }] of tabs) {
    if (open.has(page) || Date.now() < loadingSince + loadingMs) continue;
    tabs.delete(client);
    known.delete(client);
    await store.remove("tab", client);
  }
  return [...tabs.values()].map((tab) => tab.export);
}
