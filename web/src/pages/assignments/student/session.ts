// A student's state in an assignment: who they are, what they handed in, and how the page's work relates to the server's newest text.
//
// Each write names the text that it replaces, and the server refuses it as stale if another device has written since. Requests take
// turns, so each builds on the last. Nothing here touches the DOM, and web/tests/handintest tests it without a browser.
// A page describes its work as a `Work`, and calls `offerHandIn`.
//
// - A receipt appears only after the server's response, and only if its SHA-256 matches the text that was sent.
// - After a timeout or a rate limit, the page says that the work is not handed in yet. It retries the same text until it is closed.
//   Any other refusal leaves the work unchanged.
// - The browser stores a student's key before it joins, so that request can be repeated too.
// - If a write is stale and there are unsaved changes, the student chooses a version, and the other goes to the draft store.
// - The tabs of a browser share the work and the record, so they count as one device.
// - Nothing is sent while the work may be the previous student's.
// - A room's shared text is never saved as a student's draft.

import { textMax } from "../../../base/bridge/coursework-limits";
import type { Browser } from "../../../base/drafts/browser";
import type { Draft } from "../../../base/drafts/draft";
import { Drafts } from "../../../base/drafts/drafts";
import type { Refusal } from "../../../clients/room-client/model";
import * as Say from "../../../base/words/hand-in";
import { Words } from "../../../base/words/hand-in";
import type { About, Own, Receipt, Student, StudentKey } from "../api";
import type * as Api from "../api";
import { sha256 } from "../../grading/sha256";
import type { Work } from "./model";
import { browserStore, type Saved, type Store } from "./saved";
import { Shelf } from "./shelf";

export interface Environment {
  readonly api: Pick<typeof Api, "about" | "join" | "own" | "saveDraft" | "handIn">;
  readonly browser: Browser;
  /** Starts a timer, and returns a function that cancels it. */
  after(ms: number, run: () => void): () => void;
  /** 26 to 64 random letters and digits. */
  newKey(): string;
  /** This browser's student key for a class. */
  classKey(course: string): string | undefined;
  /** Makes it this browser's student key for the assignment's class. */
  keepClassKey(about: About, key: string): void;
  /** Gives the student a text that there is no room to store. */
  rescue(text: string): void;
  /** Reloads the page, because the stored work has become another student's. */
  restart(): void;
}

/** The latest press of Hand in. waiting: it has failed so far, and will be repeated. */
export type Attempt =
  | { readonly is: "sending" }
  | { readonly is: "waiting" | "refused"; readonly why: Refusal }
  | { readonly is: "received"; readonly receipt: Receipt };

/** The server's newest text, which differs from the page's and did not come from here. */
export interface Conflict {
  readonly text: string;
  readonly receipt: Receipt;
}

const timeoutMs = 15_000, draftDelayMs = 20_000, maxBackoffMs = 15_000;
/** How long a hand-in waits for a draft that is being saved. */
const draftPatienceMs = 1000;
const maxSent = 50;
/** Browsers refuse a keepalive request of more than 64 KiB. */
const maxKeepaliveBytes = 60_000;

const bytes = (text: string): number => new TextEncoder().encode(text).length;
export const isTemporary = ({ code }: Refusal): boolean => code === "down" || code === "rate";
const folded = (name: string): string => name.toLowerCase().replace(/\s/g, "");

export const lastSubmission = (s: Student | undefined): Receipt | undefined => ((s?.late?.attempt ?? 0) > (s?.onTime?.attempt ?? 0) ? s?.late : s?.onTime);
const newest = (own: Own): Receipt | undefined => own.draft ?? lastSubmission(own);

export class Session {
  /** Called after every change of state. */
  changed: () => void = () => undefined;
  attempt: Attempt | undefined;
  conflict: Conflict | undefined;
  /** Why the latest request other than a hand-in failed. */
  problem: Refusal | undefined;
  /** The assignment has been deleted, or is for other work. Nothing is sent any more. */
  closed: "gone" | "elsewhere" | undefined;
  /** Whether the browser has stored the student's key. */
  remembered = true;

