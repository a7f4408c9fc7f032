// What must hold in a class after every step, once it has settled. The results are checked in ledger.ts.

import { roleOf, screens } from "../../../src/assembly/room/screens";
import { runEntry } from "../../../src/clients/room-client/state";
import { expect } from "../harness/device";
import { required, type Classroom } from "./classroom";
import { mainButton, type State } from "./model";

export function checkOneRoom({ online, teacher, pass }: Classroom): void {
  for (const { name, role, device, room } of online) {
    expect(`the rooms of ${name}`, device.page.passes.all().map((p) => p.room), role === "projector" ? [] : [pass.room]);
    expect(`the log of ${name}`, room.log, teacher.room.log);
  }
}

export function checkSamePage({ online, teacher, code }: Classroom): void {
  expect("the teacher's page", teacher.path, teacher.room.part?.page || `/room/${code}`);
  for (const { name, role, path, room, atTables } of online) {
    const projects = role === "projector", tablesKind = atTables?.isClass ? "classTables" : "friendsTables";
    expect(`the page of ${name}`, path, projects && !teacher.atTables ? `/room/${code}/screen` : teacher.path);
    expect(`the run of ${name}`, room.part, teacher.room.part);
    expect(`the role of ${name}`, roleOf(room, projects), role);
    const { main } = screens[atTables ? tablesKind : "run"][role], wantedAtTables = role === "student" ? "seat" : "board";
    expect(`the screen of ${name}`, main, teacher.atTables ? wantedAtTables : "run");
  }
}

/** Returns the possible states that agree with what the teacher sees. There must be one. */
export function checkPlace({ plan, teacher: { room } }: Classroom, possible: readonly State[]): State[] {
  const got = JSON.stringify({
    part: plan.index, detour: plan.detour, button: plan.next?.label, challenges: room.state.challenges.length,
    polls: room.questions.map(({ text, is, right }) => [text, is === "open", right]),
  });
  const visible = (s: State): string => JSON.stringify({
    part: s.index, detour: s.detour, button: mainButton(s), challenges: s.challenges,
    polls: s.polls.map(({ text, open, right }) => [text, open, right]),
  });
  const agreeing = possible.filter((s) => visible(s) === got), [state] = agreeing;
  if (!state) throw new Error(`the plan's place is\n${got}\nwant one of\n${possible.map(visible).join("\n")}`);
  const { name } = required("the part", state.parts[state.index]);
  const { scenario = "" } = runEntry(room.log[(room.part?.since ?? 0) - 1]) ?? {};
  if (!state.detour) expect(`the room shows "${name}"`, scenario.includes(name), true);
  return [...new Map(agreeing.map((s) => [JSON.stringify(s), s])).values()];
}

/** The plan's answers reach nobody else, in any frame, until the model has revealed them. */
export function checkNoEarlyAnswer({ projector, students, code }: Classroom, { parts, index, polls, detour }: State): void {
  const secret = parts.filter((part) => !polls.some(({ text, right }) => text === part.text && right === part.right));
  const explanations = secret.flatMap(({ why, whys = [] }) => [why, ...whys]).filter(Boolean).map((why) => JSON.stringify(why));
  const isIncident = parts[index]?.view?.includes("curtain") ?? false, answered = polls.some((p) => p.planned && p.right);
  for (const { name, heard, device, room, online } of [projector, ...students]) {
    const leaks = heard.splice(0).filter((frame) => frame.includes('"m":"plan"') || explanations.some((why) => frame.includes(why)));
    expect(`the frames that tell ${name} an answer`, leaks, []);
    expect(`the plan of ${name}`, device.page.ready.readyFor(code), {});
    if (online && !detour) expect(`the incident is hidden from ${name}`, room.part?.hidden, isIncident && !answered);
  }
}

/** A planned question describes its run as the plan opens it. Only a hidden incident may have been explored first. */
export function checkRunIsAsPlanned({ teacher: { room: { part, log, state } } }: Classroom): void {
  const { since, incident, branch } = required("the run", part);
  if (incident) return;
  expect("the playhead", [state.running, state.b, state.at[0]], [false, branch, runEntry(log[since - 1])?.at?.[0] ?? 0]);
  expect("the changes to the run", log.slice(since).filter((e) => (e.is === "act" || e.is === "revise")), []);
}
