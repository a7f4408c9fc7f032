// A simulated clock, a server with one assignment, and students' devices.

import { Drafts } from "../../src/base/drafts/drafts";
import type { About, Own, Receipt, StudentKey } from "../../src/pages/assignments/api";
import type { Work } from "../../src/pages/assignments/student/model";
import { leaveClass } from "../../src/pages/assignments/student/leave";
import { Session, type Environment } from "../../src/pages/assignments/student/session";
import { sha256 } from "../../src/pages/grading/sha256";
import { status } from "../../src/pages/assignments/student/status";
import { OpenCode } from "../../src/pages/lab/open-code";
import { Profile } from "../internal/profile";

export const starter = "starter", due = 3_600_000;

/** Lets all pending promises settle. */
const settle = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

type Version = Receipt & { readonly text: string };
interface StudentRecord { name: string; key: string; onTime?: Version; late?: Version; draft?: Version | undefined; last?: Version; lostDraft?: string }

/**
 * lost: the request takes effect, but its answer is lost. hangs: it never gets an answer. slow: its answer takes 5 s.
 * Anything else names a refusal.
 */
type Fault = "lost" | "hangs" | (string & {});

export class World {
  now = 0;
  /** Whether students can join the class by the assignment's link. */
  joinable = true;
  locked = false;
  readonly students = new Map<string, StudentRecord>();
  /** What happens to the next requests. "" is a normal one. */
  faults: Fault[] = [];
  readonly requests: string[] = [];
  /** Changes a text in transit. */
  damage = (text: string): string => text;
  readonly timers = new Set<{ at: number; run(): void }>();

  async pass(ms: number): Promise<void> {
    const end = this.now + ms;
    for (;;) {
      await settle();
      const [next] = [...this.timers].sort((a, b) => a.at - b.at);
      if (!next || next.at > end) break;
      this.timers.delete(next);
      this.now = next.at;
      next.run();
    }
    this.now = end;
  }

  newest(student: string): string | undefined {
    const record = this.students.get(student);
    return (record?.draft ?? record?.last)?.text;
  }

  readonly api: Environment["api"] = {
    about: (_, init) => this.#serve("about", init, () => this.#about()),
    join: (_, name, key, init) => this.#serve("join", init, () => {
      if ((this.students.get(name)?.key ?? key) !== key) throw { code: "taken", say: "taken" };
      if (!this.students.has(name)) this.students.set(name, { name, key });
      return this.#own(this.#record({ id: "", key }));
    }),
    own: (me, attempt, init) => this.#serve("own", init, () => {
      const r = this.#record(me);
      return { ...this.#own(r), text: (attempt ? [r.onTime, r.late].find((v) => v?.attempt === attempt)?.text : this.newest(r.name)) ?? "" };
    }),
    saveDraft: (me, text, base, init) => this.#serve("draft", init, () => {
      const r = this.#writable(me, text, base);
      r.draft = r.last?.text === text ? undefined : this.#version(text, 0);
      return this.#own(r);
    }),
    handIn: (me, sent, base, init) => this.#serve("hand-in", init, () => {
      const text = this.damage(sent), r = this.#writable(me, text, base);
      r.draft = undefined;
      if (r.last?.text !== text) r.last = r[this.now > due ? "late" : "onTime"] = this.#version(text, (r.last?.attempt ?? 0) + 1);
      return { ...this.#own(r), receipt: r.last };
    }),
  };

  async #serve<T>(verb: string, init: RequestInit | undefined, handle: () => T): Promise<T> {
    const fault = this.faults.shift();
    this.requests.push(verb);
    if (!fault) return handle();
    if (fault === "slow") {
      const response = handle();
      return new Promise((resolve) => this.timers.add({ at: this.now + 5000, run: () => resolve(response) }));
    }
    if (fault === "lost record") throw { code: "lost", say: fault };
    if (fault === "lost") handle();
    if (fault === "hangs") await new Promise((resolve) => init?.signal?.addEventListener("abort", resolve));
    throw { code: fault === "lost" || fault === "hangs" ? "down" : fault, say: fault };
  }

  #about(): About {
    return { id: "A", work: "lab/x", title: "X", page: "/labs/x", created: 0, due, deletes: 2 * due, locked: this.locked, now: this.now,
      course: "C", joinable: this.joinable };
  }

  #own({ name, onTime, late, draft, lostDraft }: StudentRecord): Own {
    return { student: name, name, joined: 0, about: this.#about(), ...(onTime && { onTime }), ...(late && { late }), ...(draft && { draft }),
      ...(lostDraft && { lostDraft }) };
  }

  #record({ key }: StudentKey): StudentRecord {
    const record = [...this.students.values()].find((r) => r.key === key);
    if (!record) throw { code: "pass", say: "pass" };
    return record;
  }

  #writable(me: StudentKey, text: string, base: string): StudentRecord {
    const record = this.#record(me), newest = this.newest(record.name);
    if (newest !== undefined && newest !== text && sha256(newest) !== base) throw { code: "stale", say: "stale" };
    return record;
  }

  #version(text: string, attempt: number): Version {
    return { at: this.now, attempt, late: this.now > due, sha256: sha256(text), bytes: text.length, text };
  }
}

