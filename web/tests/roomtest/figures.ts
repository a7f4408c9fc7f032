// Tests which run and moment the figures of a room show. The argument names the case.

import type { RoomResults } from "../../src/assembly/room/records";
import type { Done, Pass } from "../../src/clients/room-client/model";
import { narrate } from "../../src/figure/headline";
import { args, expect, run, until } from "./harness/device";
import { agree, Viewer } from "./harness/viewer";

const election = "cluster raft nodes=3 seed=5\nrun until=leader\n", commit = "cluster twophase nodes=3 seed=7\n";
/** The rights to watch and to act. */
const mayAct = 3;

const succeeds = async (done: Done): Promise<void> => expect("the refusal", await done, undefined);
const deeds = ({ room }: Viewer): string => room.deeds.map((d) => d.line).join();

async function cutOff({ device, room }: Viewer): Promise<void> {
  device.cut();
  await until("the page says that it is cut off", () => room.line.is === "lost");
}

async function beginAttempt({ room }: Viewer): Promise<void> {
  await until("there is something to try", () => room.challenges.length === 1);
  await succeeds(room.try(1));
  await until("the attempt begins", () => room.trying?.c === 1);
}

async function actAlone({ figure }: Viewer, line: string): Promise<void> {
  expect("the attempt's refusal", (await figure.act(line))?.message, undefined);
}

async function startOver({ room }: Viewer): Promise<void> {
  room.trying?.commands.restart("");
  await until("the attempt is empty", () => room.trying?.acts === 0 && room.view?.frame.challenge?.did === 0);
}

/** What the teacher's list says of participant 2. */
const listed = ({ room }: Viewer): string => room.challenges[0]?.tries.filter(({ p }) => p === 2).map((t) => `${t.acts} ${t.goal} ${t.checked}`).join() ?? "";

async function goOn({ device, room: { pass } }: Viewer, scenario: string): Promise<void> {
  if (!("secret" in pass)) throw new Error("a screen can't change the scenario");
  expect("the pass", await device.page.passes.opened({ name: "", scenario, num: 1, den: 1, rules: [], lesson: "", key: "" }, pass), pass);
}

