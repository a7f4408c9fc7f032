// What can happen in a class. A move that isn't possible at the moment does nothing.

import { viewOf } from "../../../src/pages/roles/requests";
import type { Done, Refusal } from "../../../src/clients/room-client/model";
import { hasTables } from "../../../src/clients/room-client/page-path";
import type { Step } from "../../../src/assembly/room/places";
import { originOf } from "../../../src/clients/room-client/state";
import { expect } from "../harness/device";
import { sandbox } from "./classroom";
import { checkRunIsAsPlanned } from "./invariants";
import { solves } from "./ledger";
import * as model from "./model";
import type { Walk } from "./walk";

type Move = (walk: Walk) => Promise<void>;

export const studentNames = ["Ana", "Ben", "Chen"];

const refusalOf = (request: Promise<unknown>): Done => request.then(() => undefined, ({ say }: Refusal) => say);

async function press(walk: Walk, { label, run }: Step): Promise<void> {
  const completed = await walk.act(walk.classroom.teacher, `presses "${label}"`, run, model.press(label));
  if (completed && label === "Start poll") checkRunIsAsPlanned(walk.classroom);
}

export const pressMain: Move = async (walk) => {
  const { next } = walk.classroom.plan;
  await (next ? press(walk, next) : jump(walk));
};

const pressAlternative: Move = async (walk) => {
  const { alternatives } = walk.classroom.plan;
  if (alternatives.length > 0) await press(walk, walk.pick(alternatives));
};

const jump: Move = async (walk) => {
  const { teacher, plan } = walk.classroom, index = walk.pick([...plan.parts.keys()].filter((i) => i !== plan.index));
  await walk.act(teacher, `jumps to part ${index}`, () => plan.goTo(index), model.jump(index));
};

const detour: Move = async (walk) => {
  const { teacher, pass } = walk.classroom, { passes, openTables } = teacher.device.page;
  const page = walk.pick(["/play/saga", "/play/twophase", "/roles/twophase"]), protocol = page.split("/")[2] ?? "";
  const bring = (): Done =>
    refusalOf(hasTables(page) ? openTables(protocol, "A detour", true, pass) : passes.opened(sandbox(protocol), pass));
  const completed = await walk.act(teacher, `brings everyone to ${page}`, bring, model.leave(hasTables(page)));
  if (completed) expect("the teacher's page", teacher.path, page);
};

/** Shows a run of an earlier part or detour. */
const revisit: Move = async (walk) => {
  const { teacher } = walk.classroom, { room } = teacher, latest = room.parts.findLast(({ visit }) => visit);
  const earlier = room.parts.filter(({ shown, page, visit }) => !shown && !hasTables(page) && visit !== latest?.visit);
  if (earlier.length === 0) return;
  const { branch, title } = walk.pick(earlier);
  await walk.act(teacher, `shows "${title}" again`, () => room.show(branch), model.revisit);
};

const changeRun: Move = async (walk) => {
  const { teacher } = walk.classroom, room = teacher.atRun;
  if (!room) return;
  const { b, at } = room.state, upto = room.length, scenario = originOf(room.state, room.log, b).written?.scenario;
  const [what, change] = walk.pick<[string, Step["run"]]>([
    ["crashes n1", () => room.do("act", { b, do: "crash n1", at, upto })],
    ["moves the playhead", () => room.seek([at[0] + 5000])],
    ["plays the run", () => room.play()],
    ["starts a branch", () => room.do("branch", { from: b, at, upto })],
    ["edits the scenario", () => room.do("revise", { b, upto, scenario: `${scenario}\n# Edited.\n`, at, hold: true })],
  ]);
  await walk.act(teacher, what, change);
};

const ownPoll: Move = async (walk) => {
  const { teacher } = walk.classroom, text = `Question ${walk.state.polls.length + 1}?`, named = walk.random() < 0.5;
  await walk.act(teacher, `asks "${text}"`, () => teacher.room.ask({ text, options: ["Yes", "No"], named }), model.ask(text, false));
};

/** Repeats the plan's poll after its votes were shown. */
const askAgain: Move = async (walk) => {
  const { teacher } = walk.classroom, { room } = teacher, last = room.questions.at(-1);
  const discussed = last?.is === "shown" && !last.right && walk.state.polls.at(-1)?.planned;
  if (!discussed || walk.state.detour) return;
  await walk.act(teacher, "asks again", () => room.ask(last), model.ask(last.text, true));
};