  readonly #store: Store;
  readonly #drafts: Drafts;
  /** This tab's copy of the record. */
  #saved: Saved;
  /** Whether the browser has stored that copy. Otherwise it is the only good one. */
  #stored = true;
  /** Whether another tab agreed with the server during the latest request. Its response may then be out of date. */
  #overtaken = false;
  #queue: Promise<unknown> = Promise.resolve();
  #hashed = { text: "", hash: sha256("") };
  #cancelSync: (() => void) | undefined;
  #wake: (() => void) | undefined;
  /** Identifies the hand-in that is in flight or waiting. */
  #delivery: symbol | undefined;
  #ended = false;
  /** Aborts the latest request. */
  #abort: AbortController | undefined;
  /** The same, for the latest request that saved a draft. */
  #abortDraft: AbortController | undefined;

  constructor(readonly id: string, readonly work: Work, private readonly env: Environment) {
    this.#drafts = new Drafts(work.name, env.browser);
    this.#store = browserStore(id, env.browser);
    this.#saved = this.#store.read();
    if (this.about && this.about.work !== work.name) this.closed = "elsewhere";
    work.onChange(() => this.catchUp());
  }

  get about(): About | undefined {
    return this.#saved.about;
  }

  get me(): Student | undefined {
    return this.#saved.me;
  }

  get key(): StudentKey | undefined {
    const { me } = this.#saved;
    return me && { id: this.id, student: me.student, key: me.key };
  }

  /** The student's key for the assignment's class. The server may not have accepted it yet. */
  get classKey(): string | undefined {
    const course = this.about?.course;
    return course && this.env.classKey(course);
  }

  /** Whether a student can join the class here, by name. Until the server has named the class, it is worth a try. */
  get joinable(): boolean {
    const { about } = this;
    if (!about?.course) return true;
    // After the teacher has locked joining, a request that took effect can be repeated, and a lost record can be reclaimed.
    return Boolean(about.joinable) && (!about.locked || this.joiningAs !== undefined || (this.revoked && Boolean(this.#saved.recordLost)));
  }

  /** The name of a request to join that got no answer. */
  get joiningAs(): string | undefined {
    return this.#saved.joining?.name;
  }

  get revoked(): boolean {
    return this.#saved.revoked ?? false;
  }

  get whyRevoked(): string {
    if (!this.joinable) return this.about?.locked ? Words.revokedAndLocked : Words.notAdmitted;
    return this.#saved.recordLost ? Words.recordLost : Words.revoked;
  }

  /** The work's main draft, which has the replaced versions. The page writes it too, so each use gets a new object. */
  get draft(): Draft {
    return this.#drafts.open();
  }

  /** The name of the previous student, until this one has said whose the work in this browser is. */
  get formerName(): string | undefined {
    return this.key && !this.closed ? this.#saved.former?.name : undefined;
  }

  /** The server's time. */
  get now(): number {
    return this.env.browser.now() + (this.#saved.skew ?? 0);
  }

  get pastDue(): boolean {
    return this.about !== undefined && this.now > this.about.due;
  }

  /** The hash of the page's work. */
  get hash(): string {
    const text = this.work.text();
    if (text !== this.#hashed.text) this.#hashed = { text, hash: sha256(text) };
    return this.#hashed.hash;
  }

  /** Whether the page has work of the student's that the server doesn't. */
  get unsaved(): boolean {
    return !this.work.untouched() && !this.work.borrowed?.() && this.hash !== this.#saved.base;
  }

  get delivering(): boolean {
    return this.#delivery !== undefined;
  }

  /** Call this when the work has changed, or another tab may have changed the record. */
  catchUp(): void {
    this.#readRecord();
    if (this.unsaved) this.#syncLater();
    this.changed();
  }

  /** Fetches the deadline, the receipts and work from other devices. After a temporary failure it tries again later. */
  refresh(): Promise<void> {
    return this.#inBackground(() => this.#pull());
  }

  /** Saves the work as a draft now, if the server doesn't have it. */
  saveDraft(): Promise<void> {
    return this.#inBackground(async () => {
      const { key } = this, text = this.work.text();
      if (!key || !this.unsaved || this.conflict || this.formerName || this.delivering) return;
      const keepalive = bytes(JSON.stringify(text)) < maxKeepaliveBytes;
      await this.#write(text, (base, init) => {
        this.#abortDraft = this.#abort;
        return this.env.api.saveDraft(key, text, base, { ...init, keepalive });
      });
      this.problem = undefined;
      if (this.unsaved) this.#syncLater();
    });
  }

  /** Joins under a name. Rejects with a Refusal. */
  join(name: string): Promise<void> {
    return this.#inTurn(() => this.#join(name));
  }

  /**
   * Continues as the student of a private link. If this browser has another student's key, it changes nothing and returns false.
   * Rejects with a Refusal.
   */
  openLink(link: StudentKey): Promise<boolean> {
    return this.#inTurn(async () => {
      const own = await this.#request((init) => this.env.api.own(link, undefined, init));
      this.#describe(own.about);
      if (await this.#hasOtherStudent(own.student, link.key)) return false;
      this.#accept(own, link.key);
      this.env.keepClassKey(own.about, link.key);
      await this.#reconcile(own, true);
      if (this.unsaved) this.#syncLater();
      return true;
    });
  }

