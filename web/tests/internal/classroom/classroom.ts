// A room without a server: the run is real, the people and what the log would say are made up. It answers as the room's core does,
// at once. For pictures and tests: classroom.open({as: "seat"}).

import { features } from "../../../src/assembly/element/features";
import { Engine } from "../../../src/model/engine/engine";
import { Figure } from "../../../src/figure/figure";
import type {
  Ask, Challenge, Clock, Deed, Done, Grant, Letter, Line, Lock, May, Mine, Part, Person, Question, Room, Sent, Trying, Try,
} from "../../../src/clients/room-client/model";
import { show } from "../../../src/assembly/room/faces";
import { nowhere } from "../../../src/clients/room-client/state";
import { styles } from "../../../src/figure/styles";
import { hasFlag, type View } from "../../../src/model/view/view";

const unplanned = { text: "", limits: [], controls: [], selfContained: false };
const ignore = (): undefined => undefined;
const idleAttempt = { opened: "", commands: { restart: ignore, offer: ignore, seek: ignore, step: ignore, point: ignore, act: () => Promise.resolve(undefined) } };

export interface Wish {
  /** Whose face: the teacher's, a student's, the screen's for all. */
  readonly as: "class" | "seat" | "screen";
  /** Which student, by name: Chidi has n4, Bence the network, Eirini looks on. */
  readonly name?: string;
  readonly at?: string;
  readonly line?: Line;
  /** Whether something is asked now, and what was asked before. */
  readonly asked?: "nothing" | "open" | "closed" | "shown";
  readonly tries?: boolean;
  readonly trying?: boolean;
  readonly empty?: boolean;
  /** Names that somebody typed who means no good. */
  readonly hostile?: boolean;
  /** The teacher has the cluster alone: whoever has a node looks on. */
  readonly rests?: boolean;
}

const text = `cluster raft nodes=5 client=1 seed=4
run until=leader
command c1 put key=x value=8
run 90ms
manual n4 on patience=10s
command c1 put key=y value=9
run 70ms
crash n5
run 163ms
hold from=n3 to=n2
run 400ms
`;

const none: May = { act: false, drive: false, teach: false, own: false, lock: [] };

const names = [
  "Ms Okafor", "Alva", "Bence", "Chidi", "Dana", "Eirini", "Femi", "Gao", "Hana", "Ines", "Jonas", "Kofi", "Lena", "Mateo", "Noor", "Olga", "Priya", "Quentin", "Rosa",
  "Sami", "Tove", "Uri", "Vera", "Wanda", "Ximena", "Yusuf", "Zoe", "Amir",
];
const hostile = ["<img src=x onerror=alert(1)>", "\u202Eevil\u202E reversed", "Wolfeschlegelsteinhausenbergerdorff", "Ms Okafor\u200B", "مرحبا بالعالم", "😀😀😀😀😀😀😀😀"];

/** The styles of rooms, as the sources have them. */
declare const __ROOM_STYLES__: string;

class Fake implements Room {
  readonly log = [];
  readonly state = nowhere;
  readonly pass = { code: "KHD472M" };
  readonly engine = new Engine();
  do = (is: string): Done => this.#done(is);
  code = "KHD472M";
  open = true;
  line: Line = { is: "well" };
  current = true;
  me = 1;
  people: Person[];
  rules: readonly string[] = [];
  clock: Clock = { playing: false, num: 1, den: 10, branch: 0 };
  view: View | undefined;
  following = true;
  questions: Question[] = [];
  challenges: Challenge[] = [];
  trying: Trying | undefined;
  attemptAt = (): undefined => undefined;
  sent: Sent[] = [];
  unsent: string[] = [];
  deeds: Deed[] = [];
  agreement = { hash: "7c1ea4f0", is: "same" } as const;
  length = 214;
  lesson = "";
  part: Part | undefined;
  acted: readonly number[] = [];
  keeps = 7 * 24 * 3600;
  moved: { p: number; code: string; until: number } | undefined;
  usual: May = none;
  /** What was asked for, for tests. */
  readonly asked: string[] = [];
  /** When there is something to be seen. */
  ready: Promise<void> = Promise.resolve();
  /** The branches with which scenarios have begun. */
  #begun = [0, 3];
  readonly #watchers = new Set<() => void>();
  #due = 0;
  figure: Figure | undefined;

