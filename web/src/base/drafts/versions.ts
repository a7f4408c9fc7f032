// How versions of a text are stored, and which ones go when there are too many.
//
//   ql-draft:SUBJECT#ID     a draft's current version
//   ql-earlier:SUBJECT#ID   its earlier versions, newest first

import { keysWith } from "./browser";

export interface Version {
  readonly text: string;
  /** When it was saved, in ms since 1970, or 0 if that is unknown. */
  readonly at: number;
}

/** How many earlier versions a draft keeps. */
export const versionsMax = 50;
/** How many characters the earlier versions of all drafts may take. Safari stores about 2.5 million for a site. */
export const charactersMax = 1_500_000;

export const currentPrefix = "ql-draft:", earlierPrefix = "ql-earlier:";

export const newDraftId = (): string => crypto.getRandomValues(new Uint32Array(2)).join("-");

const isVersion = (v: unknown): v is Version => typeof (v as Version | null)?.text === "string" && typeof (v as Version).at === "number";

function parse(text: string | null): unknown {
  try {
    return JSON.parse(text ?? "");
  } catch {
    return undefined;
  }
}

export const readCurrent = (storage: Storage, name: string): Version | undefined => [parse(storage.getItem(currentPrefix + name))].find(isVersion);

export const readEarlier = (storage: Storage, name: string): Version[] => [parse(storage.getItem(earlierPrefix + name))].flat().filter(isVersion);

/** How many characters of before are in the part that differs from after. It is 0 if after only adds to it, in one place. */
export function removed(before: string, after: string): number {
  const shared = Math.min(before.length, after.length);
  let head = 0, tail = 0;
  while (head < shared && before[head] === after[head]) head++;
  while (head + tail < shared && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return before.length - head - tail;
}

/** Drops the version that adds least to one of its neighbors. The newest always stays. */
function thinned(versions: readonly Version[]): Version[] {
  const losses = versions.map(({ text }, i) => (i === 0 ? Infinity : Math.min(...[versions[i - 1], versions[i + 1]].map((v) => removed(text, v?.text ?? "")))));
  return versions.toSpliced(losses.lastIndexOf(Math.min(...losses)), 1);
}

/** Each text once, in the given order, within the limit of one draft. */
export function distinct(versions: readonly Version[]): Version[] {
  let list = versions.filter(({ text }, i) => text.trim() !== "" && versions.findIndex((v) => v.text === text) === i);
  while (list.length > versionsMax) list = thinned(list);
  return list;
}

/** Thins the largest histories until all of them are within charactersMax. They include name's, which is given as it will be stored. */
function withinBudget(storage: Storage, name: string, versions: Version[]): Version[] {
  const sizes = new Map(keysWith(storage, earlierPrefix).map((key) => [key.slice(earlierPrefix.length), storage.getItem(key)?.length ?? 0]));
  sizes.set(name, JSON.stringify(versions).length);
  for (let total = [...sizes.values()].reduce((sum, size) => sum + size); total > charactersMax && sizes.size > 0;) {
    const [largest, size] = [...sizes].reduce((a, b) => (b[1] > a[1] ? b : a)), before = largest === name ? versions : readEarlier(storage, largest);
    if (before.length < 2) {
      sizes.delete(largest);
      continue;
    }
    const after = thinned(before), text = JSON.stringify(after);
    if (largest === name) versions = after;
    else storage.setItem(earlierPrefix + largest, text);
    sizes.set(largest, text.length);
    total -= size - text.length;
  }
  return versions;
}

/** Adds versions, newest first, to a draft's earlier ones. Throws if the storage is full. */
export function keep(storage: Storage, name: string, versions: readonly Version[]): void {
  if (versions.length > 0) storage.setItem(earlierPrefix + name, JSON.stringify(withinBudget(storage, name, distinct([...versions, ...readEarlier(storage, name)]))));
}

/** Sets or clears a draft's current version, once the versions that it displaces are stored. Throws if the storage is full. */
export function write(storage: Storage, name: string, current: Version | undefined, displaced: readonly Version[]): void {
  keep(storage, name, displaced);
  if (current) storage.setItem(currentPrefix + name, JSON.stringify({ text: current.text, at: current.at }));
  else storage.removeItem(currentPrefix + name);
}
