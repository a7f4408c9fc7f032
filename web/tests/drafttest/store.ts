// Checks what makes a version, the limits, and that tabs and a full storage lose nothing.

import { pauseMs, type Draft } from "../../src/base/drafts/draft";
import { Drafts } from "../../src/base/drafts/drafts";
import { charactersMax, versionsMax } from "../../src/base/drafts/versions";
import { Profile } from "../internal/profile";
import { same } from "./same";

const open = (profile: Profile, subject = "lab/x"): Draft => new Drafts(subject, profile.tab()).open();
const earlier = (draft: Draft): string[] => draft.earlier.map(({ text }) => text);
const all = (draft: Draft): (string | undefined)[] => [draft.current?.text, ...earlier(draft)];

function type(draft: Draft, text: string): void {
  for (const letter of text) draft.edit((draft.current?.text ?? "") + letter);
}

function backspace(draft: Draft, times: number): void {
  for (let i = 0; i < times; i++) draft.edit(draft.current?.text.slice(0, -1) ?? "");
}

function spellsOfTyping(): void {
  const profile = new Profile(), draft = open(profile);
  type(draft, "def strat");
  backspace(draft, 3);
  type(draft, "art(self):");
  same("a corrected typo", all(draft), ["def start(self):"]);
  profile.now += pauseMs;
  type(draft, " pass");
  same("after a pause", earlier(draft), ["def start(self):"]);
  draft.checkpoint();
  type(draft, " # done");
  same("after a checkpoint", earlier(draft)[0], "def start(self): pass");
  backspace(draft, 28);
  same("after holding Backspace", all(draft), ["", "def start(self): pass # done", "def start(self): pass", "def start(self):"]);
  type(draft, "ab");
  draft.edit("x");
  same("after typing over a selection", earlier(draft)[0], "ab");
  draft.replace(undefined);
  same("after a reset", all(open(profile)).slice(0, 2), [undefined, "x"]);
}

function limits(): void {
  const profile = new Profile(), draft = open(profile), solution = "the only copy of a solution\n".repeat(40);
  draft.replace(solution);
  for (let i = 0; i < 4 * versionsMax; i++) draft.replace(`a starter with an edit: ${i}`);
  same("the number of versions", draft.earlier.length, versionsMax);
  same("the newest and the most different stay", [earlier(draft)[0], earlier(draft).at(-1)], [`a starter with an edit: ${4 * versionsMax - 2}`, solution]);

  const large = ["a", "b", "c"].map((name) => open(profile, `lab/${name}`));
  for (let i = 0; i < 12; i++) for (const other of large) other.replace(`${"x".repeat(100_000)}${i}`);
  const used = [...profile.items].filter(([key]) => key.startsWith("ql-earlier:")).reduce((sum, [, value]) => sum + value.length, 0);
  same("within the budget, and using most of it", [used <= charactersMax, used > charactersMax - 200_000], [true, true]);
  same("large drafts don't displace a small one's versions", draft.earlier.length, versionsMax);
}

function refusals(): void {
  const profile = new Profile(), draft = open(profile);
  draft.replace("stored");
  profile.quota = profile.size;
  same("saving to a full storage", [draft.replace("second"), draft.replace("third"), draft.saved], [false, false, false]);
  same("this page has all three", all(draft), ["third", "second", "stored"]);
  same("the stored text isn't replaced without its copy", all(open(profile)), ["stored"]);
  profile.quota = Infinity;
  same("saving once there is room", [draft.edit("third"), all(open(profile))], [true, ["third", "second", "stored"]]);
  profile.blocked = true;
  same("a blocked storage", [open(profile).edit("text"), open(profile).current, new Drafts("lab/x", profile.tab()).list()], [false, undefined, []]);
}

function deleting(): void {
  const profile = new Profile(), draft = open(profile);
  for (const text of ["first", "second"]) draft.replace(text);
  const undo = draft.erase();
  same("what is left", profile.items.size, 0);
  same("after undoing it", [undo(), all(draft)], [true, ["second", "first"]]);
}

/** Three tabs type, replace, set aside and reload, while events come late and the storage fills up. */
function randomTabs(seed: number): void {
  const random = (n: number): number => (seed = (seed * 48271) % 2147483647) % n;
  const profile = new Profile(), stored = new Set<string>();
  const load = (): { draft: Draft; shown: string; stop: () => void; unsaved: Set<string> } => {
    const draft = open(profile), tab = { draft, shown: draft.current?.text ?? "", stop: draft.follow((text) => (tab.shown = text ?? "")), unsaved: new Set<string>() };
    return tab;
  };
  const tabs = [load(), load(), load()];
  for (let step = 0; step < versionsMax; step++) {
    const i = random(tabs.length), tab = tabs[i] ?? load(), move = random(8);
    if (move === 0) profile.quota = random(2) ? Infinity : profile.size + random(100);
    else if (move === 1) {
      tab.stop();
      tabs[i] = load();
    } else if (move === 2) {
      profile.deliver();
      for (const { draft, shown } of tabs) same(`step ${step}: a tab's text`, shown, draft.current?.text ?? "");
    } else {
      const text = move < 6 ? `${tab.shown} typed ${step}` : `pasted ${step}`;
      if (move < 6) for (let n = tab.shown.length + 1; n <= text.length; n++) tab.draft.edit(text.slice(0, n));
      else if (move === 6) tab.draft.replace(text);
      else tab.draft.setAside(text);
      if (move < 7) tab.shown = text;
      tab.unsaved.add(text);
      if (tab.draft.saved) for (const saved of tab.unsaved) stored.add(saved);
      profile.now += pauseMs;
    }
    const reachable = all(open(profile));
    same(`step ${step}: saved texts that are gone`, [...stored].filter((text) => !reachable.includes(text)), []);
    for (const { draft, unsaved } of tabs) same(`step ${step}: a page's texts that are gone`, [...unsaved].filter((text) => !all(draft).includes(text)), []);
  }
}

spellsOfTyping();
limits();
refusals();
deleting();
for (let seed = 1; seed <= 60; seed++) randomTabs(seed * 7919);
console.log("checked");