  constructor(wish: Wish) {
    const all = wish.hostile ? names.map((n, i) => hostile[i - 1] ?? n) : wish.empty ? names.slice(0, 1) : names;
    this.people = all.map((name, i): Person => ({
      p: i + 1, name, tag: Array.from(name.replace(/[^\p{L}]/gu, "")).slice(0, 2).join("").toUpperCase() || "?", may: i ? none : { ...none, act: true, drive: true, teach: true }, nodes: [], out: false, away: false, here: true, hand: false, roam: false,
    }));
    if (!wish.empty) {
      this.#be(2, { may: { ...none, act: true, drive: true, own: true }, nodes: ["n1"] });
      this.#be(3, { may: { ...none, net: 4, lock: ["nodes"] } });
      this.#be(4, { may: { ...none, own: true }, nodes: ["n4"] });
      this.#be(5, { hand: true });
      this.#be(6, { here: false });
      this.#be(7, { on: "n3", roam: true });
      this.#be(9, { apart: true });
    }
    if (wish.empty) this.#begun = [0];
    this.line = wish.line ?? this.line;
    this.me = wish.as === "screen" ? 0 : wish.as === "class" ? 1 : Math.max(2, this.people.findIndex((p) => p.name === (wish.name ?? "Chidi")) + 1);
    if (wish.rests) this.#be(this.me, { may: none });
    const before: Question = { q: 1, text: "Who leads term 1?", options: ["n5", "n4", "Nobody"], free: false, is: "shown", past: true, counts: [15, 5, 4], who: [2, 3, 4], ...(this.me > 1 ? { mine: "n4" } : {}) };
    const open: Question = { q: 2, text: "Who leads term 2?", options: ["n1", "n2", "n4", "Nobody"], free: false, is: wish.asked === "closed" ? "closed" : "open", who: Array.from({ length: 21 }, (_, i) => i + 2) };
    const shown: Question = { ...open, is: "shown", counts: [2, 14, 6, 1], ...(this.me > 1 ? { mine: "n2" } : {}) };
    this.questions = wish.asked === "nothing" || wish.empty ? [] : [before, wish.asked === "shown" ? shown : open];
    if (wish.tries || wish.trying) {
      const tries: Try[] = [{ p: 5, acts: 3, goal: true, checked: true }, { p: 8, acts: 2, goal: true }, { p: 11, acts: 6, goal: false }, { p: 3, acts: 1, goal: false }];
      this.challenges = [{ c: 1, branch: 0, at: { t: 500_000, place: undefined }, goal: "leader n3", allow: "crash=1 hold=2", limit: 4, ...unplanned, tries: this.me === 1 ? tries : [] }];
    }
    if (wish.trying) this.trying = { c: 1, p: this.me, acts: 2, goal: false, kept: true, ...idleAttempt };
  }