let keys = 0;

/** A lab's page in one tab. */
export class Device {
  classKey: string | undefined;
  readonly rescued: string[] = [];
  code!: OpenCode;
  session!: Session;
  #listener = (): void => undefined;
  #closed = new AbortController();

  /** clockError: how far this device's clock is ahead, in ms. Tabs of one browser share a profile. */
  constructor(private readonly world: World, private readonly clockError = 0, private readonly workName = "lab/x", readonly profile = new Profile()) {
    this.#start();
  }

  get text(): string {
    return this.code.text;
  }

  get status(): string {
    return status(this.session).text;
  }

  get link(): StudentKey {
    const { key } = this.session;
    if (!key) throw new Error("the device has no key");
    return key;
  }

  type(text: string): void {
    this.code.edit(text);
    this.#listener();
  }

  reload(): Promise<void> {
    this.session.end();
    this.#closed.abort();
    this.#start();
    return this.session.refresh();
  }

  async newTab(): Promise<Device> {
    const tab = Object.assign(new Device(this.world, this.clockError, this.workName, this.profile), { classKey: this.classKey });
    await tab.session.refresh();
    return tab;
  }

  /** Signs out on the class page, and comes back to the lab. Returns whether that worked. */
  async signOut(student: string, choice: "hide" | "erase"): Promise<boolean> {
    const left = leaveClass({ course: "C", key: this.classKey ?? "", student, works: [] }, choice, this.profile.tab());
    if (left) this.classKey = undefined;
    await this.reload();
    return left;
  }

  #start(): void {
    const { world } = this;
    this.#closed = new AbortController();
    const browser = { ...this.profile.tab(this.#closed.signal), now: () => world.now + this.clockError };
    const code = (this.code = new OpenCode(new Drafts(this.workName, browser), starter));
    code.followed = () => this.#listener();
    const work: Work = {
      name: this.workName,
      text: () => code.text,
      untouched: () => code.untouched,
      borrowed: () => code.separate,
      load: (text) => {
        code.replace(text);
        this.#listener();
      },
      onChange: (listener) => void (this.#listener = listener),
    };
    this.session = new Session("A", work, {
      api: world.api,
      browser,
      after(ms, run) {
        const timer = { at: world.now + ms, run };
        world.timers.add(timer);
        return () => void world.timers.delete(timer);
      },
      newKey: () => `key-${++keys}`,
      classKey: () => this.classKey,
      keepClassKey: (_, key) => void (this.classKey = key),
      rescue: (text) => void this.rescued.push(text),
      restart: () => void this.reload(),
    });
    browser.watch(() => this.session.catchUp());
  }
}
