// Cases of ClassPlan that a random walk reaches rarely or never. The argument names the case.

import type { Part } from "../../src/clients/room-client/ready";
import { Words } from "../../src/base/words/class";
import { args, Device, expect, run } from "./harness/device";
import { Classroom, perform, planAt, required, sandbox, siteEngine } from "./walk/classroom";
import { checkOneRoom, checkSamePage } from "./walk/invariants";

const parts = await planAt("/teach/two-phase-commit"), engine = await siteEngine();

/** Presses the main button, which must have this label. */
async function press(classroom: Classroom, label: string): Promise<void> {
  await classroom.settle();
  const step = required(label, classroom.plan.next);
  expect("the main button", step.label, label);
  expect("the refusal", await perform(classroom.teacher, step.run), undefined);
  await classroom.settle();
  checkOneRoom(classroom);
  checkSamePage(classroom);
}

/** Opens a class as the last release did: the room has no page, the place has no visit, and some parts have no run. */
async function openAsLastRelease(first: Part): Promise<Classroom> {
  const laptop = new Device(), { partOpening, passes, ready } = laptop.page, lesson = "/lessons/two-phase-commit";
  const plan: Part[] = [
    { ...first, page: lesson, presses: ["Invite", "Start poll", "Show results", "Ask again", "Close and play"] },
    { name: "Play a node", roles: "twophase", presses: ["Next", "Start"] },
    { name: "Challenge", page: `${lesson}#challenge`, presses: ["Next", "Start"] },
    { ...first, name: "Once more", presses: ["Next", "Start poll", "Close and play"] },
  ];
  const { opening, script } = await partOpening(engine, first);
  const { code } = await passes.opened({ ...opening, name: "Teacher", rules: [], lesson: "two-phase-commit", key: "" });
  ready.handOn(code, { ...ready.readyAt(plan, 0), script });
  laptop.reload();
  return new Classroom(code, `/room/${code}`, laptop);
}

const cases: Record<string, () => Promise<void>> = {
  async storedByTheLastRelease() {
    const first = required("the first part", parts[0]), classroom = await openAsLastRelease(first), { teacher, code } = classroom;
    await classroom.join("Ana");
    await press(classroom, "Start poll");
    await press(classroom, "Show votes");
    await perform(teacher, () => teacher.device.page.passes.opened(sandbox("saga"), classroom.pass).then(() => undefined));
    await press(classroom, "Back to the plan");
    expect("the page", teacher.path, `/room/${code}`);
    await classroom.changeDevice();
    for (const label of ["Ask again", "Close poll and play the answer", "Next: Play a node", "Start", "Next: Challenge"]) {
      await press(classroom, label);
    }
    expect("where the class is", [teacher.path, teacher.room.referral?.text], [`/room/${code}`, "Challenge"]);
    for (const label of ["Next: Once more", "Start poll", "Close poll and play the answer"]) await press(classroom, label);
    expect("the answers", teacher.room.questions.map((q) => q.right), [undefined, first.right, first.right]);
    expect("the end", [teacher.path, classroom.plan.next], ["/play/twophase", undefined]);
  },

  async partFailsToOpen() {
    const classroom = await Classroom.start(engine, [...parts, { name: "Removed", roles: "removed" }]), { device } = classroom.teacher;
    await press(classroom, "Start poll");
    expect("the server refuses", typeof (await classroom.plan.goTo(parts.length)), "string");
    device.setOnline(false);
    expect("the message while offline", await classroom.plan.goTo(parts.length - 1), Words.noRun);
    device.setOnline(true);
    await press(classroom, "Close poll and play the answer");
  },

  async reloadWhileAChallengeStarts() {
    const classroom = await Classroom.start(engine, parts.slice(-1)), { teacher } = classroom, { network } = teacher.device;
    await classroom.settle();
    network.onTraffic = () => {
      network.onTraffic = () => undefined;
      teacher.load();
    };
    await perform(teacher, required("Start challenge", classroom.plan.next).run);
    await classroom.settle();
    expect("the challenges, and the next step", [teacher.room.challenges.length, classroom.plan.next], [1, undefined]);
  },
};

await run(required(`the case ${args[0]}`, cases[args[0] ?? ""]));
