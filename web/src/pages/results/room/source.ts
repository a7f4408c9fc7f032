// A room as a source of the results grid. It joins the log, which the room's engine folds, with what the server stores beside it.

import type { Roleplay } from "../../../base/bridge/schema";
import { h, setText } from "../../../base/dom/dom";
import { Engine } from "../../../model/engine/engine";
import { roleplayOf } from "../../roles/requests";
import { Views } from "../../roles/room/views";
import { runBuild } from "../../../clients/room-client/engines";
import { ofKind, type Entry } from "../../../clients/room-client/frames";
import type { Pass, Refusal } from "../../../clients/room-client/model";
import { attemptText, deleteStudent, roomResults, type RoomResults } from "../../../assembly/room/records";
import { buildOf, partsOf, questionsOf } from "../../../clients/room-client/state";
import * as Say from "../../../base/words/room-results";
import { Words } from "../../../base/words/room-results";
import { confirmed, part } from "../detail";
import type { Source } from "../model";
import { challengeSection } from "./challenges";
import { Claims, type Claim } from "./claims";
import type { RoomColumn, Section, Students } from "./columns";
import { Feed } from "./feed";
import { History, type Occasion } from "./history";
import { pollSection } from "./polls";
import { Replays } from "./replays";
import { roundSection } from "./rounds";
import { headlineOf } from "./scores";

/** Changes are batched for this long, in ms. */
const buildDelay = 30;
const notTeacher = "no right";

/** Everything that is derived from one log. */
interface Reading {
  readonly log: readonly Entry[];
  readonly history: History;
  readonly replays: Replays;
  /** Whether the room's own engines are running. Others could give an attempt or a round another result. */
  readonly exact: boolean;
  /** The links to polls: a string once it is ready. */
  readonly links: Map<Occasion, string | undefined>;
}

/** For a class's meeting. The source's names are then participant numbers, and include students who were sent out. */
export interface AsMeeting {
  /** The meeting was over before the source opened, even if its log doesn't say so. */
  readonly ended: boolean;
}