  /** Hands in the work as it is now, and keeps trying while the server is down or busy. name is needed only the first time. */
  async handIn(name = ""): Promise<void> {
    const text = this.work.text(), delivery = Symbol();
    this.stopTrying();
    if (!this.work.untouched()) this.draft.setAside(text);
    this.#delivery = delivery;
    this.#show({ is: "sending" });
    // A slow draft must not make the hand-in late.
    const cancelAbort = this.env.after(draftPatienceMs, () => this.#abortDraft?.abort());
    void this.#queue.then(cancelAbort);
    for (let backoff = 1000; this.#delivery === delivery; backoff = Math.min(2 * backoff, maxBackoffMs)) {
      const outcome = await this.#inTurn(() => this.#deliver(text, name)).then(
        (receipt): Attempt => ({ is: "received", receipt }),
        (why: Refusal): Attempt => ({ is: isTemporary(why) ? "waiting" : "refused", why }));
      if (this.#delivery !== delivery) return;
      if (outcome.is !== "waiting") this.#delivery = undefined;
      this.#show(outcome);
      // With jitter, a class doesn't retry all at once.
      if (outcome.is === "waiting") await this.#sleep(backoff * (0.5 + Math.random() / 2));
    }
    if (this.unsaved) this.#syncLater();
  }

  /** Repeats a waiting hand-in at once. */
  retryNow(): void {
    this.#wake?.();
  }

  /** Stops repeating a hand-in, and forgets its outcome. */
  stopTrying(): void {
    this.#delivery = undefined;
    this.#wake?.();
    this.#show(undefined);
  }

  /** Ends a conflict. The version that loses becomes an earlier version. */
  async resolve(keep: "here" | "server"): Promise<void> {
    const { conflict } = this;
    if (!conflict) return;
    if (keep === "server") await this.#replaceWork(conflict.text);
    else this.#setAside(conflict.text);
    // A page in a room doesn't store what it shows, so its own draft is still the old one.
    if (keep === "here" || !this.work.borrowed?.()) this.#agree(conflict.receipt.sha256);
    this.conflict = undefined;
    if (!this.delivering) this.attempt = undefined;
    this.changed();
    void this.saveDraft();
  }

  /** Ends the question whose the work is. If it is the previous student's, it is hidden until they sign in here again. */
  claim(mine: boolean): void {
    const { former, base = "" } = this.#saved;
    if (!former) return;
    if (!mine && !new Shelf(former.student, this.work.name, this.env.browser).put({ [this.id]: base })) throw { code: "storage", say: Words.cantHide } satisfies Refusal;
    this.#save({ former: undefined, base: "", sent: [] });
    if (!mine) return this.#restart();
    this.#takeShelved();
    this.stopTrying();
    void this.refresh();
  }

  /** The text of a submission. Rejects with a Refusal. */
  submission({ attempt, sha256: hash }: Receipt): Promise<string> {
    return this.#inTurn(async () => {
      const { key } = this, text = key && ((await this.#asStudent((init) => this.env.api.own(key, attempt, init))).text ?? "");
      if (text === undefined || sha256(text) !== hash) throw { code: "replaced", say: Words.versionGone } satisfies Refusal;
      return text;
    });
  }

  /** Puts another version on the page. The current one becomes an earlier version. */
  async restore(text: string): Promise<void> {
    await this.#replaceWork(text);
    this.changed();
  }

  /** Stops sending and storing. */
  end(): void {
    this.#ended = true;
    this.#cancelSync?.();
    this.stopTrying();
  }

  // ---- requests

  async #deliver(text: string, name: string): Promise<Receipt> {
    if (!this.key && name) await this.#join(name, bytes(text) > textMax ? undefined : text);
    else await this.#useClassKey(true);
    const { key } = this;
    if (!key) throw { code: "pass", say: this.whyRevoked } satisfies Refusal;
    const { receipt } = await this.#write(text, (base, init) => this.env.api.handIn(key, text, base, init));
    if (receipt.sha256 !== sha256(text)) throw { code: "damaged", say: Words.damaged } satisfies Refusal;
    this.problem = undefined;
    return receipt;
  }