const cases: Record<string, () => Promise<void>> = {
  // What follows an action within its moment is seen by all.
  async sameMoment() {
    const teacher = await Viewer.open({ scenario: "cluster mutex seed=1\nload n1,n2,n3 acquire every=20ms\n", at: [100_000] }), { room } = teacher;
    await succeeds(room.seek([100_000, 0])); // before the command that the load gives then
    await until("the teacher is before the command", () => room.view && room.view.run.timeOf(room.view.k) < 100_000);
    await succeeds(room.act("pause n1"));
    await until("the action is shown", () => room.view?.run.event(room.view.k)?.k === "action");
    await succeeds(room.seek([100_000]));
    await agree(teacher, await teacher.admit("Ana"));
    const { view } = room;
    expect("the command has come", view && [view.run.event(view.k)?.k !== "action", view.run.timeOf(view.k)], [true, 100_000]);
  },

  // The headline names one person, so it may not sum up what two did in one moment.
  async twoAuthors() {
    const teacher = await Viewer.open({ scenario: "cluster raft nodes=5 seed=5\n", at: [500_000], can: mayAct }), { room, figure } = teacher;
    Object.defineProperty(figure.element, "clientWidth", { value: 800 }); // a hidden figure has no story
    const ana = await teacher.admit("Ana"), ben = await teacher.admit("Ben");
    const chapter = (): string | undefined => room.view?.story?.chapters.find((c) => c.icon === "crash")?.title;
    const headlineAfter = async (student: Viewer, node: string): Promise<string> => {
      const before = chapter();
      await succeeds(student.room.act(`crash ${node}`));
      await until(`the story has the crash of ${node}`, () => chapter() && chapter() !== before);
      const { view } = room, headline = view && narrate(view, 0).find((s) => s.large);
      return `${headline && view.authors?.get(headline.event)?.name}: ${headline?.text.match(/n\d/g)?.join()}`;
    };
    await headlineAfter(ana, "n1");
    expect("the headline of one person's actions", await headlineAfter(ana, "n2"), "Ana: n1,n2");
    expect("the headline of two people's actions", await headlineAfter(ben, "n3"), "Ben: n3");
  },

  // Three owners hold an election by hand.
  async owners() {
    const scenario = "cluster raft nodes=3 timers=timeouts seed=5\nmanual n1 on\nmanual n2 on\nmanual n3 on\n";
    const teacher = await Viewer.open({ scenario, at: [1000], rules: ["adopt"] });
    const owner = async (name: string, node: string): Promise<Viewer> => {
      const student = await teacher.admit(name);
      await succeeds(teacher.room.own(node, student.room.me));
      await until(`${name} has ${node}`, () => student.room.mine[0]?.node.id === node);
      return student;
    };
    const ana = await owner("Ana", "n1"), ben = await owner("Ben", "n2"), all = [ana, ben, await owner("Cleo", "n3"), teacher];
    const letter = async ({ room }: Viewer, kind: string): Promise<string | undefined> => {
      const find = (): string | undefined => room.mine[0]?.letters.find((l) => l.kind === kind)?.m;
      await until(`${kind} comes`, find);
      return find();
    };
    await succeeds(ana.room.act("fire n1 election-timeout"));
    const request = await letter(ben, "MsgVote");
    await until("Ana sees it, too", () => ana.room.view?.frame.wire?.some((m) => m.m === request && m.to === "n2"));
    expect("Ana can't deliver to Ben's node", typeof (await ana.room.act(`deliver ${request}`)), "string");
    await succeeds(ben.room.act(`deliver ${request}`));
    await succeeds(ana.room.act(`deliver ${await letter(ana, "MsgVoteResp")}`));
    await until("n1 leads", () => all.every((v) => v.nodes("leader").includes("n1")));
    await agree(...all);
  },

  // One student's attempt is shown to all.
  async presentedAttempt() {
    const teacher = await Viewer.open({ scenario: election, at: [100_000] }), ana = await teacher.admit("Ana"), ben = await teacher.admit("Ben");
    await succeeds(teacher.room.challenge("leader n3", "crash=2", 4));
    await until("there is something to try", () => ana.room.challenges.length === 1);
    await cutOff(ana); // an attempt needs no connection
    await beginAttempt(ana);
    await actAlone(ana, "crash n1");
    ana.device.mend();
    await until("the teacher sees how far she is", () => teacher.room.challenges[0]?.tries.some((t) => t.p === 2 && t.acts === 1));
    expect("the crashes that Ben sees", ben.nodes("crashed"), []);

    await succeeds(teacher.room.openTry(1, 2));
    await until("the teacher sees her attempt", () => teacher.room.trying?.p === 2 && teacher.room.trying.acts === 1);
    await succeeds(teacher.room.present());
    ana.room.follow();
    await until("all see it", () => [teacher, ana, ben].every((v) => v.room.view?.session.branch === "b1" && v.nodes("crashed").includes("n1")));
    await agree(teacher, ana, ben);
  },

  // A claimed win counts once the teacher's page has run it.
  async claimedWin() {
    const teacher = await Viewer.open({ scenario: election, at: [100_000] }), ana = await teacher.admit("Ana"), ben = await teacher.admit("Ben");
    await succeeds(teacher.room.challenge("crashed n1", "crash=2", 4));
    let lies = 0;
    ben.device.network.alters = (frame) => (frame.m === "try" && ++lies ? { ...frame, goal: true } : frame);
    for (const [student, node] of [[ana, "n1"], [ben, "n2"]] as const) {
      await beginAttempt(student);
      await actAlone(student, `crash ${node}`);
    }
    const checked = (): string[] => (teacher.room.challenges[0]?.tries ?? []).filter((t) => t.checked && t.acts === 1).map((t) => `${t.p} ${t.goal}`).sort();
    await until("both are checked", () => checked().length === 2);
    expect("who has won, and whether Ben said that he had", [checked(), lies > 0], [["2 true", "3 false"], true]);
    expect("the teacher's figure shows the room", teacher.room.following && !teacher.room.trying, true);
  },

  // An attempt is judged although nobody watches it to its end.
  async unwatchedAttempt() {
    const teacher = await Viewer.open({ scenario: `${commit}command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40\n`, at: [15_000] });
    const ana = await teacher.admit("Ana");
    await succeeds(teacher.room.challenge("blocked n2 >= 5s", "crash=1", 0));
    await beginAttempt(ana);
    await actAlone(ana, "crash n1");
    await until("she has won with one action", () => ana.room.trying?.goal && ana.room.trying.acts === 1);
    expect("she has not watched five seconds", (ana.room.view?.t ?? Infinity) < 1_000_000, true);
    await until("the teacher has checked it", () => teacher.room.challenges[0]?.tries.some((t) => t.p === 2 && t.goal && t.checked));
  },

  // The shortest true solution counts, whatever follows it. Watching one earns nothing.
  async keptSolution() {
    const teacher = await Viewer.open({ scenario: election, at: [100_000] }), ana = await teacher.admit("Ana"), ben = await teacher.admit("Ben");
    const results = (): Promise<RoomResults> => teacher.device.page.records.roomResults(teacher.room.pass as Pass);
    await succeeds(teacher.room.challenge("crashed n1", "crash=2", 4));
    await beginAttempt(ana);
    await actAlone(ana, "crash n2");
    await actAlone(ana, "crash n1");
    await startOver(ana); // before the solution is checked or sent
    await until("her solution is saved, and counts", () => ana.room.attemptAt(1)?.solution?.saved && listed(teacher) === "2 true true");

    ana.device.network.alters = (frame) => (frame.m === "try" ? { ...frame, goal: true } : frame);
    await actAlone(ana, "crash n3");
    await until("her shorter, false claim has arrived", async () => (await results()).attempts.some(({ goal, acts }) => goal && acts === 1));
    await succeeds(ana.room.replaySolution(1));
    await until("she sees her solution", () => ana.nodes("crashed").join() === "n1,n2");
    await succeeds(ana.room.try(1));
    await until("her latest attempt is as she left it", () => ana.nodes("crashed").join() === "n3");
    await until("the true solution counts", () => listed(teacher) === "2 true true");

    await succeeds(teacher.room.openTry(1, 2));
    await until("the teacher sees the solution", () => teacher.room.trying?.goal && teacher.nodes("crashed").join() === "n1,n2");
    await succeeds(teacher.room.present());
    await until("Ben watches it", () => ben.nodes("crashed").join() === "n1,n2");
    await beginAttempt(ben);
    await until("his own attempt starts without it", () => ben.room.view?.frame.challenge?.did === 0 && ben.nodes("crashed").length === 0);
    expect("whose attempts are stored", (await results()).attempts.map(({ p }) => p), [2]);
  },

  async solutionOutlastsThePage() {
    const teacher = await Viewer.open({ scenario: election, at: [100_000] }), ana = await teacher.admit("Ana");
    await succeeds(teacher.room.challenge("crashed n1", "crash=2", 4));
    await beginAttempt(ana);
    await cutOff(ana);
    await actAlone(ana, "crash n1");
    await until("the action is stored", () => ana.room.attemptAt(1));
    expect("the solution before its check", ana.room.attemptAt(1)?.solution, undefined);
    ana.device.mend();
    const reloaded = await ana.reload();
    await until("it counts, although she doesn't open the challenge again", () => listed(teacher) === "1 true true");
    await beginAttempt(reloaded);
    await startOver(reloaded);
    const laptop = await reloaded.switchDevice();
    await until("her other device has it", () => laptop.room.attemptAt(1)?.solution?.saved);
    await succeeds(laptop.room.replaySolution(1));
    await until("she sees it there", () => laptop.nodes("crashed").join() === "n1");
  },

  // A figure that differs computes its run again.
  async differing() {
    const teacher = await Viewer.open({ scenario: election }), ana = await teacher.admit("Ana"), ben = await teacher.admit("Ben");
    await agree(teacher, ana, ben);
    let hashes = 0;
    ben.device.network.alters = (frame) => (frame.m === "hash" && ++hashes === 1 ? { ...frame, x: "0123456789abcdef" } : frame);
    await succeeds(teacher.room.act("crash n1"));
    await until("his run was computed again, and is the others'", () => ben.room.agreement.is === "healed");
    await agree(teacher, ana, ben);
    expect("what Ana has heard of it", ana.room.agreement.is, "same");
  },

  // Students who are away or in an attempt follow to the next scenario.
  async nextScenario() {
    const teacher = await Viewer.open({ scenario: commit, at: [100_000], can: mayAct }), ana = await teacher.admit("Ana"), ben = await teacher.admit("Ben");
    await succeeds(teacher.room.challenge("crashed n1", "crash=1", 4));
    await beginAttempt(ben);
    await cutOff(ana);
    const crash = ana.room.act("crash n2");
    await until("the act waits", () => ana.room.sent[0]?.is === "waits");

    await goOn(teacher, "cluster raft nodes=3 seed=5\n");
    await until("nobody tries what is left behind", () => !ben.room.trying && ben.room.challenges.length === 0);
    ana.device.mend();
    const all = [teacher, ana, ben];
    await until("Raft is there", () => all.every(({ room }) => room.view?.decl.name === "raft" && room.line.is === "well"));
    expect("her act was for the other cluster", typeof (await crash), "string");
    await agree(...all);
    await succeeds(teacher.room.until("leader"));
    await until("there is a leader", () => all.every((v) => v.nodes("leader").length > 0));
    await agree(...all);
  },

  // A page that is slow to open the next scenario misses no action.
  async slowPage() {
    const teacher = await Viewer.open({ scenario: commit, can: mayAct }), ana = await teacher.admit("Ana");
    await agree(teacher, ana);
    const { engine } = ana, ask = engine.ask.bind(engine);
    let joining = false, released = false;
    engine.ask = async (module, request) => {
      const answer = await ask(module, request);
      if (request.startsWith("join ")) {
        joining = true;
        await until("the test lets the page go on", () => released);
      }
      return answer;
    };
    await goOn(teacher, "cluster mutex seed=5\n");
    await until("Ana's page is at the next run", () => joining);
    await until("the teacher has it", () => teacher.room.view?.decl.name === "mutex" && teacher.room.line.is === "well");
    await succeeds(teacher.room.act("pause n2"));
    await until("she has heard of the action", () => ana.room.state.n >= (teacher.room.deeds.at(-1)?.n ?? Infinity));
    released = true;
    await until("it is in her run", () => ana.room.view?.decl.name === "mutex" && deeds(ana) === "pause n2");
    await agree(teacher, ana);
  },
};

await run(async () => {
  const test = cases[args[0] ?? ""];
  if (!test) throw new Error(`there is no case ${args[0]}`);
  await test();
});