export class RoomSource implements Source {
  names: readonly string[] = [];
  columns: readonly RoomColumn[] = [];
  title: string | undefined;
  headline: string | undefined;
  replay: string | undefined;
  incomplete: string | undefined;
  /** The whole log has been read, and every attempt and round in it has been judged. */
  complete = false;
  readonly #trouble = h("p", { class: "doubt", role: "status" });
  readonly #removedNote = h("p", { class: "dim" });
  readonly #removed = h("div", { class: "ql-removed" }, this.#removedNote, confirmed(Words.deleteRemoved, Words.deleteRemovedQuestion, () => this.#deleteRemoved()));
  readonly controls = h("div", { class: "ql-room-notes" }, this.#trouble, this.#removed);

  readonly #engine = new Engine();
  readonly #feed: Feed;
  readonly #views = new Views(this.#engine, () => this.#buildSoon(), () => this.#fail());
  readonly #claims = new Claims((attempt) => this.#check(attempt), () => this.#checkNext());
  readonly #games = new Map<string, Roleplay | undefined>();
  #reading: Reading | undefined;
  #students: Students = new Map();
  #steps = Promise.resolve();
  #building = false;
  #failed = false;
  #closed = false;
  #entriesRead = 0;

  /** changed says whether the source has caught up with the room, or can't. */
  constructor(private readonly pass: Pass, results: RoomResults, private readonly changed: (settled: boolean) => void, private readonly meeting?: AsMeeting) {
    this.#feed = new Feed(pass, results, () => {
      this.#steps = this.#steps.then(() => this.#read()).then(() => this.#checkNext(), () => this.#fail());
    });
  }

  studentControls(name: string, shownName: string): HTMLElement | undefined {
    const p = this.#students.get(name);
    if (p === undefined) return undefined;
    const remove = (): Promise<void> => deleteStudent(this.pass, p).then(() => this.#feed.fetch());
    return part(Words.thisRoom, "", h("p", { class: "dim" }, Words.deleteAbout), confirmed(Words.deleteData, Say.deleteQuestion(shownName), remove));
  }

  async #deleteRemoved(): Promise<void> {
    for (const { p, removed } of this.#feed.results.people) if (removed) await deleteStudent(this.pass, p);
    await this.#feed.fetch();
  }

  close(): void {
    this.#closed = true;
    this.#feed.close();
    this.#reading?.replays.close();
    this.#engine.restart();
  }

  async #read(): Promise<void> {
    const { log } = this.#feed;
    if (log.length === 0) return;
    if (this.#reading?.log !== log || this.#failed) {
      const exact = await runBuild(this.#engine, buildOf(log)), history = new History(this.#engine);
      await history.read(log);
      this.#reading?.replays.close();
      this.#reading = { log, exact, history, replays: new Replays(log), links: new Map() };
      this.#failed = false;
    }
    await this.#reading.history.read(log);
    this.#entriesRead = this.#reading.history.state.n;
  }

  #fail(): void {
    this.#failed = true;
    this.#buildSoon();
  }

  #checkNext(): void {
    if (this.#closed) return;
    const known = this.#reading?.exact ? this.#reading.history.challenges.length : 0;
    this.#claims.next(this.#feed.results.attempts.filter(({ c }) => c <= known));
    this.#buildSoon();
  }

  async #check({ c, p, digest }: Claim): Promise<boolean | undefined> {
    const text = await attemptText(this.pass, c, p, digest), challenge = this.#reading?.history.challenges[c - 1];
    return challenge && this.#reading?.replays.check(challenge, c, text);
  }

  #roleplay(protocol: string): Roleplay | undefined {
    if (!this.#games.has(protocol)) {
      this.#games.set(protocol, undefined);
      roleplayOf(this.#engine, protocol).then((game) => {
        this.#games.set(protocol, game);
        this.#buildSoon();
      }, () => this.#fail());
    }
    return this.#games.get(protocol);
  }

  /** The link to the run at poll q, or undefined until it is ready. A headline does without one that fails. */
  pollLink(q: number): string | undefined {
    const poll = this.#reading?.history.polls[q - 1];
    if (!this.#reading || !poll) return undefined;
    const { links, replays } = this.#reading;
    if (!links.has(poll)) {
      links.set(poll, undefined);
      replays.pollLink(poll).then((href) => {
        links.set(poll, href);
        this.#buildSoon();
      }, () => undefined);
    }
    return links.get(poll);
  }

  #sections({ log, history, replays, exact }: Reading): Section[] {
    const { results } = this.#feed, { state } = history, students = this.#students;
    const polls = questionsOf(state, new Map(), log).flatMap((question, i) => {
      const occasion = history.polls[i], stored = results.polls[i];
      return occasion && stored ? [{ question, occasion, results: stored }] : [];
    });
    const challenges = history.challenges.map((occasion, i) => {
      const { goal = "", text = "" } = ofKind(log[occasion.n - 1], "challenge") ?? {};
      return { c: i + 1, occasion, goal, task: text };
    });
    return [
      pollSection(polls, students, state.ended || this.meeting?.ended === true, (poll) => replays.pollLink(poll)),
      challengeSection(challenges, students, {
        all: results.attempts,
        holds: (attempt) => this.#claims.holds(attempt),
        text: ({ c, p, digest }) => attemptText(this.pass, c, p, digest),
        link: (c, text) => replays.attemptLink(history.challenges[c - 1] as Occasion, c, text),
      }),
      roundSection(history.plays, students, {
        roleplay: (protocol) => this.#roleplay(protocol),
        view: (deal, seat) => (exact ? this.#views.of(deal, seat) : undefined),
        link: (scenario) => replays.scenarioLink(scenario),
      }),
    ];
  }

  #buildSoon(): void {
    if (this.#building) return;
    this.#building = true;
    setTimeout(() => {
      this.#building = false;
      if (!this.#closed) this.#build();
    }, buildDelay);
  }

  #build(): void {
    const reading = this.#reading, { results } = this.#feed;
    const listed = results.people.filter(({ teaches, removed }) => !teaches && (!removed || this.meeting));
    this.#students = new Map(listed.map(({ name, p }) => [this.meeting ? String(p) : name, p]));
    const sections = reading ? this.#sections(reading) : [];
    const trouble = this.#feed.trouble ?? (this.#failed ? Words.engineFailed : reading?.exact === false ? Words.otherBuild : undefined);
    this.#views.sweep();
    this.names = [...this.#students.keys()];
    this.columns = sections.flatMap((s) => s.columns).sort((a, b) => a.n - b.n);
    this.title = reading && partsOf(reading.history.state, reading.log).find((p) => p.visit ?? p.shown)?.title;
    const { text, poll = 0 } = headlineOf(this.columns.map(({ sheet }) => sheet)) ?? {};
    this.headline = text;
    this.replay = this.pollLink(poll);
    this.incomplete = [trouble, ...sections.map((s) => s.incomplete)].filter(Boolean).join(" ") || undefined;
    const caughtUp = !this.#feed.trouble && !this.#failed && this.#entriesRead >= results.n;
    this.complete = caughtUp && !sections.some((s) => s.incomplete);
    const removed = results.people.filter((person) => person.removed).length;
    setText(this.#trouble, trouble ?? "");
    setText(this.#removedNote, Say.removedStudents(removed));
    this.#removed.hidden = removed === 0;
    this.changed(trouble !== undefined || (reading?.history.state.n ?? 0) >= results.n);
  }
}

/** Rejects with a Refusal unless the pass is a teacher's. */
export async function roomSource(pass: Pass, changed: () => void): Promise<Source> {
  const results = await roomResults(pass).catch((why: Refusal) => {
    throw why.code === notTeacher ? { ...why, say: Words.teachersOnly } : why;
  });
  return new Promise((resolve) => {
    const source: Source = new RoomSource(pass, results, (settled) => {
      if (settled) resolve(source);
      changed();
    });
  });
}
