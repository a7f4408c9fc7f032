// Runs each case in a new world, and prints JSON: its failure, or "", by its name.

import { textMax } from "../../src/base/bridge/coursework-limits";
import { Drafts } from "../../src/base/drafts/drafts";
import { Shelf } from "../../src/pages/assignments/student/shelf";
import { needsName, warning } from "../../src/pages/assignments/student/status";
import { Words } from "../../src/base/words/hand-in";
import { Profile } from "../internal/profile";
import { Device, due, starter, World } from "./world";

function same(got: unknown, want: unknown): void {
  if (JSON.stringify(got) !== JSON.stringify(want)) throw new Error(`got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

const handedIn = (d: Device, attempt: number): void => same(d.status.replace(/^Handed in .*, /, ""), `attempt ${attempt}`);
const earlier = (d: Device): string[] => d.session.draft.earlier.map((v) => v.text);
const refusal = ({ session: { attempt } }: Device): string | false => attempt?.is === "refused" && attempt.why.code;

/** A device on which Ada has handed in "one". */
async function ada(world: World): Promise<Device> {
  const device = new Device(world);
  device.type("one");
  await device.session.handIn("Ada");
  return device;
}

/** Ada's two devices, after the second has saved "newer". */
async function twoDevices(world: World): Promise<[Device, Device]> {
  const first = await ada(world), second = new Device(world);
  await second.session.openLink(first.link);
  same(second.text, "one");
  second.type("newer");
  await world.pass(20_000);
  same(world.newest("Ada"), "newer");
  return [first, second];
}

/** A device with Ada's key for the class whose homework this is. */
function inClass(world: World): Device {
  world.joinable = false;
  if (!world.students.has("Ada")) world.students.set("Ada", { name: "Ada", key: "class key" });
  return Object.assign(new Device(world), { classKey: "class key" });
}

/** Opens the homework as a student with a working key for the class. */
async function signIn(world: World, d: Device, name: string, key = `${name}'s key`): Promise<void> {
  world.joinable = false;
  world.students.set(name, { ...world.students.get(name), name, key });
  d.classKey = key;
  await d.reload();
  await world.pass(0);
}

/** A shared computer on which Ada has handed in "one", and has then written "unsent". */
async function sharedComputer(world: World): Promise<Device> {
  const d = new Device(world);
  await signIn(world, d, "Ada");
  d.type("one");
  await d.session.handIn();
  d.type("unsent");
  return d;
}

const cases: Record<string, (world: World) => Promise<void>> = {
  async "the status follows the work, and a submission can be fetched after a draft"(world) {
    const d = await ada(world), receipt = d.session.me?.onTime;
    handedIn(d, 1);
    d.type("two");
    same(d.status, Words.changed);
    await world.pass(20_000);
    same(receipt && (await d.session.submission(receipt)), "one");
    await d.session.handIn();
    handedIn(d, 2);
  },

  async "lost answers and a hanging server give one student and one attempt"(world) {
    const d = new Device(world);
    d.type("one");
    world.faults = ["lost", "", "hangs", "rate", "lost"];
    void d.session.handIn("Ada");
    await world.pass(10_000);
    same(d.status, Words.waiting);
    await world.pass(60_000);
    handedIn(d, 1);
    same(world.requests, ["join", "join", "hand-in", "hand-in", "hand-in", "hand-in"]);
  },

  async "a join whose answer was lost can be repeated after a reload"(world) {
    const d = new Device(world);
    world.faults = ["lost"];
    await d.session.join("Ada").catch(() => undefined);
    await d.reload();
    await d.session.join(d.session.joiningAs ?? "");
    same(d.session.me?.name, "Ada");
  },

  async "after a reload the status is the server's"(world) {
    for (const [fault, text] of [["down", "two"], ["lost", "three"]] as const) {
      world.students.clear();
      const d = await ada(world);
      d.type(text);
      world.faults = [fault];
      void d.session.handIn();
      await world.pass(0);
      await d.reload();
      if (fault === "lost") handedIn(d, 2);
      else same(d.status, Words.changed);
    }
  },

  async "retries back off, send the text from the press, and can be stopped"(world) {
    const d = await ada(world);
    d.type("two");
    world.faults = Array<string>(100).fill("down");
    void d.session.handIn();
    d.type("three");
    await world.pass(60_000);
    same(world.faults.length > 85, true);
    world.faults = [];
    d.session.retryNow();
    await world.pass(0);
    same([world.students.get("Ada")?.onTime?.text, d.status], ["two", Words.changed]);
    world.faults = ["down"];
    void d.session.handIn();
    await world.pass(0);
    d.session.stopTrying();
    await world.pass(60_000);
    same([world.students.get("Ada")?.onTime?.text, world.newest("Ada")], ["two", "three"]);
  },

  async "refusals give no receipt and leave the work"(world) {
    for (const code of ["limit", "full", "pass", "gone"]) {
      world.students.clear();
      const d = await ada(world);
      d.type("two");
      world.faults = [code];
      await d.session.handIn();
      same([refusal(d), d.text, d.status.startsWith("Handed in")], [code, "two", false]);
      d.session.end();
    }
    const other = new Device(world);
    other.type("mine");
    await other.session.handIn("Ada");
    same([refusal(other), other.text, other.session.me], ["taken", "mine", undefined]);
  },

  async "a damaged submission asks for a new hand-in, and replaces no one's work"(world) {
    const first = await ada(world), second = new Device(world), third = new Device(world);
    await second.session.openLink(first.link);
    first.type("two");
    await first.session.handIn();
    Object.assign(world.students.get("Ada")?.last ?? {}, { damaged: true, text: "" });
    await Promise.all([first.reload(), second.reload(), third.session.openLink(first.link)]);
    same([first, second, third].map((d) => [d.text, d.status]), ["two", "one", starter].map((text) => [text, Words.submissionLost]));
  },

  async "a draft that the server has lost is saved again"(world) {
    const [, d] = await twoDevices(world);
    Object.assign(world.students.get("Ada") ?? {}, { draft: undefined, lostDraft: d.session.hash });
    await d.reload();
    await world.pass(20_000);
    same([d.text, world.newest("Ada")], ["newer", "newer"]);
  },

  async "a hand-in doesn't wait for a slow draft"(world) {
    const d = await ada(world);
    d.type("two");
    world.faults = ["hangs"];
    await world.pass(20_000);
    void d.session.handIn();
    await world.pass(1000);
    handedIn(d, 2);
  },

  async "the size limit counts bytes"(world) {
    const d = await ada(world);
    d.type("é".repeat(textMax / 2 + 1));
    await world.pass(20_000);
    same(warning(d.session), Words.draftNotSaved);
    await d.session.handIn();
    same([refusal(d), world.requests], ["limit", ["join", "hand-in"]]);
  },

  async "a receipt for another text is not shown"(world) {
    world.damage = (text) => text.slice(1);
    same(refusal(await ada(world)), "damaged");
  },

  async "lateness goes by the server's clock"(world) {
    const fast = new Device(world, 2 * due), slow = new Device(world, -2 * due);
    await Promise.all([fast.session.refresh(), slow.session.refresh()]);
    same(fast.session.pastDue, false);
    await world.pass(due + 1);
    same(slow.session.pastDue, true);
  },

  async "drafts are saved once in 20 s, and never from a room"(world) {
    const d = await ada(world);
    for (let i = 0; i < 60; i++) {
      d.type(`draft ${i}`);
      await world.pass(1000);
    }
    d.code.receive("a room's");
    d.type("a room's, edited");
    await world.pass(60_000);
    same([world.requests.slice(2), world.newest("Ada")], [["draft", "draft", "draft"], "draft 59"]);
  },

  async "a device's own draft is no conflict, even if its answer was lost"(world) {
    const d = await ada(world);
    d.type("two");
    world.faults = ["lost"];
    await d.session.saveDraft();
    d.type("three");
    await d.session.handIn();
    handedIn(d, 2);
  },

  async "a link asks before it replaces other work"(world) {
    const first = await ada(world), second = new Device(world);
    second.type("other");
    await second.session.openLink(first.link);
    await world.pass(60_000);
    same([second.text, second.session.conflict?.text, world.newest("Ada")], ["other", "one", "one"]);
    await second.session.resolve("server");
    await second.reload();
    same([second.text, earlier(second), second.session.conflict], ["one", ["other"], undefined]);
  },

  async "the first device catches up when the student returns"(world) {
    const [first] = await twoDevices(world);
    await first.reload();
    same([first.text, earlier(first), first.session.conflict], ["newer", ["one"], undefined]);
  },

  async "the first device asks if its work has changed too"(world) {
    const [first] = await twoDevices(world);
    first.type("edited");
    await first.reload();
    same([first.text, first.status], ["edited", Words.twoVersions]);
  },

  async "a stale device overwrites the newer draft only when asked to"(world) {
    const [first] = await twoDevices(world);
    first.type("stale");
    await world.pass(60_000);
    await first.session.handIn();
    same([refusal(first), first.session.conflict?.text, world.newest("Ada")], ["stale", "newer", "newer"]);
    await first.session.resolve("here");
    await world.pass(0);
    same([world.newest("Ada"), earlier(first)], ["stale", ["newer", "one"]]);
    await first.session.restore("newer");
    same([first.text, earlier(first)[0]], ["newer", "stale"]);
  },

  async "two tabs take turns without a conflict"(world) {
    const first = await ada(world), second = await first.newTab();
    for (const [i, tab] of [second, first, second].entries()) {
      tab.type(`draft ${i}`);
      first.profile.deliver();
      await world.pass(20_000);
    }
    await first.session.handIn();
    first.profile.deliver();
    for (const tab of [first, second]) handedIn(tab, 2);
    same([world.newest("Ada"), world.requests.slice(3)], ["draft 2", ["draft", "draft", "draft", "hand-in"]]);
  },

  async "a slow response to one tab doesn't undo what another has saved since"(world) {
    for (const request of ["refresh", "saveDraft"] as const) {
      world.students.clear();
      const first = await ada(world), second = await first.newTab();
      first.type("two");
      if (request === "refresh") await first.session.saveDraft();
      world.faults = ["slow"];
      void first.session[request]();
      await world.pass(0);
      second.type("three");
      await second.session.handIn();
      first.profile.deliver();
      await world.pass(5000);
      handedIn(first, 2);
      first.type("four");
      await first.session.handIn();
      same([world.newest("Ada"), first.session.conflict], ["four", undefined]);
      for (const tab of [first, second]) tab.session.end();
    }
  },

  async "a choice in one tab ends the conflict in the others"(world) {
    const [first] = await twoDevices(world);
    first.type("edited");
    await first.reload();
    const second = await first.newTab();
    same(second.status, Words.twoVersions);
    await first.session.resolve("server");
    first.profile.deliver();
    same([second.text, second.session.conflict], ["newer", undefined]);
  },

  async "the replaced versions of an earlier release become earlier versions"(world) {
    const d = await ada(world), record = JSON.parse(d.profile.items.get("ql-student:A") ?? "") as object;
    d.profile.items.set("ql-student:A", JSON.stringify({ ...record, earlier: [{ at: 2, text: "second" }, { at: 1, text: "first" }] }));
    await d.reload();
    same(earlier(d), ["second", "first"]);
    handedIn(d, 1);
  },

  async "typing on keeps what was handed in"(world) {
    const d = await ada(world);
    d.type("one!");
    same(earlier(d), ["one"]);
  },

  async "signing out hides the work from the next student, and unsent changes come back"(world) {
    const d = await sharedComputer(world);
    d.profile.items.set("ql-lab-score:x", "3/10");
    await d.signOut("Ada", "hide");
    await signIn(world, d, "Bob");
    same([d.text, earlier(d), d.status, d.profile.items.get("ql-lab-score:x")], [starter, [], Words.notHandedIn, undefined]);
    d.type("Bob's");
    await d.signOut("Bob", "erase");
    same([...d.profile.items.values()].filter((value) => value.includes("Bob")), []);
    await signIn(world, d, "Ada", "her new key");
    await world.pass(20_000);
    same([d.text, earlier(d), world.newest("Ada"), d.profile.items.get("ql-lab-score:x")], ["unsent", ["one"], "unsent", "3/10"]);
  },

  async "hidden work that comes back keeps what a visitor wrote meanwhile"(world) {
    const d = await sharedComputer(world);
    await d.signOut("Ada", "hide");
    d.type("a visitor's");
    await signIn(world, d, "Ada");
    same([d.text, earlier(d)], ["unsent", ["a visitor's", "one"]]);
  },

  async "a student stays signed in if there is no room to hide the work"(world) {
    const d = await sharedComputer(world);
    d.profile.quota = d.profile.size;
    same([await d.signOut("Ada", "hide"), d.text, earlier(d), d.session.me?.name], [false, "unsent", ["one"], "Ada"]);
  },

  async "a lesson's attempts, written answers and progress are hidden and come back"() {
    const profile = new Profile(), shelf = new Shelf("Ada", "lesson/x", profile.tab()), written = new Drafts("lesson/x", profile.tab()).open("exercise-1");
    const seen = (): unknown[] => [written.current?.text, profile.items.get("ql-lesson-x"), profile.items.get("ql-progress")];
    written.edit("Because");
    profile.items.set("ql-lesson-x", '{"question-1":"A"}').set("ql-progress", '{"y":{"seen":"1"},"x":{"done":"2"}}');
    const before = seen();
    shelf.put({});
    same(seen(), [undefined, undefined, '{"y":{"seen":"1"}}']);
    shelf.take();
    same(seen(), before);
  },

  async "after a lost key, the next student says whose the work is before any of it is sent"(world) {
    for (const mine of [true, false]) {
      world.students.clear();
      const d = await sharedComputer(world);
      Object.assign(world.students.get("Ada") ?? {}, { key: "replaced" });
      await d.reload();
      await signIn(world, d, "Bob");
      await d.session.handIn();
      await world.pass(60_000);
      same([d.status, world.newest("Bob")], [Words.whoseWork, undefined]);
      d.session.claim(mine);
      await world.pass(60_000);
      same([d.text, earlier(d), world.newest("Bob")], mine ? ["unsent", ["one"], "unsent"] : [starter, [], undefined]);
      await d.signOut("Bob", "erase");
      await signIn(world, d, "Ada", "replaced");
      same(d.text, mine ? "one" : "unsent");
      d.session.end();
    }
  },

  async "signing out never erases the work of a student who lost their key"(world) {
    const d = await sharedComputer(world);
    d.classKey = "Bob's key";
    await d.signOut("Bob", "erase");
    same(d.text, starter);
    await signIn(world, d, "Ada");
    same(d.text, "unsent");
  },

  async "a version that can't be stored is downloaded"(world) {
    const [first] = await twoDevices(world);
    first.type("edited");
    await first.reload();
    first.profile.quota = 0;
    await first.session.resolve("server");
    same(first.rescued, ["edited"]);
  },

  async "a replaced link is reported until the new one is opened"(world) {
    const d = await ada(world), link = { ...d.link, key: "new" }, record = world.students.get("Ada");
    if (record) record.key = link.key;
    d.type("two");
    await world.pass(20_000);
    await d.reload();
    same(d.status, Words.keyRevoked);
    await d.session.openLink(link);
    await world.pass(20_000);
    same([d.status, world.newest("Ada")], [Words.changed, "two"]);
  },

  async "a device that is signed out learns that joining is closed"(world) {
    const d = await ada(world), record = world.students.get("Ada");
    if (record) record.key = "new";
    world.locked = true;
    await d.reload();
    same([needsName(d.session), d.status, d.session.whyRevoked], [false, Words.keyRevoked, Words.revokedAndLocked]);
  },

  async "another student's link changes nothing"(world) {
    const shared = await ada(world), bob = new Device(world), { key } = shared.link;
    bob.type("Bob's");
    await bob.session.handIn("Bob");
    same([await shared.session.openLink(bob.link), shared.session.me?.name, shared.classKey, shared.text], [false, "Ada", key, "one"]);
    const onClassPage = Object.assign(new Device(world), { classKey: key });
    same([await onClassPage.session.openLink(bob.link), onClassPage.classKey, onClassPage.text], [false, key, starter]);
  },

  async "joining by name, or by a private link, gives the browser the class's key"(world) {
    const [first, second] = await twoDevices(world), key = world.students.get("Ada")?.key;
    same([first.classKey, second.classKey], [key, key]);
  },

  async "a key that was stored without a class becomes the class's, and its draft is saved"(world) {
    const d = await ada(world), { key } = d.link;
    d.type("two");
    d.profile.items.set("ql-student:A", d.profile.items.get("ql-student:A")?.replace(',"course":"C","joinable":true', "") ?? "");
    d.classKey = undefined;
    await d.reload();
    await world.pass(20_000);
    same([d.classKey, d.status, world.newest("Ada")], [key, Words.changed, "two"]);
  },

  async "a student whose record is lost joins again with the same key"(world) {
    const d = await ada(world), { key } = d.link;
    world.students.clear();
    world.faults = ["lost record"];
    await d.reload();
    await d.session.handIn("Ada");
    same(world.students.get("Ada")?.key, key);
  },

  async "a removed student can join by name again, unless joining is locked"(world) {
    const d = await ada(world);
    world.students.clear();
    await d.reload();
    same(needsName(d.session), true);
    world.locked = true;
    await d.reload();
    same([needsName(d.session), d.status], [false, Words.keyRevoked]);
    world.locked = false;
    await d.reload();
    await d.session.handIn("Ada");
    handedIn(d, 1);
  },

  async "a class's homework needs no name, and follows the student to another device"(world) {
    const phone = inClass(world), laptop = inClass(world);
    await phone.session.refresh();
    phone.type("one");
    await phone.session.handIn();
    await laptop.session.refresh();
    handedIn(laptop, 1);
    same([laptop.text, world.requests.includes("join")], ["one", false]);
  },

  async "work survives until the class accepts the browser's key"(world) {
    const d = inClass(world);
    d.type("early");
    for (const key of [undefined, "not admitted"]) {
      d.classKey = key;
      await d.reload();
      same([d.status, d.text], [Words.joinFirst, "early"]);
    }
    d.classKey = "class key";
    await d.reload();
    await world.pass(20_000);
    same([d.status, world.newest("Ada")], [Words.notHandedIn, "early"]);
  },

  async "a new class key takes the place of a replaced one"(world) {
    const d = inClass(world);
    await d.session.refresh();
    d.type("one");
    world.students.set("Ada", { name: "Ada", key: "new key" });
    await d.session.handIn();
    same([refusal(d), d.status], ["pass", Words.joinFirst]);
    d.classKey = "new key";
    await d.session.handIn();
    handedIn(d, 1);
  },

  async "a first hand-in with the class key outlasts an outage, and overwrites no other device's work"(world) {
    const phone = inClass(world), laptop = inClass(world);
    await phone.session.refresh();
    phone.type("one");
    await phone.session.handIn();
    world.faults = ["", "down", "down"];
    await laptop.session.refresh();
    laptop.type("two");
    void laptop.session.handIn();
    await world.pass(5000);
    same([refusal(laptop), laptop.text, world.newest("Ada")], ["stale", "two", "one"]);
  },

  async "a page for other work is left alone"(world) {
    const first = await ada(world), other = new Device(world, 0, "lab/y");
    await other.session.openLink(first.link);
    same([other.text, other.status], [starter, Words.elsewhere]);
    other.type("y");
    await world.pass(60_000);
    same(world.newest("Ada"), "one");
  },
};

const failures: Record<string, string> = {};
for (const [name, run] of Object.entries(cases)) failures[name] = await run(new World()).then(() => "", (e: unknown) => (e instanceof Error ? e.message : JSON.stringify(e)));
console.log(JSON.stringify(failures));
