// Derives the state of the diagram's boxes and arrows from the recorded run, a few times a second.

import type { DesignComponent, Frame, Stage, StageLine } from "../../../base/bridge/schema";
import { signal } from "@preact/signals-core";
import { interval } from "../../../model/engine/bulk-traffic";
import type { View } from "../../../model/view/view";
import { stageOf } from "../../../features/system/requests";
import type { BoxState, Live, MachineState } from "../playback";
import { trafficOf, trafficWindow } from "./traffic";

const updateMs = 250, logUpdateMs = 700;
const logCells = 3;

/** The machines that are cut off from most of the others. */
function cutOff({ nodes, links = [], regions = [] }: Frame): Set<string> {
  const members = (name: string): readonly string[] => regions.find((r) => r.name === name)?.nodes ?? [name], lost = new Map<string, Set<string>>();
  const add = (a: string, b: string): unknown => lost.set(a, (lost.get(a) ?? new Set<string>()).add(b));
  for (const { from, to } of links.filter((l) => l.state === "cut")) {
    for (const a of members(from)) {
      for (const b of members(to)) {
        add(a, b);
        add(b, a);
      }
    }
  }
  return new Set([...lost].filter(([, peers]) => peers.size > nodes.length / 2).map(([id]) => id));
}

/** A frame names two regions if all links between them are cut, and otherwise their machines. */
function cutRegions({ links = [], regions = [] }: Frame): [string, string][] {
  const cut = new Set(links.filter((l) => l.state === "cut").flatMap((l) => [`${l.from} ${l.to}`, `${l.to} ${l.from}`]));
  return regions.flatMap((a, i) => regions.slice(i + 1)
    .filter((b) => a.nodes.length && b.nodes.length && (cut.has(`${a.name} ${b.name}`) || a.nodes.every((m) => b.nodes.every((n) => cut.has(`${m} ${n}`)))))
    .map((b): [string, string] => [a.name, b.name]));
}

function machinesOf({ frame, session }: View): Map<string, MachineState> {
  const cut = cutOff(frame), { charge } = session;
  return new Map(frame.nodes.map(({ id, status, flags = [] }) => {
    const down = flags.includes("crashed") || flags.includes("ended");
    const health = down ? "down" : flags.includes("paused") ? "paused" : cut.has(id) ? "cut" : flags.includes("slow") ? "slow" : "up";
    // A system prefixes a status with its part's name.
    return [id, { health, status: status.slice(status.indexOf(".") + 1), leads: !down && charge.has(status) }];
  }));
}

/** One replicated log, with each machine's line of it. */
type Log = readonly [title: string, lines: ReadonlyMap<string, StageLine>];

/** The first log that has lost entries, or else the first that at least two of a part's machines have. */
function logOf(stage: Stage, machines: readonly string[]): Log | undefined {
  const logs = new Map<string, Map<string, StageLine>>();
  for (const card of stage.cards) {
    for (const widget of [card, ...(card.parts ?? [])].flatMap((c) => c.widgets ?? []).filter((w) => w.kind === "log")) {
      for (const line of widget.lines ?? []) {
        const own = machines.includes(card.id), machine = own ? card.id : machines.find((m) => m === line.name || m.endsWith(`.${line.name}`));
        const title = (own ? line.name || widget.name : widget.name || card.title) ?? "";
        if (machine) logs.set(title, (logs.get(title) ?? new Map<string, StageLine>()).set(machine, line));
      }
    }
  }
  const replicated = [...logs].filter(([, lines]) => lines.size > 1);
  return replicated.find(([, lines]) => [...lines.values()].some((l) => l.gone?.length || l.cells.some((c) => c.mark === "lost"))) ?? replicated[0];
}

/** A Kafka broker leads some partitions and follows others, so beside a log it gets its role in that log. */
function showLog([title, lines]: Log, machines: Map<string, MachineState>): BoxState["log"] {
  for (const [id, { role, shape }] of lines) {
    const machine = machines.get(id);
    if (machine && role && machine.health !== "down") machines.set(id, { ...machine, status: role, leads: shape === "double" });
  }
  return { title, rows: new Map([...lines].map(([id, line]) => [id, line.cells.slice(-logCells)])) };
}

export class LiveState {
  readonly live = signal<Live | undefined>(undefined);
  #next: [View, readonly DesignComponent[], string] | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #publishedKey = "";
  #log: { box: string; key: string; log: Log | undefined } | undefined;
  #asking = false;

  /** selected: the name of the selected box, or "". */
  update(view: View, components: readonly DesignComponent[], selected: string): void {
    // A log needs a replay, so an unselected queue shows one only while playback is paused.
    const queue = view.playing ? undefined : components.find((c) => c.role === "queue" && c.machines.length > 1);
    this.#next = [view, components, components.some((c) => c.name === selected && c.engine) ? selected : (queue?.name ?? "")];
    this.#schedule();
  }

  /** Forgets the run, which is no longer shown. */
  clear(): void {
    [this.#next, this.#log, this.#publishedKey, this.live.value] = [undefined, undefined, "", undefined];
  }

  #schedule(): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#next) this.#publish(...this.#next);
    }, this.#next?.[0].playing ? updateMs : updateMs / 4);
  }

  #publish(view: View, components: readonly DesignComponent[], selected: string): void {
    const machines = machinesOf(view), traffic = this.#traffic(view, components), boxes = new Map<string, BoxState>();
    for (const { name, machines: own } of components) {
      const group = (view.frame.stage?.groups ?? view.frame.boxes)?.find((g) => g.name === name), up = own.filter((m) => machines.get(m)?.health !== "down").length;
      const mark = group ? group.mark : up === own.length ? "" : up ? "doubt" : "undone", log = name === selected && this.#log?.box === name && this.#log.log && showLog(this.#log.log, machines);
      boxes.set(name, { note: group?.note ?? "", tone: mark === "undone" || mark === "lost" ? "fault" : mark === "doubt" ? "warning" : "", ...(log && { log }) });
    }
    const live = { machines, boxes, traffic, cuts: cutRegions(view.frame) }, key = JSON.stringify(live, (_, v: unknown) => (v instanceof Map ? [...v] : v));
    if (key !== this.#publishedKey) [this.#publishedKey, this.live.value] = [key, live];
    const part = components.find((c) => c.name === selected && c.engine && c.machines.length > 1);
    if (part) void this.#fetchLog(view, part);
  }

  #traffic({ session: { run }, t }: View, components: readonly DesignComponent[]): Map<string, number> {
    // Whole intervals only, since an interval's totals come with its last event.
    const end = Math.floor(t / interval) * interval - 1;
    return trafficOf(run.events.slice(run.countAt(end - trafficWindow), run.countAt(end)), new Map(components.flatMap((c) => c.machines.map((m) => [m, c.name] as const))));
  }

  async #fetchLog({ session, k, playing }: View, { name, machines }: DesignComponent): Promise<void> {
    const key = `${session.id} ${k} ${name}`;
    if (this.#asking || key === this.#log?.key) return;
    this.#asking = true;
    // The engine refuses if the run has been replaced, or lacks the part.
    const stage = await stageOf(session, k, name, () => this.#next?.[0].session === session && this.#next[2] === name).catch(() => undefined);
    this.#log = { box: name, key, log: stage && logOf(stage, machines) };
    this.#schedule();
    setTimeout(() => {
      this.#asking = false;
      this.#schedule();
    }, playing ? logUpdateMs : 0);
  }
}
