// Grades the submissions of one assignment, each distinct text once. A failure of the grader or the network never becomes a grade.
//
// Each text is graded by the Go graders, in workers in the teacher's browser, with the assignment's secret.
// `quorumlab grade` gives the same grades, which web/tests/browsertest/grading_test.go checks.
//
// - If the material, the text or a module can't be loaded, the submission is not graded, and is retried. Its points are blank, never 0.
// - An endless loop or a huge value fails only that check. A slow program stops at a limit on work that is the same on every machine.
// - If a worker crashes or hangs, the text is graded again with nothing else running. After a second failure it keeps the points of
//   the finished checks, with a note, until the next visit.
// - Grades are cached by assignment, text, spec, secret and build, so a change to any of them grades the work again.
// - A regrade never changes a released grade by itself. The teacher reviews the differences, and chooses which to release.

import { sha256 as fingerprint } from "./sha256";
import { poolSize } from "../../model/engine/pool-size";
import type { Refusal } from "../../clients/room-client/model";
import * as Say from "../../base/words/grading";
import { Words } from "../../base/words/grading";
import { forgetGrades, storedGrades, storeGrade, type StoredGrades } from "./cache";
import { differs, graderVersion, pointsOf } from "./changes";
import { loadGrader } from "./graders";
import type { Grade, Grader, Material } from "./model";
import { Turns } from "./turns";

/** A roster has all of these but the teacher's key. */
export interface Assigned {
  readonly id: string;
  readonly key: string;
  readonly work: string;
  readonly secret: string;
  /** When its grades leave the cache. */
  readonly deletes: number;
}

export interface Submitted {
  readonly sha256: string;
  /** No one waits for this grade, so all others go first, also those of other assignments. */
  readonly background?: boolean;
  /** Fetches the text with its hash, which differs if the student has handed in again. */
  read(): Promise<{ readonly sha256: string; readonly text: string }>;
}

export type Status =
  | { readonly state: "waiting" }
  | { readonly state: "grading"; readonly soFar?: Grade }
  | { readonly state: "graded"; readonly grade: Grade }
  /** Not graded, through no fault of the submission. It is retried. reason is for the teacher. */
  | { readonly state: "failed"; readonly reason: string };

/** One distinct text. */
interface Entry {
  copies: Submitted[];
  status: Status;
  attempt?: AbortController | undefined;
}

interface Prepared {
  readonly material: Material;
  readonly grader: Grader;
  readonly version: string;
  readonly gradedWith: string;
  readonly stored: StoredGrades;
}

/** An error whose message is complete and meant for the teacher. */
class NotGraded extends Error {}

/** The delay before failures are retried doubles from the first to the second, in ms. */
const retryMs = [2000, 60_000] as const;

/** Until a grader has reported, only one runs, or each would download the module. */
let warm = false;
/** All of a page's queues share it. */
const turns = new Turns(() => (warm ? poolSize() : 1));

const messageOf = (e: unknown): string => (e instanceof Error ? e.message : (e as Partial<Refusal> | undefined)?.say ?? String(e));

/** Only with the key does the material of a teacher's own lesson have the correct answers. */
async function fetchMaterial({ id, key, work }: Assigned): Promise<Material> {
  const path = `/assignments/material/${work.split("/").map(encodeURIComponent).join("/")}`;
  const response = await fetch(path, { method: "POST", body: JSON.stringify({ id, key }) }).catch(() => undefined);
  const material = response?.ok ? ((await response.json().catch(() => undefined)) as Material | undefined) : undefined;
  if (typeof material?.spec !== "string") throw new NotGraded(response?.status === 404 ? Words.materialGone : Words.noMaterial);
  return material;
}

async function prepare(assigned: Assigned): Promise<Prepared> {
  const { id, work, secret } = assigned;
  const [material, grader] = await Promise.all([fetchMaterial(assigned), loadGrader(work)]);
  if (!grader) throw new NotGraded(Words.unknownKind);
  // The two URLs have hashes that cover the graders' modules and scripts.
  const version = fingerprint(JSON.stringify([__BUILD__, __POOL_URL__, import.meta.url, work, secret, material.spec]));
  return { material, grader, version, gradedWith: graderVersion(fingerprint(material.spec)), stored: await storedGrades(id, version) };
}

/** Waits when the server limits the rate, which quick gradings can exceed. */
async function readPatiently(copy: Submitted, tries = 5): ReturnType<Submitted["read"]> {
  try {
    return await copy.read();
  } catch (e) {
    if ((e as Partial<Refusal>).code !== "rate" || tries === 1) throw e;
    await new Promise((resume) => setTimeout(resume, 1000));
    return readPatiently(copy, tries - 1);
  }
}

