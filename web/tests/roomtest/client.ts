// Tests RoomClient with a teacher and a student. The argument names the case.

import type { RoomClient } from "../../src/clients/room-client/room-client";
import type { Done, Pass } from "../../src/clients/room-client/model";
import { Words } from "../../src/base/words/room";
import { args, Device, expect, run, until } from "./harness/device";

interface Classroom {
  readonly laptop: Device;
  readonly phone: Device;
  /** The teacher's. */
  readonly pass: Pass;
  readonly teacher: RoomClient;
  readonly ana: RoomClient;
}

async function openClassroom(): Promise<Classroom> {
  const laptop = new Device(), phone = new Device();
  const pass = await laptop.page.passes.opened({
    name: "Ms Okafor", scenario: "cluster twophase\n", v: 5, can: 7, num: 1, den: 1, rules: [], lesson: "", key: "",
  });
  const anasPass = await phone.page.passes.join(pass.code, "Ana");
  const teacher = await laptop.enter(laptop.page.RoomClient, pass);
  const ana = await phone.enter(phone.page.RoomClient, anasPass);
  return { laptop, phone, pass, teacher, ana };
}

const succeeds = async (done: Done): Promise<void> => expect("the refusal", await done, undefined);
const ask = (teacher: RoomClient, text: string): Promise<void> => succeeds(teacher.ask({ text, options: ["yes", "no"] }));

async function converge({ teacher, ana }: Classroom): Promise<void> {
  await until("both have folded the same log", () => teacher.current && ana.current && ana.length === teacher.length);
  expect("Ana's log", ana.log, teacher.log);
  expect("Ana's polls", ana.state.questions, teacher.state.questions);
}

function keptPass(device: Device, code: string): Pass {
  const pass = device.page.passes.kept(code);
  if (!pass) throw new Error(`no pass is kept for ${code}`);
  return pass;
}

