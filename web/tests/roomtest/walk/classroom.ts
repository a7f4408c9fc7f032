// A teacher, a projector and students in one room, with the teacher's plan wired as the Class drawer wires it.

import { roleplayOf } from "../../../src/pages/roles/requests";
import type { ClassPlan } from "../../../src/assembly/room/class-plan";
import type { Done, Pass } from "../../../src/clients/room-client/model";
import type { Opening } from "../../../src/clients/room-client/passes";
import type { Step } from "../../../src/assembly/room/places";
import type { Part, Ready } from "../../../src/clients/room-client/ready";
import { buildOf } from "../../../src/clients/room-client/state";
import { Device, pageText, until } from "../harness/device";
import type { Engine } from "../harness/page";
import { Participant } from "./participant";

/** Reads a plan from its page, as "Start class" does. */
export async function planAt(path: string): Promise<readonly Part[]> {
  const entities: Record<string, string> = { "&#34;": '"', "&#39;": "'", "&amp;": "&", "&lt;": "<", "&gt;": ">" };
  const attribute = /data-ready="([^"]*)"/.exec(await pageText(path))?.[1] ?? "{}";
  const { plan } = JSON.parse(attribute.replace(/&#?\w+;/g, (entity) => entities[entity] ?? entity)) as Ready;
  return required(`the plan at ${path}`, plan);
}

export function required<T>(what: string, value: T | undefined): T {
  if (value === undefined) throw new Error(`${what} is missing`);
  return value;
}

/** The request of "Invite" or "Bring everyone here" in a protocol's sandbox. */
export const sandbox = (protocol: string): Opening => ({
  name: "Host", scenario: `cluster ${protocol}\n`, page: `/play/${protocol}`, v: 5, can: 7, num: 1, den: 1, rules: [], lesson: "", key: "",
});

/** Returns an engine of the server's build. Only a room's log names that, so a stranger opens a room. */
export async function siteEngine(): Promise<Engine> {
  const stranger = new Device(), { page } = stranger, engine = new page.Engine();
  const room = await stranger.enter(page.RoomClient, await page.passes.opened(sandbox("twophase")));
  await page.runBuild(engine, buildOf(room.log));
  room.leave();
  return engine;
}

export class Classroom {
  readonly teacher: Participant;
  readonly projector: Participant;
  readonly students: Participant[] = [];
  /** A tab that stays open while the class moves. */
  readonly resultsPage = new Device().page;
  /** The teacher's other device. It keeps whatever version of the plan it last had. */
  #spare = new Device();

  constructor(readonly code: string, path: string, laptop: Device) {
    this.teacher = new Participant("the teacher", "teacher", code, path, laptop);
    this.projector = new Participant("the projector", "projector", code, `/room/${code}/screen`);
  }

  /** Presses "Start class". */
  static async start(engine: Engine, parts: readonly Part[]): Promise<Classroom> {
    const laptop = new Device(), { planRequest, passes, ready } = laptop.page;
    const { request, place } = await planRequest(engine, required("the first part", parts[0]), ready.readyAt(parts, 0));
    const { code } = await passes.opened(request);
    ready.handOn(code, place);
    return new Classroom(code, request.page, laptop);
  }

  get everyone(): Participant[] {
    return [this.teacher, this.projector, ...this.students];
  }

  get online(): Participant[] {
    return this.everyone.filter(({ online }) => online);
  }

  /** The teacher's. */
  get pass(): Pass {
    return required("the teacher's pass", this.teacher.device.page.passes.kept(this.code));
  }

  get plan(): ClassPlan {
    const { room, atTables, device } = this.teacher;
    const formTables = async (): Done => {
      const protocol = this.teacher.path.replace("/roles/", ""), { seats } = await roleplayOf(room.engine, protocol);
      return room.do("tables", { do: protocol, limit: seats.length });
    };
    return new device.page.ClassPlan(room, {
      controls: new Map<string, Step["run"]>([["Everyone", () => room.grant("*", { act: true })], ["Play", () => room.play()]]),
      named: () => true,
      nodes: () => [],
      first: () => (atTables?.tables.n === 0 ? { label: "Start", run: formTables } : undefined),
      seeAt: () => undefined,
    });
  }

  async join(name: string): Promise<void> {
    const phone = new Device(), { code } = this;
    await phone.page.passes.join(code, name);
    this.students.push(new Participant(name, "student", code, `/room/${code}`, phone));
  }

  /** Moves the teacher to the other device with a transfer code. */
  async changeDevice(): Promise<void> {
    const { teacher } = this, { room, device } = teacher;
    room.move();
    await until("the teacher has a transfer code", () => room.moved);
    await this.#spare.page.passes.move(room.moved?.code ?? "");
    device.reload();
    teacher.device = this.#spare;
    this.#spare = device;
    teacher.load(`/room/${this.code}`);
  }

  /** Waits until nothing is in flight, and everyone who is online has folded the server's whole log. */
  async settle(): Promise<void> {
    const length = (): number => this.teacher.room.length;
    const quiet = (): boolean => this.teacher.hasReadPlan && this.online.every((who) => isIdle(who) && who.room.length === length());
    await until("everyone has caught up", async () => {
      if (!quiet()) return false;
      const { n } = await this.resultsPage.records.roomResults(this.pass);
      return quiet() && n === length();
    });
  }
}

function isIdle({ room, submitter, device: { failures, network } }: Participant): boolean {
  if (failures[0]) throw failures[0].why;
  const voting = room.questions.some((q) => q.pending === true || q.is === "closed");
  const attempting = room.state.challenges.some((_, i) => [submitter.attempt(i + 1), submitter.solution(i + 1)].some((sent) => sent?.is === "pending"));
  return room.current && room.sent.length === 0 && network.requests === 0 && !voting && !attempting;
}

/** Runs a command until it ends, its page is left or its engine fails. Returns why it was refused. */
export async function perform(who: Participant, command: Step["run"]): Done {
  const { room } = who;
  let ended = false;
  const done = Promise.resolve(command()).finally(() => (ended = true));
  const left = until("the command has ended", () => ended || who.room !== room || who.device.failures.length);
  return (await Promise.race([done, left])) ?? undefined;
}
