// Stores grades in this browser. It uses IndexedDB, so it takes no space from the drafts and keys in localStorage. Without IndexedDB,
// or when the disk is nearly full, nothing is stored.

import type { Grade } from "./model";

/** version stands for everything besides the text that a grade depends on. The last two members let trim work without reading values. */
type Key = [assignment: string, sha256: string, version: string, expires: number, size: number];

/** In characters of JSON: the limit of the whole cache, which fits about 2,000 grades with replays. */
const sizeMax = 32 << 20;
/** The bytes of the site's quota that must stay free. In some browsers, localStorage counts against it. */
const reserve = 32 << 20;
/** Safari sometimes never finishes opening a database. */
const openMs = 3000;
const storeName = "grades";

const open = (): Promise<IDBDatabase> => new Promise((resolve, reject) => {
  const request = indexedDB.open("ql-grades"), timer = setTimeout(reject, openMs);
  request.onupgradeneeded = () => request.result.createObjectStore(storeName);
  request.onsuccess = request.onerror = () => {
    clearTimeout(timer);
    if (request.error) reject(request.error);
    else resolve(request.result);
  };
});

/** Runs one transaction, which also sees every key. It never rejects. */
async function transact(work: (store: IDBObjectStore, keys: Key[]) => void): Promise<void> {
  let db: IDBDatabase | undefined;
  try {
    const transaction = (db = await open()).transaction(storeName, "readwrite"), store = transaction.objectStore(storeName), keys = store.getAllKeys();
    keys.onsuccess = () => work(store, keys.result as Key[]);
    await new Promise((done) => (transaction.oncomplete = transaction.onabort = done));
  } catch {
    // The grades are computed again next time.
  } finally {
    db?.close();
  }
}

/** Deletes expired grades, and then those that expire first until there is room for size more. */
function trim(store: IDBObjectStore, keys: Key[], size: number): void {
  for (const key of keys.sort((a, b) => b[3] - a[3])) if ((size += key[4]) > sizeMax || key[3] < Date.now()) store.delete(key);
}

/** An assignment's grades by their text's hash. */
export interface StoredGrades {
  readonly current: Map<string, Grade>;
  /** Those of other versions. Each stays until its text is graded again, so that a change can be reported. */
  readonly outdated: Map<string, Grade>;
}

export async function storedGrades(assignment: string, version: string): Promise<StoredGrades> {
  const current = new Map<string, Grade>(), outdated = new Map<string, Grade>();
  await transact((store, keys) => {
    trim(store, keys, 0);
    for (const key of keys.filter((k) => k[0] === assignment)) {
      const grades = key[2] === version ? current : outdated, request = store.get(key);
      request.onsuccess = () => request.result && grades.set(key[1], request.result as Grade);
    }
  });
  return { current, outdated };
}

/** Stores a grade until the time expires, unless wanted has become false in the meantime. */
export async function storeGrade(assignment: string, sha256: string, version: string, expires: number, grade: Grade, wanted: () => boolean): Promise<void> {
  const size = JSON.stringify(grade).length, { quota = Infinity, usage = 0 } = (await navigator.storage?.estimate?.().catch(() => undefined)) ?? {};
  if (size > sizeMax || quota - usage - 2 * size < reserve) return;
  await transact((store, keys) => {
    if (!wanted()) return;
    for (const key of keys) if (key[0] === assignment && key[1] === sha256) store.delete(key);
    trim(store, keys, size);
    store.put(grade, [assignment, sha256, version, expires, size] satisfies Key);
  });
}

/** Deletes an assignment's grades: all of them, or those whose text's hash matches. */
export const forgetGrades = (assignment: string, matches: (sha256: string) => boolean = () => true): Promise<void> =>
  transact((store, keys) => keys.filter((k) => k[0] === assignment && matches(k[1])).forEach((key) => store.delete(key)));
