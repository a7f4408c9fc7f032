// Takes the editor's code through tabs, examples, links, rooms, undos, a full storage and the drafts of earlier releases.

import { Drafts } from "../../src/base/drafts/drafts";
import { exampleOrigin, linkOrigin } from "../../src/base/drafts/origin";
import { OpenCode } from "../../src/pages/lab/open-code";
import { Profile } from "../internal/profile";

function same(what: string, got: unknown, want: unknown): void {
  if (JSON.stringify(got) !== JSON.stringify(want)) throw new Error(`${what}: got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

const paxos = exampleOrigin("paxos.py");
const page = (profile: Profile, subject = "program"): OpenCode => new OpenCode(new Drafts(subject, profile.tab()), "starter", new Map([[paxos, "paxos"]]));
const earlier = (code: OpenCode): string[] => code.draft.earlier.map(({ text }) => text);

/** Every text that Earlier versions leads to after a reload, sorted. */
function reachable(profile: Profile): string[] {
  const drafts = new Drafts("program", profile.tab()), all = [drafts.open(), ...drafts.list()];
  return [...new Set(all.flatMap((draft) => [draft.current ?? [], draft.earlier].flat().map(({ text }) => text)))].sort();
}

{
  const profile = new Profile(), a = page(profile), b = page(profile);
  a.edit("solution");
  b.edit("starter ");
  same("a tab that has heard nothing keeps the other's text", earlier(b), ["solution"]);
  profile.deliver();
  same("tabs follow each other", a.text, "starter ");
  a.reset();
  profile.deliver();
  same("they follow Reset, which stores no starter code", [b.text, b.draft.current, earlier(b)], ["starter", undefined, ["starter ", "solution"]]);
}
{
  const profile = new Profile(), code = page(profile);
  code.edit("mine");
  const undo = code.mark();
  code.replace("a file");
  undo();
  same("Undo keeps what it takes back", [code.text, earlier(code)], ["mine", ["a file"]]);
  const back = code.mark();
  code.openSeparate("another file");
  back();
  same("Undo returns to the previous draft", [code.text, code.separate], ["mine", false]);
}
{
  const profile = new Profile(), code = page(profile);
  code.edit("mine");
  code.openSeparate("paxos", paxos);
  same("an example is not stored before an edit", reachable(profile), ["mine"]);
  code.edit("paxos!");
  const reloaded = page(profile);
  same("the main draft is unchanged", reloaded.text, "mine");
  same("an address finds the draft", [reloaded.openNamed("unknown"), reloaded.openNamed(code.draft.id), reloaded.text], [false, true, "paxos!"]);
  reloaded.reset();
  same("Reset restores the example", [reloaded.text, reachable(profile)], ["paxos", ["mine", "paxos", "paxos!"]]);
}
{
  const profile = new Profile(), code = page(profile);
  code.openSeparate("linked", linkOrigin("#1.a"));
  code.edit("edited");
  const again = page(profile), edits = again.openSeparate("linked", linkOrigin("#1.a"));
  same("a link shows its code, and finds the edits", [again.text, edits?.current?.text], ["linked", "edited"]);
  again.edit("edited anew");
  same("each visit has a draft", reachable(profile), ["edited", "edited anew", "linked"]);
  same("another link has no edits", again.openSeparate("linked", linkOrigin("#1.b")), undefined);
}
{
  const profile = new Profile(), code = page(profile);
  code.edit("mine");
  for (const round of [1, 2]) {
    code.receive(`room ${round}`);
    code.edit(`typed ${round}`);
  }
  code.receive("room 3");
  same("typing in a room makes one draft", new Drafts("program", profile.tab()).list().map((draft) => draft.current?.text ?? "").sort(), ["mine", "typed 2"]);
  code.saveAsMain();
  same("Save as my draft keeps the previous one", [page(profile).text, code.separate, reachable(profile)], ["room 3", false, ["mine", "room 1", "room 3", "typed 1", "typed 2"]]);
}
{
  const profile = Object.assign(new Profile(), { blocked: true }), code = page(profile);
  code.edit("mine");
  code.openSeparate("paxos", paxos);
  code.receive("room");
  same("what can't be stored stays on the page", [code.draft.saved, earlier(code)], [false, ["mine"]]);
}
{
  const profile = new Profile();
  const old = { "new": "main", "new/paxos.py": "example", "new#1.a": "link", "new/paxos.py#1.b": "both", "new-lab": "lab", "emptied": "" };
  for (const [id, text] of Object.entries(old)) profile.items.set(`ql-lab-draft:${id}`, text);
  const code = page(profile);
  same("old main drafts open", [code.text, page(profile, "lab/new-lab").text, page(profile, "lab/emptied").text], ["main", "lab", ""]);
  const edits = [paxos, linkOrigin("#1.a"), linkOrigin("#1.b")].map((origin) => code.openSeparate("", origin)?.current?.text);
  same("an example or a link finds its old draft", edits, ["example", "link", "both"]);
  same("the old entries are gone", [...profile.items.keys()].filter((key) => key.startsWith("ql-lab-draft")), []);
}
console.log("checked");
