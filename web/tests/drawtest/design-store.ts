// Uses the store of designs as two tabs would, and reads design files. Prints what happened as JSON.

import { readDesign } from "../../src/pages/design/page/file";
import { Store } from "../../src/pages/design/page/store";

const items = new Map([["ql-progress", "{}"], ["ql-design/damaged", "{"], ["ql-design/null", "null"]]);
let full = false, clock = 0;
Date.now = () => ++clock;
const storage: Storage = {
  get length() {
    return items.size;
  },
  key: (i) => [...items.keys()][i] ?? null,
  getItem: (key) => items.get(key) ?? null,
  setItem(key, value) {
    if (full) throw new Error("quota");
    items.set(key, value);
  },
  removeItem: (key) => void items.delete(key),
  clear: () => items.clear(),
};
const one = new Store(() => storage), two = new Store(() => storage), got: Record<string, string> = {};
const note = (step: string): void => void (got[step] = `${one.list().map((d) => d.text).join(" ")}; last ${two.last()?.text}`);

note("empty");
const first = one.save("a2", one.save("a1"));
note("changed");
const other = one.save("b1");
one.setLast(first?.id ?? "");
note("reopened");
const ours = one.save("a3", first), theirs = two.save("a4", two.save("a3b", first));
note("two tabs");
two.remove(theirs?.id ?? "");
note("deleted");
two.remove(other?.id ?? "");
one.save("b2", other);
note("changed after a delete");
full = true;
got["refused"] = String(one.save("a5", ours)?.text);
note("full");
const blocked = new Store(() => {
  throw new Error("blocked");
});
got["blocked"] = `${blocked.save("c")?.text} ${blocked.list().length} ${blocked.last()?.text}`;

const utf16 = (text: string, little: boolean): Uint8Array<ArrayBuffer> =>
  new Uint8Array(text.split("").map((c) => c.charCodeAt(0)).flatMap((n) => (little ? [n & 255, n >> 8] : [n >> 8, n & 255])));
const files = {
  bom: "\ufeff# é\r\nb\r\n", le: utf16("\ufeff# é\r\nb\r\n", true), be: utf16("\ufeff# é\nb\n", false), bare: utf16("# é\nb\n", true),
  large: "#".repeat(256_001), png: new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0, 0]), blank: " \n",
};
for (const [name, content] of Object.entries(files)) got[name] = await readDesign(new File([content], name)).catch((e: unknown) => (e as Error).message);
console.log(JSON.stringify(got));