  #be(p: number, more: Partial<Person>): void {
    const was = this.people[p - 1];
    if (was) this.people = this.people.map((person, i) => (i === p - 1 ? { ...was, ...more } : person));
  }

  get may(): May {
    return this.people[this.me - 1]?.may ?? none;
  }

  get mine(): readonly Mine[] {
    const { view } = this, ids = this.people[this.me - 1]?.nodes ?? [];
    return view ? view.frame.nodes.filter((n) => ids.includes(n.id)).map((node): Mine => {
      const waits = (node.inbox ?? []).map((m): Letter => {
        const send = view.run.message(m.m)?.send;
        return { ...m, intent: send?.intent ?? "tell", epoch: send?.epoch ?? 0, sent: send?.leaves ?? 0, is: "waits" };
      });
      const flies = view.run.flying(view.k, view.t).filter((f) => f.to === node.id && (f.state === "flying" || f.state === "held") && !waits.some((w) => w.m === f.id)).map((f): Letter => {
        const send = view.run.message(f.id)?.send;
        return { m: f.id, kind: f.kind, from: f.from, text: f.arg, intent: f.intent, epoch: f.epoch, sent: send?.leaves ?? 0, is: f.state === "held" ? "held" : "flies", ...(send ? { lands: send.lands } : {}) };
      });
      return { node, manual: hasFlag(node, "manual"), letters: [...waits, ...flies], timers: node.timers ?? [] };
    }) : [];
  }

  script(): Promise<string> {
    return Promise.resolve(this.view?.session.text ?? "");
  }

  moment(): Promise<string> {
    return this.script();
  }

  async sessions(): Promise<string[]> {
    return [await this.script()];
  }

  get parts(): Part[] {
    return this.#begun.map((branch) => ({ branch, title: this.view?.decl.title ?? "", lesson: "", page: "", view: [], since: 1, hidden: false, shown: branch === this.#begun.at(-1) }));
  }

  watch(heard: () => void): () => void {
    this.#watchers.add(heard);
    return () => this.#watchers.delete(heard);
  }

  tell(): void {
    this.#due ||= requestAnimationFrame(() => {
      this.#due = 0;
      for (const heard of this.#watchers) heard();
    });
  }

  #done(what: string, change: () => void = () => undefined): Done {
    this.asked.push(what);
    change();
    this.tell();
    return Promise.resolve(undefined);
  }

  why(line: string): string | undefined {
    const { may } = this, [verb = ""] = line.split(" "), network = /^(deliver|drop|duplicate|delay|hold|release|cut|partition|heal|link)$/.test(verb);
    const lock: Lock = network ? "network" : verb === "command" || verb === "load" ? "clients" : "nodes";
    if (may.teach) return undefined;
    if (may.lock.includes(lock)) return `The teacher has restricted actions on the ${lock}.`;
    return may.act || (network && may.net !== undefined) ? undefined : "The teacher hasn’t given you permission to do this.";
  }

  play = (): Done => this.#done("play", () => this.figure?.toggle());
  pause = (): Done => this.#done("pause");
  speed = (num: number, den: number): Done => this.#done(`speed ${num}/${den}`);
  until = (goal: string, again?: boolean): Done => this.#done(`until ${goal} ${again}`, () => (this.clock = { ...this.clock, until: { goal, again: again ?? false, found: false } }));
  async act(line: string): Done {
    this.asked.push(line);
    const refused = await this.figure?.act(line);
    this.tell();
    return refused?.message;
  }
  branch = (): Done => this.#done("branch");
  show = (branch: number): Done => this.#done(`show ${branch}`);
  bring = (): Done => this.#done("bring");
  own = (node: string, p: number): Done => this.#done(`own ${node} ${p}`, () => {
    this.people = this.people.map((x) => ({ ...x, nodes: x.p === p ? [...x.nodes, node] : x.nodes.filter((n) => n !== node), may: x.p === p ? { ...x.may, own: true } : x.may }));
  });
  grant = (to: number | readonly number[] | "*", what: Grant): Done => this.#done(`grant ${String(to)} ${JSON.stringify(what)}`, () => {
    const ids = typeof to === "number" ? [to] : to;
    if (ids === "*") this.usual = { ...none, ...what };
    this.people = this.people.map((x) => ((ids === "*" && !x.may.teach) || (ids !== "*" && ids.includes(x.p)) ? { ...x, out: false, may: { ...none, ...what } } : x));
  });
  sendOut = (p: number): Done => this.#done(`out ${p}`, () => this.#be(p, { out: true, may: none }));
  door = (open: boolean): void => void this.#done(`door ${open}`, () => {
    this.open = open;
    if (open) this.code = "W2NFY9B";
  });
  name = (p: number, name: string): Done => {
    if (this.people.some((x) => x.name === name)) return Promise.resolve(`${name} is somebody else here.`);
    return this.#done(`name ${p} ${name}`, () => this.#be(p, { name }));
  };
  end = (): Done => this.#done("end", () => (this.line = { is: "ended" }));
  copy = (): Done => this.#done("copy");
  command = (): void => void this.#done("command", () => this.figure?.sheet("command", undefined));
  report = (): Promise<string> => Promise.resolve("");
  namesPolls = true;
  publish = (q: number): Done => this.#done(`publish ${q}`);
  ask = ({ text, options, free, named = false }: Ask): Done => this.#done(`ask ${text}`, () => (this.questions = [...this.questions, { q: this.questions.length + 1, text, options, free: free ?? false, named, is: "open", who: [] }]));
  vote = (q: number, x: string): Done => this.#done(`vote ${q} ${x}`, () => (this.questions = this.questions.map((o) => (o.q === q ? { ...o, mine: x } : o))));
  close = (q: number, run?: boolean): Done => this.#done(`close ${q} ${run ?? false}`, () => (this.questions = this.questions.map((o) => (o.q === q ? { ...o, is: "shown", counts: o.options.map((_, i) => (i * 7 + 3) % 11) } : o))));
  lift = (q: number): Done => this.close(q);
  refer = (): Done => this.#done("refer");
  challenge = (goal: string, allow: string, limit: number): Done => this.#done(`challenge ${goal} ${allow} ${limit}`, () => (this.challenges = [...this.challenges, { c: this.challenges.length + 1, branch: 0, at: { t: 0, place: undefined }, goal, allow, limit, ...unplanned, tries: [] }]));
  try = (c: number): Done => this.#done(`try ${c}`, () => (this.trying = { c, p: this.me, acts: 0, goal: false, kept: false, ...idleAttempt }));
  replaySolution = (c: number): Done => this.#done(`replay ${c}`, () => (this.trying = { c, p: this.me, acts: 3, goal: true, kept: true, replay: true, ...idleAttempt }));
  openTry = (c: number, p: number): Done => this.#done(`open ${c} ${p}`, () => (this.trying = { c, p, acts: 3, goal: true, kept: true, ...idleAttempt }));
  present = (): Done => this.#done("present", () => (this.trying = undefined));
  dismissUnsent = (): void => void (this.unsent = []);
  follow = (): void => void this.#done("follow", () => (this.trying = undefined));
  hand = (up: boolean): void => void this.#done(`hand ${up}`, () => this.#be(this.me, { hand: up }));
  move = (p = this.me): void => void this.#done(p === this.me ? "move" : `move ${p}`, () => (this.moved = { p, code: "TQ48RX2", until: Date.UTC(2026, 11, 17, 18, 40) }));
  link = (): void => void this.#done("link", () => void this.figure?.link());
  seeAt = (t: number): void => void this.#done(`see ${t}`, () => this.figure?.seek(t));
  visit = (branch: number): void => void this.#done(`visit ${branch}`);
  keep = (): void => void this.#done("keep");
  resume = (): void => void this.#done("resume", () => (this.line = { is: "well" }));
  leave = (): void => void this.#done("leave");
}

