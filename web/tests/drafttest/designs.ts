// Uses the canvas's drafts as tabs would, outside and inside an exercise.

import type { Asks } from "../../src/base/bridge/ask";
import { Design } from "../../src/pages/design/design";
import { OpenDesign, type Address } from "../../src/pages/design/open-design";
import { designWork } from "../../src/pages/exercise/work";
import { Profile } from "../internal/profile";
import { same } from "./same";

const blank = "blank", start = "# Title: Shop\nstart", reference = "# Title: Shop: the reference design\nanswer", moved = `${reference}\n# Layout: api=1,2`;
/** Drafts don't depend on what the engine says about a text. */
const engine = { ask: () => Promise.resolve({}) } as unknown as Asks;

class Tab {
  readonly design = new Design(engine);
  readonly open: OpenDesign;
  readonly #closed = new AbortController();
  inRoom = false;

  private constructor(private readonly profile: Profile, private readonly exercise: string | undefined) {
    this.open = new OpenDesign(this.design, blank, { exercise, inRoom: () => this.inRoom, browser: profile.tab(this.#closed.signal) });
  }

  static async visit(profile: Profile, exercise: string | undefined, address: Address = {}): Promise<Tab> {
    const tab = new Tab(profile, exercise), { open } = tab;
    if (!(await open.arrive(address))) {
      const last = open.saved.last();
      await (last ? open.openDraft(last) : open.openText(blank));
    }
    if (exercise) await open.begin(start, reference);
    return tab;
  }

  reload(address = this.open.address): Promise<Tab> {
    this.#closed.abort();
    return Tab.visit(this.profile, this.exercise, address);
  }

  async edit(text: string): Promise<void> {
    this.profile.now++;
    await this.design.replace(text);
  }

  async hear(): Promise<void> {
    this.profile.deliver();
    await this.open.settled();
  }

  get earlier(): string[] {
    return this.open.draft.earlier.map(({ text }) => text);
  }
}

const listed = ({ open }: Tab): string => `${open.saved.drafts.list().map((d) => d.current?.text).join(" ")}; last ${open.saved.last()?.current?.text}`;

async function earlierReleases(): Promise<void> {
  const profile = new Profile(), mine = "# Title: Shop\nmine";
  for (const [key, value] of Object.entries({
    "ql-design/1-1": '{"text":"older","at":5}', "ql-design/2-2": '{"text":"newer","at":9}', "ql-design-last": "1-1", "ql-design/damaged": "{", "ql-design/null": "null",
    "ql-lesson-design/shop": JSON.stringify({ design: mine }),
  })) profile.items.set(key, value);
  const tab = await Tab.visit(profile, undefined);
  same("the saved designs", [tab.open.text, listed(tab), tab.open.draft.current?.at], ["older", "newer older; last older", 5]);
  same("an entry of the history", (await tab.reload({ id: "2-2", text: "newer" })).open.draft.id, "2-2");
  for (const address of [{}, { text: mine }]) {
    const { open } = await Tab.visit(profile, "shop", address);
    same("an exercise's draft", [open.text, open.source, open.own], [mine, undefined, true]);
  }
}

async function savedDesigns(): Promise<void> {
  const profile = new Profile(), one = await Tab.visit(profile, undefined);
  same("before an edit", [listed(one), one.open.status], ["; last undefined", "unchanged"]);
  await one.edit("first");
  const first = one.open.draft, stale = one.open.address;
  await one.open.arrive({ text: "linked" });
  same("a link is not saved yet", listed(one), "first; last first");
  await one.edit("second");
  await one.open.openDraft(first);
  same("reopened", [listed(one), one.design.canUndo.peek()], ["second first; last first", false]);

  const two = await Tab.visit(profile, undefined);
  await one.edit("ours");
  await two.edit("theirs");
  await one.hear();
  same("two tabs at once", [one.open.text, one.earlier], ["theirs", ["ours", "first"]]);
  same("an old address", (await Tab.visit(profile, undefined, stale)).open.text, "theirs");
  two.open.draft.erase();
  await one.hear();
  same("deleted in another tab", [listed(one), one.open.text, one.open.status], ["second; last second", "theirs", "unchanged"]);
  await one.edit("again");
  same("changed after a delete", listed(one), "again second; last again");
  one.open.typed("again, and typing");
  same("a reload while typing", (await one.reload()).open.text, "again, and typing");
}

async function separateDrafts(): Promise<void> {
  for (const source of ["link", "file", "reference"] as const) {
    const profile = new Profile();
    let tab = await Tab.visit(profile, "shop");
    same("a first visit", [tab.open.text, tab.design.canUndo.peek(), profile.items.size], [start, false, 0]);
    await tab.edit("mine");
    await tab.open.openText(source === "reference" ? reference : "other", source);
    await tab.design.undo();
    same(`Undo after opening a ${source}`, tab.open.source, source);
    await tab.edit("other, moved");
    tab = await tab.reload();
    same(`an edited ${source}`, [tab.open.text, tab.open.source, tab.open.own, tab.open.ownText], ["other, moved", source, false, "mine"]);
    const work = designWork("shop", start, tab.open);
    same(`handing in beside a ${source}`, [work.text(), work.borrowed?.()], source === "reference" ? ["mine", false] : ["other, moved", true]);
    await tab.open.openOwn();
    await tab.design.undo();
    same(`back from a ${source}`, [tab.open.text, tab.open.own, tab.earlier], ["mine", true, []]);
    await work.load("from another device");
    same("the server's text", [(await tab.reload({})).open.text, tab.earlier], ["from another device", ["mine"]]);
  }
}

async function ownership(): Promise<void> {
  const profile = new Profile(), tab = await Tab.visit(profile, "shop");
  await tab.edit("graded");
  tab.open.draft.checkpoint();
  await tab.edit("graded, and more");
  same("a checkpoint", tab.earlier, ["graded"]);
  await tab.open.arrive({ text: moved });
  same("a link to the reference", [tab.open.source, tab.open.own], ["reference", false]);
  await tab.open.arrive({ text: "from home" });
  await tab.open.openOwn(tab.open.text);
  same("an adopted link", [tab.open.own, tab.earlier], [true, ["graded, and more", "graded"]]);
  await tab.edit(moved);
  same("a pasted reference", [tab.open.source, tab.open.own], [undefined, false]);

  await tab.edit("mine");
  tab.inRoom = true;
  await tab.design.receive("the room's");
  await tab.edit("the room's, edited");
  same("a room", [tab.open.status, tab.open.own, tab.open.ownText], ["borrowed", false, "mine"]);
}

async function withoutStorage(): Promise<void> {
  for (const exercise of [undefined, "shop"]) {
    const profile = new Profile();
    let tab = await Tab.visit(profile, exercise);
    await tab.edit("stored");
    profile.quota = profile.size;
    await tab.edit("too long to store");
    tab = await tab.reload();
    same("a reload with a full storage", [tab.open.text, tab.open.status], ["too long to store", "notSaved"]);
    const { address } = tab.open;
    profile.quota = Infinity;
    await (await Tab.visit(profile, exercise)).edit("newer");
    tab = await tab.reload(address);
    same("a newer draft", [tab.open.text, tab.earlier], ["newer", ["too long to store", "stored"]]);
  }
  const profile = Object.assign(new Profile(), { blocked: true }), tab = await Tab.visit(profile, "shop");
  await tab.edit("mine");
  await tab.open.openText(reference, "reference");
  same("blocked, beside the reference", tab.open.status, "notSaved");
  await tab.open.openOwn();
  same("blocked", [tab.open.text, (await tab.reload()).open.text], ["mine", "mine"]);
}

for (const check of [earlierReleases, savedDesigns, separateDrafts, ownership, withoutStorage]) await check();
console.log("checked");
