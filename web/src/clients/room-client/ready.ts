// The plan for a class, as the run's page has it: the page hands it on to the room that its teacher opens there, with what is asked
// first, and with what the run's script does from then on. The browser stores it, and plan-sync.ts shares it with the room.

import type { Referral } from "./model";
import { kept } from "./passes";
import { Stored } from "./stored";

/** What is asked, or is to be reached by everyone who tries. */
export interface Posed {
  readonly text?: string;
  readonly options?: readonly string[];
  /** Which of them is right, why, and when that is to be seen. Students get these only when the teacher reveals them. */
  readonly right?: string;
  readonly why?: string;
  /** An explanation for each option. */
  readonly whys?: readonly string[];
  readonly see?: string;
  readonly goal?: string;
}

/** A part of a plan: it goes on with a run, or at a lesson's page, or both. */
export interface Part extends Posed {
  readonly name: string;
  readonly minutes?: number;
  /** The scenario, the moment at which it is opened, and that at which it has answered. */
  readonly run?: string;
  readonly at?: string;
  readonly until?: string;
  /** The scenario's branch, unless it is main. */
  readonly branch?: string;
  /** The members of its challenge's entry. Without rules, the challenge is to reach the part's goal. */
  readonly challenge?: {
    readonly text: string;
    readonly options?: readonly string[];
    readonly view?: readonly string[];
    readonly scenario?: string;
    readonly rules?: readonly string[];
  };
  readonly page?: string;
  /** The protocol whose nodes the class plays at tables, in place of a run. */
  readonly roles?: string;
  /** What is shown of the run besides. */
  readonly view?: readonly string[];
  /** The labels of the buttons that the teacher presses, in order. */
  readonly presses?: readonly string[];
}

/** What a scenario does at a moment, µs, when so many of its events have happened. */
export interface Line {
  readonly at: number;
  readonly place?: number;
  readonly do: string;
}

/** What is to come of a scenario with which a room was opened at a moment amid it. */
export interface Script {
  readonly scenario: string;
  readonly lines: readonly Line[];
  /** When it has answered, µs. */
  readonly until: number;
}

export interface Ready extends Posed {
  /** The part that the class is at. */
  readonly part?: number;
  /** How far the teacher is through the part's steps (plan-steps.ts). */
  readonly step?: number;
  readonly plan?: readonly Part[];
  readonly script?: Script | undefined;
  /** Marks the runs that the room has opened for this part (class-plan.ts). */
  readonly visit?: string | undefined;
}

/** A state of the plan, and when it was set, as Date.now() counts. */
export interface Version {
  readonly at: number;
  readonly ready: Ready;
}

/** The versions that this page has seen, by join code. */
const versions = new Map<string, Version>();
const listeners = new Set<() => void>();

/** The page's plan. held names the lesson whose answers it lacks (held-plan.ts). */
export const pagePlan = (): Ready & { readonly held?: string } =>
  JSON.parse(document.querySelector<HTMLElement>("[data-ready]")?.dataset["ready"] ?? "{}") as Ready;

/** What the page has ready. */
export function prepared(): Ready {
  const { plan = [], part = 0 } = pagePlan();
  return plan.length ? readyAt(plan, part) : {};
}

/** What is ready when a class comes to a part of its plan: its question, or that of the next ones that go on with the same run. */
export function readyAt(plan: readonly Part[], part: number): Ready {
  const rest = plan.slice(part), ends = rest.findIndex((p, i) => i > 0 && (p.run ?? p.roles)), { text, options, goal, right, why, whys, see } = rest.slice(0, ends < 0 ? undefined : ends).find((p) => p.text ?? p.goal) ?? {};
  return { ...(text ? { text } : {}), ...(options ? { options } : {}), ...(goal ? { goal } : {}), ...(right ? { right } : {}), ...(why ? { why } : {}), ...(whys ? { whys } : {}), ...(see ? { see } : {}), part, plan };
}

/** Points a class to a part by its name and, with the address of a lesson's section, lets students open that. */
export function referralAt(name: string, page = ""): Referral {
  const [path = "", anchor = ""] = page.split("#");
  return { text: name, lesson: path.slice(path.lastIndexOf("/") + 1), anchor };
}

function storedFor(code: string): Stored<Version> | undefined {
  const pass = kept(code);
  return pass && new Stored(pass.who, "plan");
}

/** Earlier releases kept the plan in the tab. Any other version is newer. */
function fromTab(code: string): Version | undefined {
  try {
    const text = sessionStorage.getItem(`ql-ready-${code}`);
    return text ? { at: 0, ready: JSON.parse(text) as Ready } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns this browser's version of a room's plan. */
export function versionFor(code: string): Version | undefined {
  const version = versions.get(code) ?? storedFor(code)?.read() ?? fromTab(code);
  if (version) versions.set(code, version);
  return version;
}

/** Replaces this browser's version. */
export function adopt(code: string, version: Version): void {
  versions.set(code, version);
  storedFor(code)?.write(version);
}

/** Sets a room's plan and the teacher's place in it. The room gets them once a page is connected to it. */
export function handOn(code: string, ready: Ready): void {
  const was = versionFor(code);
  if (!was && !ready.plan && !ready.script) return;
  adopt(code, { at: Math.max(Date.now(), (was?.at ?? 0) + 1), ready });
  for (const listener of listeners) listener();
}

/** Calls the listener after each handOn. Returns a function that stops this. */
export function onHandOn(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const readyFor = (code: string): Ready => versionFor(code)?.ready ?? {};