const ownChallenge: Move = async (walk) => {
  const { teacher } = walk.classroom, room = teacher.atRun;
  if (!room) return;
  const members = { from: room.state.b, at: room.state.at, upto: room.length, goal: "violated engine", allow: "crash=1" };
  await walk.act(teacher, "sets a challenge", () => room.do("challenge", members), model.challenge);
};

/** A student who is offline may answer a poll that has closed since. */
const vote: Move = async (walk) => {
  const student = walk.pick(walk.classroom.students), poll = student.room.questions.findLast(({ is }) => is === "open");
  if (!poll) return;
  const { q, options } = poll, x = walk.pick(options);
  await walk.act(student, `answers poll ${q} with "${x}"`, () => student.room.vote(q, x));
  if (student.online) expect("the acknowledged answer", student.submitter.vote(q)?.saved?.x, x);
};

/** No engine replays these attempts. The ledger says which of them reach the goal. */
const attempt: Move = async (walk) => {
  const student = walk.pick(walk.classroom.students), challenge = student.room.challenges.at(-1);
  if (!challenge) return;
  const { c, at } = challenge, nodes = walk.pick([["n1"], ["n2"], ["n2", "n1"], ["n3", "n2", "n1"]]), startsOver = walk.random() < 0.5;
  const tried = nodes.map((node) => `at ${at.t + 1000}us crash ${node}`).join("\n"), text = startsOver ? "" : tried;
  await walk.act(student, `crashes ${nodes.join(", ")} in challenge ${c}${startsOver ? ", and starts over at once" : ""}`, async () => {
    const { submitter, solutions, room } = student;
    walk.ledger.tried(c, room.me, tried);
    solutions.note({ c, text: tried });
    submitter.put({ m: "try", c, text, acts: startsOver ? 0 : nodes.length, goal: false });
    await solutions.check((version) => Promise.resolve(solves(version.text)), () => undefined);
    submitter.flush();
  });
  if (student.online) expect("the acknowledged attempt", student.submitter.attempt(c)?.saved?.text, text);
};

const choose: Move = async (walk) => {
  for (const student of walk.classroom.students) {
    const { room, atTables, online } = student, p = room.me;
    const table = atTables?.tables.tables.find(({ members }) => members.some((m) => m.p === p));
    const seat = table?.members.find((m) => m.p === p)?.seat ?? -1;
    if (!table || !online) continue;
    const { turn } = await viewOf(room.engine, table.deal, seat);
    if (turn?.seat !== seat) continue;
    const { of } = table, { q } = turn, { option } = walk.pick(turn.offers ?? []);
    // A choice never expires, so it must count whatever interrupts it.
    walk.ledger.choices.push({ p, of, q, option });
    await walk.act(student, `chooses "${option}"`, () => room.do("choice", { table: table.table, of, q, seat, do: option }));
  }
};

export const join: Move = async (walk) => {
  const name = studentNames[walk.classroom.students.length];
  if (name) await walk.happen(`${name} joins`, () => walk.classroom.join(name));
};

const reload: Move = (walk) => {
  const who = walk.pick(walk.classroom.online);
  return walk.happen(`${who.name} reloads`, () => who.load());
};

const disconnect: Move = async (walk) => {
  const { name, online, device } = walk.pick([walk.classroom.projector, ...walk.classroom.students]);
  if (online) await walk.happen(`${name} goes offline`, () => device.setOnline(false));
};

export const reconnect: Move = async (walk) => {
  for (const { name, online, device } of walk.classroom.everyone) {
    if (!online) await walk.happen(`${name} is back online`, () => device.setOnline(true));
  }
};

const changeDevice: Move = (walk) => walk.happen("the teacher changes devices", () => walk.classroom.changeDevice());
const killServer: Move = (walk) => walk.happen("the server is killed", () => walk.inject("a server kill", walk.classroom.teacher));

const weights: readonly (readonly [Move, number])[] = [
  [pressMain, 14], [pressAlternative, 4], [jump, 2], [detour, 3], [revisit, 1], [changeRun, 4], [ownPoll, 2], [askAgain, 3],
  [ownChallenge, 1], [join, 3], [reload, 2], [disconnect, 2], [reconnect, 3], [changeDevice, 2], [killServer, 1],
];
const moves = weights.flatMap(([move, weight]) => Array<Move>(weight).fill(move));

export const randomMove: Move = (walk) => walk.pick(moves)(walk);

/** Has students work on whatever is open. */
export const studentsWork: Move = async (walk) => {
  for (const work of [vote, attempt, choose]) await work(walk);
};