  async #join(name: string, text?: string): Promise<void> {
    const { joining, revoked, recordLost } = this.#saved;
    // Only its own key gets a lost record back, with its work.
    const lostKey = revoked && recordLost ? this.classKey : undefined;
    const key = joining && folded(joining.name) === folded(name) ? joining.key : (lostKey ?? this.env.newKey());
    this.#save({ joining: { name, key } });
    const own = await this.#request((init) => this.env.api.join(this.id, name, key, init, text)).catch((why: Refusal) => {
      const { about } = this;
      if (why.code === "locked" && about) this.#save({ about: { ...about, locked: true }, joining: undefined });
      throw why;
    });
    this.#accept(own, key);
    this.env.keepClassKey(own.about, key);
    if (!this.formerName) this.#agree("");
  }

  async #hasOtherStudent(student: string, linked: string): Promise<boolean> {
    const key = this.classKey ?? this.key?.key;
    if (!key || key === linked) return false;
    try {
      return (await this.#request((init) => this.env.api.own({ id: this.id, key }, undefined, init))).student !== student;
    } catch (e) {
      if ((e as Refusal).code === "pass") return false;
      throw e;
    }
  }

  /** Sends a text. If another device has written since this one last looked, it sets conflict and rejects. */
  async #write<T extends Own>(text: string, send: (base: string, init: RequestInit) => Promise<T>): Promise<T> {
    if (bytes(text) > textMax) throw { code: "limit", say: Say.tooLarge(bytes(text), textMax) } satisfies Refusal;
    const hash = sha256(text);
    for (let pulled = false; ; pulled = true) {
      if (this.formerName || this.#ended) throw { code: "stale", say: Words.whoseWork } satisfies Refusal;
      this.#save({ sent: [hash, ...(this.#saved.sent ?? []).filter((h) => h !== hash)].slice(0, maxSent) });
      try {
        const own = await this.#asStudent((init) => send(this.#saved.base ?? "", init));
        this.#accept(own);
        if (!this.#overtaken) this.#agree(newest(own)?.sha256 ?? "");
        this.conflict = undefined;
        return own;
      } catch (e) {
        if ((e as Refusal).code !== "stale") throw e;
        // The newer text may be this device's own, from a request whose answer was lost.
        await this.#pull(true);
        if (this.conflict || pulled) throw { code: "stale", say: Words.stale } satisfies Refusal;
      }
    }
  }

  async #pull(writing = false): Promise<void> {
    if (!this.key || !this.about?.course) this.#describe(await this.#request((init) => this.env.api.about(this.id, init)));
    const pulled = await this.#useClassKey(writing);
    const { key } = this;
    if (key && !pulled) {
      const own = await this.#asStudent((init) => this.env.api.own(key, undefined, init));
      this.#accept(own);
      await this.#reconcile(own, false, writing);
    }
    this.problem = undefined;
    if (key && this.unsaved) this.#syncLater();
  }

  /** Signs in with the class's key, if there is one that isn't in use yet. Returns whether it did. */
  async #useClassKey(writing: boolean): Promise<boolean> {
    const key = this.classKey;
    if (!key || key === this.key?.key) return false;
    const own = await this.#request((init) => this.env.api.own({ id: this.id, key }, undefined, init));
    this.#accept(own, key);
    await this.#reconcile(own, true, writing);
    return true;
  }

  /** Compares the server's newest text with the page's. It replaces only work that the student hasn't touched since it was saved. */
  async #reconcile(own: Own & { readonly text?: string }, byLink: boolean, writing = false): Promise<void> {
    const receipt = newest(own), { base, sent = [] } = this.#saved, text = own.text ?? "";
    this.conflict = undefined;
    if (this.closed || this.#ended || this.#overtaken || this.formerName) return;
    if (!receipt) return this.#agree("");
    // The page may have the only copy of what the server has lost.
    const draftLost = own.lostDraft !== undefined && [base, this.hash].includes(own.lostDraft);
    if (receipt.damaged || draftLost) return this.#agree(receipt.sha256);
    const borrowed = this.work.borrowed?.() ?? false, known = receipt.sha256 === base || sent.includes(receipt.sha256);
    if (receipt.sha256 === this.hash && (writing || !borrowed)) this.#agree(receipt.sha256);
    else if (this.work.untouched() && !borrowed && !writing && (byLink || !known)) {
      await this.work.load(text);
      this.#agree(receipt.sha256);
    } else if (receipt.sha256 === base) return; // A request in sent may still arrive.
    else if (known) this.#agree(receipt.sha256);
    else if (this.hash === base && !writing && !borrowed) {
      await this.#replaceWork(text);
      this.#agree(receipt.sha256);
    } else if (writing || !borrowed) this.conflict = { text, receipt };
  }

  /** A request with the stored key. If the key no longer works, the student has to join again or open a new link. */
  async #asStudent<T>(send: (init: RequestInit) => Promise<T>): Promise<T> {
    try {
      return await this.#request(send);
    } catch (e) {
      const { code } = e as Refusal;
      if (code !== "pass" && code !== "lost") throw e;
      const signedOut = { me: undefined, former: this.#saved.former ?? this.#saved.me, revoked: true, recordLost: code === "lost" };
      this.conflict = undefined;
      // Another tab may have opened the new link.
      if (this.#store.read().me?.key === this.#saved.me?.key) this.#save(signedOut);
      else this.#saved = { ...this.#saved, ...signedOut };
      // The refusal has no description, and the deadline or the lock may have changed since the stored one.
      await this.#request((init) => this.env.api.about(this.id, init)).then((about) => this.#describe(about), () => undefined);
      throw { code: "pass", say: this.whyRevoked } satisfies Refusal;
    }
  }

  async #request<T>(send: (init: RequestInit) => Promise<T>): Promise<T> {
    const abort = new AbortController(), cancel = this.env.after(timeoutMs, () => abort.abort());
    const { base } = this.#saved;
    this.#abort = abort;
    try {
      return await send({ signal: abort.signal });
    } catch (e) {
      if ((e as Refusal).code === "gone") this.closed = "gone";
      throw e;
    } finally {
      cancel();
      this.#readRecord();
      this.#overtaken = this.#saved.base !== base;
    }
  }

  #inTurn<T>(task: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(() => (this.#readRecord(), task())).finally(() => this.changed());
    this.#queue = done.catch(() => undefined);
    return done;
  }

  #inBackground(task: () => Promise<void>): Promise<void> {
    return this.#inTurn(async () => {
      if (this.closed || this.#ended) return;
      try {
        await task();
      } catch (e) {
        const why = e as Refusal;
        this.problem = why.code === "stale" ? undefined : why;
        if (isTemporary(why) || why.code === "full") this.#syncLater();
      }
    });
  }

  #syncLater(): void {
    this.#cancelSync ??= this.env.after(draftDelayMs, () => {
      this.#cancelSync = undefined;
      if (this.key && this.unsaved) void this.saveDraft();
      else if (this.problem) void this.refresh();
    });
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const cancel = this.env.after(ms, resolve);
      this.#wake = () => {
        cancel();
        resolve();
      };
    });
  }

  // ---- state

  #show(attempt: Attempt | undefined): void {
    this.attempt = attempt;
    this.changed();
  }

  #describe(about: About): void {
    // Earlier releases stored a key with its assignment only, and no class.
    const assignmentKey = this.about?.course ? undefined : this.key?.key;
    this.#save({ about, skew: about.now - this.env.browser.now() });
    if (assignmentKey && !this.classKey) this.env.keepClassKey(about, assignmentKey);
    if (about.work !== this.work.name) this.closed = "elsewhere";
  }

  #accept({ about, student, name, joined, onTime, late }: Own, key = this.#saved.me?.key ?? ""): void {
    const { me, former = me } = this.#saved, next = { student, name, joined, key, ...(onTime && { onTime }), ...(late && { late }) };
    this.#describe(about);
    if (this.#overtaken && me?.key === key && (lastSubmission(me)?.attempt ?? 0) > (lastSubmission(next)?.attempt ?? 0)) return;
    // A replaced link changes a student's key, and a merge their ID. If both differ, it may be another person.
    const other = former && former.student !== student && former.key !== key ? former : undefined;
    this.remembered = this.#save({ me: next, former: other, joining: undefined, revoked: false });
    if (other && this.work.untouched() && this.draft.earlier.length + this.#drafts.list().length === 0) this.#save({ former: undefined, base: "", sent: [] });
    if (!this.formerName) this.#takeShelved();
  }

  /** Brings back what was hidden when this student signed out. */
  #takeShelved(): void {
    const shelf = new Shelf(this.me?.student ?? "", this.work.name, this.env.browser);
    if (this.closed || this.#ended || !shelf.filled) return;
    if (!this.work.untouched()) this.#setAside(this.work.text());
    const bases = shelf.take();
    if (!bases) return;
    this.#agree(bases[this.id] ?? "");
    this.#restart();
  }

  #restart(): void {
    this.end();
    this.env.restart();
  }

  #agree(base: string): void {
    this.#save({ base, sent: [] });
  }

  async #replaceWork(text: string): Promise<void> {
    if (!this.work.untouched() && this.work.text() !== text) this.#setAside(this.work.text());
    await this.work.load(text);
  }

  #setAside(text: string): void {
    if (!this.draft.setAside(text)) this.env.rescue(text);
  }

  /** Takes over what the student's other tabs have stored. */
  #readRecord(): void {
    const stored = this.#store.read();
    if (this.#ended || !this.#stored || !this.key || stored.me?.key !== this.key.key) return;
    // That tab has chosen a version.
    if (stored.base !== this.#saved.base) this.conflict = undefined;
    this.#saved = stored;
  }

  #save(change: Saved): boolean {
    if (this.#ended) return true;
    this.#saved = { ...this.#saved, ...change };
    const written = this.#store.write({ ...this.#store.read(), ...change });
    this.#stored &&= written;
    return written;
  }
}