/** Fetches the text from the first copy that still has it. */
async function readText(sha256: string, copies: readonly Submitted[]): Promise<string> {
  let reason: string = Words.replaced;
  for (const copy of copies) {
    try {
      const read = await readPatiently(copy);
      if (read.sha256 === sha256) return read.text;
    } catch (e) {
      reason = Say.unreadable(messageOf(e));
      if ((e as Partial<Refusal>).code === "down" || (e as Partial<Refusal>).code === "rate") break;
    }
  }
  throw new NotGraded(reason);
}

export class GradingQueue {
  readonly #entries = new Map<string, Entry>();
  #prepared: Promise<Prepared> | undefined;
  #canceled = false;
  #pruned = false;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  #retryMs: number = retryMs[0];

  /** changed is called whenever a status changes, which can be many times a second. */
  constructor(private readonly assigned: Assigned, private readonly changed: () => void) {}

  /** Sets all of the assignment's submissions, and grades the new ones in order. The grades of any others are forgotten, in the cache too. */
  set(submissions: readonly Submitted[]): void {
    for (const entry of this.#entries.values()) entry.copies = [];
    for (const s of submissions) {
      const entry = this.#entries.get(s.sha256) ?? { copies: [], status: { state: "waiting" } };
      this.#entries.set(s.sha256, entry);
      entry.copies.push(s);
    }
    const gone = [...this.#entries].filter(([, entry]) => entry.copies.length === 0);
    for (const [sha256, entry] of gone) {
      entry.attempt?.abort();
      this.#entries.delete(sha256);
    }
    if (gone.length > 0 || !this.#pruned) void forgetGrades(this.assigned.id, (sha256) => !this.#entries.has(sha256));
    this.#pruned = true;
    this.#start("waiting");
  }

  status(sha256: string): Status {
    return this.#entries.get(sha256)?.status ?? { state: "waiting" };
  }

  /** Stops all work. Finished grades stay. */
  cancel(): void {
    this.#canceled = true;
    clearTimeout(this.#retryTimer);
    for (const entry of this.#entries.values()) {
      entry.attempt?.abort();
      entry.attempt = undefined;
      if (entry.status.state === "grading") entry.status = { state: "waiting" };
    }
    this.changed();
  }

  #start(state: Status["state"]): void {
    if (this.#canceled) return;
    for (const [sha256, entry] of this.#entries) if (!entry.attempt && entry.status.state === state) void this.#attempt(sha256, entry);
  }

  async #attempt(sha256: string, entry: Entry): Promise<void> {
    const { signal } = (entry.attempt = new AbortController());
    let status: Status;
    try {
      status = { state: "graded", grade: await this.#grade(sha256, entry, signal) };
    } catch (e) {
      status = { state: "failed", reason: e instanceof NotGraded ? e.message : Say.graderFailed(messageOf(e)) };
    }
    if (signal.aborted) return;
    [entry.status, entry.attempt] = [status, undefined];
    if (status.state === "failed") this.#retryLater();
    this.changed();
  }

  async #grade(sha256: string, entry: Entry, signal: AbortSignal): Promise<Grade> {
    const { material, grader, version, gradedWith, stored } = await this.#prepare(), { id, secret, deletes } = this.assigned;
    const known = stored.current.get(sha256);
    if (known && stored.current.delete(sha256)) return known;
    const report = (status: Status): void => {
      if (signal.aborted) return;
      entry.status = status;
      this.changed();
    };
    const progress = (soFar: Grade): void => {
      warm = true;
      turns.wake();
      report({ state: "grading", soFar });
    };
    let text: string | undefined;
    const run = async (): Promise<Grade> => {
      signal.throwIfAborted();
      report({ state: "grading" });
      text ??= await readText(sha256, entry.copies);
      signal.throwIfAborted();
      return grader(material, text, secret, progress, signal);
    };
    let grade = await turns.take(false, run, () => entry.copies.every(({ background }) => background));
    // Another submission may have used up the memory or the cores.
    if (grade.cutOff) {
      report({ state: "waiting" });
      grade = await turns.take(true, run);
    }
    const outdated = stored.outdated.get(sha256);
    grade = { ...grade, gradedWith, earlier: outdated && differs(outdated, grade) ? pointsOf(outdated) : outdated?.earlier };
    // The device may have been the cause, so the next visit tries again.
    if (!grade.cutOff) void storeGrade(id, sha256, version, deletes, grade, () => !signal.aborted && this.#entries.get(sha256) === entry);
    return grade;
  }

  #prepare(): Promise<Prepared> {
    return (this.#prepared ??= prepare(this.assigned).catch((e: unknown) => {
      this.#prepared = undefined;
      throw e;
    }));
  }

  #retryLater(): void {
    if (this.#retryTimer !== undefined) return;
    this.#retryTimer = setTimeout(() => {
      this.#retryTimer = undefined;
      this.#start("failed");
    }, this.#retryMs);
    this.#retryMs = Math.min(2 * this.#retryMs, retryMs[1]);
  }
}