const cases: Record<string, (classroom: Classroom) => Promise<void>> = {
  async poll({ phone, teacher, ana }) {
    expect("who may teach", [teacher.may.teach, ana.may.teach], [true, false]);
    expect("a student's poll is refused", typeof (await ana.ask({ text: "Lunch?", options: ["yes", "no"] })), "string");
    for (const up of [true, false]) {
      ana.hand(up);
      await until("the teacher sees the hand move", () => teacher.people[1]?.hand === up);
    }
    await ask(teacher, "Commit?");
    await until("Ana has the poll", () => ana.questions.length);
    phone.setOnline(false);
    await until("Ana is absent", () => !teacher.people[1]?.here);
    await succeeds(ana.vote(1, "no"));
    expect("the notice", ana.unsent, [Words.notSentYet]);
    phone.reload();
    phone.setOnline(true);
    const reloaded = await phone.enter(phone.page.RoomClient, keptPass(phone, teacher.code));
    await until("her stored vote has arrived", () => teacher.questions[0]?.who.includes(ana.me));
    await succeeds(teacher.close(1));
    await until("the poll is counted", () => reloaded.questions[0]?.counts);
    expect("the result", [reloaded.questions[0]?.counts, reloaded.questions[0]?.mine], [[0, 1], "no"]);
    expect("the saved sessions", (await teacher.sessions()).map((text) => text.includes("cluster twophase")), [true]);
    await succeeds(teacher.end());
    await until("the room has ended", () => reloaded.line.is === "ended");
  },

  async gap(classroom) {
    const { phone: { network }, teacher } = classroom, before = network.connections;
    let logFrames = 0;
    network.drops = ({ m }) => m === "log" && ++logFrames === 1;
    await ask(teacher, "Lost?");
    await until("the frame is lost", () => logFrames);
    await ask(teacher, "Found?");
    await converge(classroom);
    expect("reconnections", network.connections - before, 1);
  },

  // After a server is restored from a backup, its clients have entries that it lacks.
  async logRestart(classroom) {
    const { teacher, ana } = classroom;
    ana.hear({ m: "log", n: ana.length + 1, h: 0, e: [{ is: "ask", by: 1, k: 1, text: "Forgotten?", options: ["yes", "no"] }] });
    await until("Ana has the forgotten poll", () => ana.questions.length);
    ana.resume();
    await converge(classroom);
    await ask(teacher, "Remembered?");
    await converge(classroom);
    expect("the polls", ana.questions.map((q) => q.text), ["Remembered?"]);
  },

  async codeChange({ laptop, pass, teacher }) {
    const screen = await laptop.enter(laptop.page.TableRoom, { code: pass.code, of: pass });
    teacher.door(true);
    await until("both have the new code", () => teacher.code !== pass.code && screen.code === teacher.code);
    const { code } = teacher;
    expect("the screen's pass", screen.pass, { code, of: { ...pass, code } });
    expect("the pass under the old code", keptPass(laptop, pass.code), teacher.pass);
    teacher.door(false);
    await until("nobody can join", () => !teacher.open);
    screen.resume();
    await until("the screen is back", () => screen.current);
    expect("the last code", [screen.code, screen.open], [code, false]);
  },

  async failedFold(classroom) {
    const { phone, teacher, ana } = classroom;
    const recoveries: (() => void | Promise<void>)[] = [
      () => phone.failures.at(-1)?.retry(), () => ask(teacher, "Next?"), () => ana.resume(),
    ];
    for (const [i, recover] of recoveries.entries()) {
      ana.engine.restart(); // it loses the room
      await ask(teacher, "Folded?");
      await until("the failure is reported", () => phone.failures.length > i);
      expect("Ana is current", ana.current, false);
      await recover();
      await converge(classroom);
    }
    expect("failures", phone.failures.length, recoveries.length);
  },

  async offline({ phone, teacher, ana }) {
    const outages: { meanwhile: () => void | Promise<void>; reason: string | undefined }[] = [
      { meanwhile: () => undefined, reason: undefined },
      { meanwhile: () => phone.sleep(13_000), reason: Words.wasOffline },
      { meanwhile: () => succeeds(teacher.seek([1000])), reason: Words.movedOn },
    ];
    for (const { meanwhile, reason } of outages) {
      phone.setOnline(false);
      expect("the notice before a press", ana.unsent, []);
      const pressed = Promise.all([ana.speed(1, 2), ana.name(ana.me, "Anna")]);
      expect("the notice at the press", ana.unsent, [Words.notSentYet]);
      await meanwhile();
      phone.setOnline(true);
      expect("the results", await pressed, [reason, reason]);
      expect("the notice afterwards", ana.unsent, reason ? [`Speed change, Name change · ${reason}`] : []);
      ana.dismissUnsent();
    }
    phone.setOnline(false);
    ana.hand(true);
    expect("the notice for a hand", ana.unsent, [Words.offline]);
    phone.setOnline(true);
    await until("Ana is back", () => ana.current);
    expect("the notice once she is back", ana.unsent, [Words.wasOffline]);
  },

  async tables({ laptop, pass, teacher }) {
    const tablet = new Device();
    const ben = await tablet.enter(tablet.page.TableRoom, await tablet.page.passes.join(pass.code, "Ben"));
    const feed = new laptop.page.Feed(pass, await laptop.page.records.roomResults(pass), () => undefined);
    await succeeds(teacher.do("tables", { do: "twophase", limit: 4 }));
    await ask(teacher, "Commit?");
    await until("Ben has the poll", () => ben.questions.length);
    expect("his table", ben.tables.tables[0]?.members.map((m) => m.name).sort(), ["Ana", "Ben"]);
    await succeeds(ben.vote(1, "yes"));
    await until("his vote has arrived", () => teacher.questions[0]?.who.includes(ben.me));
    await until("the results have the poll", () => feed.results.polls.length && feed.length === teacher.length);
    expect("the results' log", feed.log, teacher.log);
    feed.close();
  },
};

await run(async () => {
  const test = cases[args[0] ?? ""];
  if (!test) throw new Error(`there is no case ${args[0]}`);
  await test(await openClassroom());
});