/** Puts a room into the page of one. Gives it, for a test to turn. */
export async function open(wish: Wish): Promise<Fake> {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(__ROOM_STYLES__);
  document.adoptedStyleSheets = [sheet];
  document.querySelector('link[href*="/room-"]')?.remove();
  const room = new Fake(wish), main = document.querySelector("main") as HTMLElement, invitation = document.querySelector<HTMLTemplateElement>("template#invitation");
  const lab = document.createElement("div");
  lab.className = "lab-host";
  const shadow = lab.attachShadow({ mode: "open" });
  shadow.adoptedStyleSheets = [await styles()];
  const figure = new Figure(room.engine, {
    whole: true, name: "raft", text, at: wish.at ?? "500ms", module: "raft", more: undefined, scenario: "", fragment: "",
    alive: () => undefined,
    moved: (view) => {
      room.view = view;
      room.tell();
    },
  }, features);
  room.figure = figure;
  Object.assign(lab, { figure });
  shadow.append(figure.element);
  main.replaceChildren(lab);
  main.dataset["room"] = "on";
  room.ready = new Promise((seen) => {
    const end = room.watch(() => {
      const { k, frame } = figure.element.dataset;
      if (k === undefined || k !== frame) return;
      end();
      seen();
    });
  });
  void figure.start();
  const is = document.querySelector<HTMLElement>("[data-room-is]"), hands = document.querySelector<HTMLElement>("[data-room-hands]");
  if (is && hands) show(room, { main, lab, is, hands, invitation, screen: wish.as === "screen" }, wish.as === "class" ? { room: "r", code: room.code, who: "w", secret: "s" } : undefined);
  return room;
}
