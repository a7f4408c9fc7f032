// Moves what earlier releases stored into the draft store. An old entry goes only once its text is stored again.
//
//   ql-lab-draft:ID         a lab's code. The editor without a task has the ID "new", followed by an example's name or a link's fragment
//   ql-design/ID            a saved design, as {text, at}
//   ql-lesson-design/NAME   an exercise's notes, whose member "design" is the draft
//   ql-student:ID           an assignment's record, whose member "earlier" has the versions that another device's replaced

import { keysWith } from "./browser";
import { exampleOrigin, linkOrigin } from "./origin";
import { keep, newDraftId, readCurrent, write, type Version } from "./versions";

interface OldRecord extends Partial<Version> {
  readonly design?: unknown;
  readonly earlier?: Version[];
  readonly about?: { readonly work: string };
}

/** A tab that still runs an earlier release may have written the old entry, so the text that it replaces is kept. */
const adopt = (storage: Storage, name: string, text: string, at = 0): void => write(storage, name, { text, at }, [readCurrent(storage, name) ?? []].flat());

/** Each gets the rest of the key and the entry, and returns what stays of the entry, if anything. */
const moves: Record<string, (storage: Storage, id: string, entry: string) => string | undefined> = {
  "ql-lab-draft:"(storage, id, code) {
    const [free, example, link] = /^new(?:\/([^#]+))?(#.*)?$/.exec(id) ?? [], origin = link ? linkOrigin(link) : example && exampleOrigin(example);
    adopt(storage, free ? `program#${origin ? origin + newDraftId() : ""}` : `lab/${id}#`, code);
    return undefined;
  },
  "ql-design/"(storage, id, entry) {
    const { text, at } = JSON.parse(entry) as OldRecord;
    if (typeof text !== "string") return entry;
    adopt(storage, `design#${id}`, text, at);
    return undefined;
  },
  "ql-lesson-design/"(storage, name, entry) {
    const { design, ...others } = JSON.parse(entry) as OldRecord;
    if (typeof design !== "string") return entry;
    adopt(storage, `design/${name}#`, design);
    return JSON.stringify(others);
  },
  "ql-student:"(storage, _, entry) {
    const { earlier, ...others } = JSON.parse(entry) as OldRecord;
    if (!earlier || !others.about) return entry;
    keep(storage, `${others.about.work}#`, earlier);
    return JSON.stringify(others);
  },
};

export function upgrade(storage: Storage): void {
  for (const [prefix, move] of Object.entries(moves)) {
    for (const key of keysWith(storage, prefix)) {
      try {
        const entry = storage.getItem(key) ?? "", rest = move(storage, key.slice(prefix.length), entry);
        if (rest === undefined) storage.removeItem(key);
        else if (rest !== entry) storage.setItem(key, rest);
      } catch {
        // The entry is damaged, or there is no room for its copy. It stays for the next visit.
      }
    }
  }
}
