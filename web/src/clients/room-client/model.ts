// What a room is to whoever shows it: the interface between the room's core (connection, clock, figure) and its faces (the
// class's panel, a phone's tabs, the door). A face reads, draws, and asks; it never talks to the server or to the engine.
//
//   import { kept, join, enter } from "../../assembly/room/door";
//   const pass = kept(code) ?? (await join(code, name));       a Refusal has `say`
//   const room = enter(pass, lab);                             lab: the page's <quorum-lab controls="full" room>, which may be hidden
//   room.watch(() => draw(room));
//
// All that is read is as the room's log says it, but for what is marked "live": that comes from the server as it is, and is gone
// with the connection. Everything is readonly and replaced when it changes, so that a face may compare by identity. Participants,
// questions, challenges and branches are known by their numbers, as package protocols/play/roomlog has them: participants, questions
// and challenges from 1, branches from 0.

import type { Intent, NodeFrame, TimerState, WireMessage } from "../../base/bridge/schema";
import type { Moment } from "../../model/engine/time";
import type { View } from "../../model/view/view";
import type { AttemptCommands } from "../../model/view/attempt-commands";

/** What opens a room again, as the server gives it (package server/rooms/wire). */
export interface Pass {
  readonly room: string;
  /** "KHD472M". Shown in two groups: codeInGroups in ../../assembly/room/code. */
  readonly code: string;
  readonly who: string;
  readonly secret: string;
  /** The ID of the class, if the room is one of its meetings. code is then the class's. */
  readonly class?: string;
}

/** A screen for all to look at: it follows, may do nothing, and counts as nobody. */
export interface Screen {
  readonly code: string;
  /** Whose it is, where this browser has a pass: then it outlives the code. */
  readonly of?: Pass | undefined;
}

/** Why the server did not do it, in a sentence for a person. */
export interface Refusal {
  readonly code: string;
  readonly say: string;
}

/** What becomes of something that is asked for: undefined when it was done (it stands in the log, and counts), else the sentence
 * that says why not. It settles when the log has it, so perhaps not for seconds when the connection is lost: show what is under
 * way by Room.sent, and don't wait for this before you draw. It never rejects. */
export type Done = Promise<string | undefined>;

/** A poll's correct option and its explanations. */
export type Answer = Pick<Question, "right" | "why" | "whys" | "see">;

/** A part of a class plan outside the run: its heading and, if students may open it, a lesson's ID and an anchor on that page. */
export interface Referral {
  readonly text: string;
  readonly lesson: string;
  readonly anchor: string;
}

/** How it is with the connection. What it is called stands in status.ts: lineOf(line).
 *   coming     the first connection, or the load of the log
 *   catching   connected; the run is computed up to where the others are
 *   well       in step
 *   waiting    connected, but nothing has come for a moment: the clock stands until it does
 *   lost       no connection; it is tried again by itself, at `next`
 *   saving     the server waits for its log: what is done now is kept and takes its effect later
 *   down       the server is cut off from its log, or it is full: `say` has its sentence
 *   crowded    the room's log is soon full: who teaches is told so, in `say`
 *   elsewhere  the same person has opened the room in another tab or on another device: Room.resume() takes it back
 *   out        sent out by the teacher
 *   ended      the room has ended: it can still be looked at, and saved
 *   older      it was opened with engines that this page can't run: it can be looked at, and copied: Room.copy()
 *   closed     the server will not have us, for another reason: `say` has its sentence */
export type LineKind = "coming" | "catching" | "well" | "waiting" | "lost" | "saving" | "crowded" | "down" | "elsewhere" | "out" | "ended" | "older" | "closed";

export interface Line {
  readonly is: LineKind;
  /** The server's own sentence, where it gave one. */
  readonly say?: string;
  /** lost: when it is tried again, as performance.now() counts. */
  readonly next?: number;
  /** closed: the reason is the pass. */
  readonly badPass?: boolean;
}

/** What one may do. */
export interface May {
  /** Actions on the cluster. Some classes may be locked all the same, see `lock`. */
  readonly act: boolean;
  /** Play, pause, speed, seek, run until, branch, switch. */
  readonly drive: boolean;
  readonly teach: boolean;
  /** To decide what reaches the nodes that one has. */
  readonly own: boolean;
  /** Classes of actions that are closed: clients, network, nodes, cluster. */
  readonly lock: readonly Lock[];
  /** How many actions on the network are left of the budget that the teacher gave; undefined: no budget bounds them. */
  readonly net?: number;
}

export type Lock = "clients" | "network" | "nodes" | "cluster";

export interface Person {
  /** His number, from 1: 1 is who has opened the room. */
  readonly p: number;
  readonly name: string;
  /** The initials on their avatar, which are unique in the room. */
  readonly tag: string;
  readonly may: May;
  /** Nodes that are his. */
  readonly nodes: readonly string[];
  /** Sent out: he stays in the list only because what he did does. */
  readonly out: boolean;
  /** Their data was deleted. They are out, and can't be readmitted. */
  readonly deleted?: boolean;
  /** By the log: away for so long that his nodes run by themselves. */
  readonly away: boolean;
  /** Live: none of his devices is connected now. */
  readonly here: boolean;
  /** Live. */
  readonly hand: boolean;
  /** Live: he looks at another moment than the others. */
  readonly roam: boolean;
  /** Live: what he looks at, as he has chosen it: a node's id. */
  readonly on?: string;
  /** Live: his screen shows another run than the others', also after it has computed it anew. */
  readonly apart?: boolean;
  /** Live: they look for a bad run. */
  readonly finds?: boolean;
}

export interface Question {
  readonly q: number;
  readonly text: string;
  readonly options: readonly string[];
  /** The teacher's own options, if written answers may join them. */
  readonly offered?: readonly string[];
  /** Other answers than the options count, too. */
  readonly free: boolean;
  /** Teachers see who gave which answer. */
  readonly named?: boolean;
  /**
   * Set if written answers join the options only when a teacher shows them. fixed: how many options are the teacher's. Once the poll is
   * counted, written is the number of written answers, and held the number that are not shown.
   */
  readonly review?: { readonly fixed: number; readonly written: number; readonly held: number };
  /** open: one may answer, and answer again. closed: the answers are being counted. shown: counts and who are there. */
  readonly is: "open" | "closed" | "shown";
  /** As many as options; free answers have been put under them. Only when shown. */
  readonly counts?: readonly number[];
  /** The participants who answered: live to who teaches while it is open, to all when shown. */
  readonly who: readonly number[];
  /** What I have answered, as far as this device knows. */
  readonly mine?: string;
  /** The server has not confirmed `mine` yet. It is resent until it does. */
  readonly pending?: boolean;
  /** An answer of mine that was not counted, because the poll closed first. */
  readonly missed?: string;
  /** The entry that has closed it. */
  readonly closed?: number;
  /** The entry that revealed its answer, or else the one that closed it. */
  readonly answered?: number;
  /** The correct option, once revealed; "?" for an incident without one. And why, and when that is to be seen, µs. */
  readonly right?: string;
  readonly why?: string;
  /** Why each of the other options is wrong, in the order of the options. */
  readonly whys?: readonly string[];
  readonly see?: number;
  /** The run has set out since it was closed, however soon it stood again. */
  readonly ran?: boolean;
  /** The class has seen what came of it, and has gone on. */
  readonly past?: boolean;
}

export interface Challenge {
  readonly c: number;
  readonly branch: number;
  readonly at: Moment;
  /** As an expect line has it after its first word. */
  readonly goal: string;
  /** Budgets: "crash=1 cut=2". */
  readonly allow: string;
  /** How many actions at most; 0: only the budgets bound them. */
  readonly limit: number;
  /** The task and its limits in words, and its controls (see package roomlog). Each is empty unless a class plan supplied it. */
  readonly text: string;
  readonly limits: readonly string[];
  readonly controls: readonly string[];
  /** Whether it has its own scenario, instead of starting from the branch. */
  readonly selfContained: boolean;
  /** Live, to who teaches: everybody's attempt that counts so far. */
  readonly tries: readonly Try[];
}

export interface Try {
  readonly p: number;
  readonly acts: number;
  /** What his browser says; checked: this one has run it again. undefined: not yet. */
  readonly goal: boolean;
  readonly checked?: boolean;
  /** Identifies it to the server. Without one, it is the latest attempt. */
  readonly digest?: string;
}

/** My shortest attempt that has reached a challenge's goal. */
export interface Solution {
  readonly text: string;
  readonly acts: number;
  /** Whether the server has it. */
  readonly saved: boolean;
}

/** My own attempt at a challenge: a run of mine in the figure's place, while the room goes on. What is left of budgets is
 * view.frame.challenge, as in a lesson. */
export interface Trying {
  readonly c: number;
  /** Whose attempt it is: mine, or one that the teacher has opened. */
  readonly p: number;
  readonly acts: number;
  readonly goal: boolean;
  /** Whether the server has it as it is now. */
  readonly kept: boolean;
  /** Its lines, when it was opened. */
  readonly opened: string;
  /** It is my solution, opened again. My latest attempt stays as it is until I act. */
  readonly replay?: boolean;
  /** Why it doesn't reach the goal, once a replay has found that. */
  readonly missed?: string | undefined;
  readonly commands: AttemptCommands;
}

/** A message to a node of mine. */
export interface Letter extends Pick<WireMessage, "m" | "kind" | "from" | "until">, Partial<Pick<WireMessage, "text">> {
  readonly intent: Intent;
  readonly epoch: number;
  /** When it was sent, µs. */
  readonly sent: number;
  /** waits: it is there and waits for a hand. flies: on its way; it may be delivered all the same. held: a rule, or a hand, keeps it. */
  readonly is: "waits" | "flies" | "held";
  /** flies: when it is there by itself, µs. */
  readonly lands?: number;
}

/** A node that is mine. What to do with a letter or a timer: room.act(`deliver ${m}`), `drop ${m}`, `delay ${m} by=20ms`, `fire ${id}
 * ${timer.fire}`; to take it into one's hands, `manual ${id} on patience=600ms`. */
export interface Mine {
  readonly node: NodeFrame;
  /** Whether its messages wait for me. */
  readonly manual: boolean;
  /** Those that wait first, then by when they land. */
  readonly letters: readonly Letter[];
  readonly timers: readonly TimerState[];
}

/** What I have asked for and what is not yet seen: drawn at once, so that a hand is answered. */
export interface Sent {
  readonly k: number;
  /** An action's line, or the entry's kind: play, pause, seek, branch … */
  readonly what: string;
  /** act, or another kind of entry. */
  readonly act: boolean;
  /** waits: no connection. sent: on its way. saved: in the log; the display reaches it in a moment. */
  readonly is: "waits" | "sent" | "saved";
}

/** Something that somebody did, as the timeline bears it. */
export interface Deed {
  /** Its entry in the log. */
  readonly n: number;
  /** Its author; 0: the room itself. */
  readonly p: number;
  readonly line: string;
  readonly at: Moment;
  /** Why the run refused it: then it changed nothing. */
  readonly refused?: string;
}

export interface Clock {
  readonly playing: boolean;
  readonly num: number;
  readonly den: number;
  readonly branch: number;
  /** The goal that the room runs for, or stands at. */
  readonly until?: { readonly goal: string; readonly again: boolean; readonly found: boolean };
}

/** Whether all screens show the same run. */
export interface Agreement {
  /** The hash of the run shown, at the last moment that was compared; "" before the first. */
  readonly hash: string;
  /** same: nobody has said otherwise. checking: this screen differs, and computes its run anew. healed: it did, and all is well.
   * apart: it differs still. others: so many others see something else, to who teaches. */
  readonly is: "same" | "checking" | "healed" | "apart";
}

/** A scenario that the room has had, in the order of the lesson. */
export interface Part {
  /** The branch with which it began: show(branch) turns back to it. */
  readonly branch: number;
  /** What stands over its scenario, or its protocol's. */
  readonly title: string;
  /** The id of the lesson that it belongs to; "": none, or nobody has said so. */
  readonly lesson: string;
  /** The path of the page that shows it; "" if that is the room's own page. */
  readonly page: string;
  /** Panels that the lesson shows of the run besides. */
  readonly view: readonly string[];
  /** The entry with which it began. */
  readonly since: number;
  /** Set if the class plan opened it (class-plan.ts). */
  readonly visit?: string | undefined;
  /** Whether nobody is to see yet what was done to its cluster. */
  readonly hidden: boolean;
  /** Whether it is an incident: its actions are, or were, hidden. */
  readonly incident?: boolean;
  readonly shown: boolean;
}

export interface Ask {
  readonly text: string;
  readonly options: readonly string[];
  readonly free?: boolean;
  readonly named?: boolean;
}

export interface Grant {
  readonly act?: boolean;
  readonly drive?: boolean;
  readonly teach?: boolean;
  readonly own?: boolean;
  readonly lock?: readonly Lock[];
  /** So many actions on the network, shared by those to whom it is given. */
  readonly net?: number;
}

export interface Room {
  /** Calls after each change of anything below, once an animation frame at most; it gives what ends that. */
  watch(heard: () => void): () => void;

  // ---- what there is

  readonly code: string;
  /** The ID of the class, if this is one of its meetings. The class then decides the code, the names and who gets in. */
  readonly classId?: string | undefined;
  /** Whether people can join by the code. */
  readonly open: boolean;
  readonly line: Line;
  /** Whether this page is connected, and has read all of the log that it has been told of. */
  readonly current: boolean;
  /** My number; 0: this is a screen. */
  readonly me: number;
  /** All who ever joined, in that order; person p is people[p - 1]. Who is here: those with `here`. */
  readonly people: readonly Person[];
  /** What I may do. All false for a screen, and after the end. */
  readonly may: May;
  /** What somebody may who joins now; undefined where the room's engines don't tell. */
  readonly usual: May | undefined;
  /** Rules of the opening: "adopt": whoever may act may take a node that nobody has. "freeze": at high speed an act stops the room. */
  readonly rules: readonly string[];
  readonly clock: Clock;
  readonly parts: readonly Part[];
  /** The id of the lesson that the run belongs to; "": none, or nobody has said so. */
  readonly lesson: string;
  /** The part that is shown. */
  readonly part: Part | undefined;
  /** The branches in which I have done something. */
  readonly acted: readonly number[];
  /** The moment that the figure shows: cluster, run, declaration; undefined until there is one. It changes with each frame drawn. */
  readonly view: View | undefined;
  /** Whether the figure shows what the others see, and not a moment that I have gone to by myself. */
  readonly following: boolean;
  /** Whether it shows a run that I have found. */
  readonly aside?: boolean;
  readonly mine: readonly Mine[];
  readonly questions: readonly Question[];
  /** Whether a poll has been started since this page joined the room. */
  readonly polledSinceJoining?: boolean;
  /** Where the teacher has pointed the class, until the next poll or run. */
  readonly referral?: Referral | undefined;
  /** Those of the scenario shown. */
  readonly challenges: readonly Challenge[];
  readonly trying: Trying | undefined;
  /** Undefined if I have made no attempt at a challenge, as far as this device knows. */
  attemptAt(c: number): { readonly solution: Solution | undefined } | undefined;
  readonly sent: readonly Sent[];
  /** A sentence for each thing that was not sent, until dismissUnsent(). */
  readonly unsent: readonly string[];
  /** What was done in the branch shown, in its order. */
  readonly deeds: readonly Deed[];
  readonly agreement: Agreement;
  /** Entries in the log, of 50,000. */
  readonly length: number;
  /** For how many seconds the room is kept once nobody is there. */
  readonly keeps: number;
  /** After move(): the code for the other device, until when it holds (Date.now()), and whose place it gives. */
  readonly moved: { readonly p: number; readonly code: string; readonly until: number } | undefined;

  /** Why I may not do an action now, in a sentence; undefined when I may. For buttons: absent, or disabled with that as their title. */
  why(line: string): string | undefined;

  // ---- what can be done. The figure's own controls do the same by themselves: a face needs these only for controls of its own.

  play(): Done;
  /** At the moment that I see. */
  pause(): Done;
  /** num µs of the run in den µs of real time; each from 1 to 100. */
  speed(num: number, den: number): Done;
  /** again: the room waits for people: it stops whenever the goal is reached, and goes on when an owner has acted. */
  until(goal: string, again?: boolean): Done;
  /** A line of a scenario, done where the room stands. */
  act(line: string): Done;
  /** Opens, in the figure, what clients and nodes can be told to do. */
  command(): void;
  /** A branch from the moment that I see; everybody goes there. */
  branch(): Done;
  show(branch: number): Done;
  /** Everybody comes to the moment that I see, in the branch that I see. */
  bring(): Done;

  /** Gives a node to a participant; 0 takes it away. To take a free one, with the rule adopt: own(node, me). */
  own(node: string, p: number): Done;
  /** What they may do from here on, instead of what they could do. */
  grant(to: number | readonly number[] | "*", what: Grant): Done;
  sendOut(p: number): Done;
  /** Gives the room another code, or with open false none: whoever has the one that it had can't join by it. */
  door(open: boolean): void;
  name(p: number, name: string): Done;
  end(): Done;
  /** Opens another room, with this page's engines, from the moment that I see, and goes there. */
  copy(): void;

  /** Whether polls can be named, and their written answers reviewed. In a room from an earlier release they can't. */
  readonly namesPolls: boolean;
  ask(question: Ask): Done;
  /** Shows written answers to everyone, without their authors. */
  publish(q: number, answers: readonly { readonly text: string; readonly count: number }[]): Done;
  /** An option, or free text. May be changed until the question is closed. Settles at once: see Question.pending. */
  vote(q: number, x: string): Done;
  /** Ends the answers and shows them. run: and lets time go on. */
  close(q: number, run?: boolean): Done;
  /** Reveals a poll's answer, and closes the poll if it is open. In an incident, it also shows what was done to the cluster. */
  lift(q: number, answer: Answer): Done;
  /** Points the class to a part of its plan that the run doesn't show. */
  refer(to: Referral): Done;

  /** Everyone tries, from the moment that I see. */
  challenge(goal: string, allow: string, limit: number): Done;
  /** Begins my attempt, or goes on with it, in the figure's place. */
  try(c: number): Done;
  /** Puts my solution into my figure. */
  replaySolution(c: number): Done;
  /** Puts somebody's attempt that counts into my figure. */
  openTry(c: number, p: number): Done;
  /** Makes the attempt that my figure shows a branch of the room, for all to see. */
  present(): Done;

  /** Back to what the others see, from an attempt or from a moment of my own. */
  follow(): void;
  /** Raises my hand, or takes it down. */
  hand(up: boolean): void;
  /** Asks for a code by which another device takes this one's place; or, for who teaches, that of somebody who has lost theirs. It comes
   * as `moved`. */
  move(p?: number): void;
  /** The run as a scenario: the branch shown, up to where it stands. */
  script(): Promise<string>;
  /** What I see, an attempt too, as a scenario that ends at that moment. */
  moment(): Promise<string>;
  /** All that was done in the room: for each scenario that it has had, one with all its branches. */
  sessions(): Promise<readonly string[]>;
  /** Puts a link to what I see on the clipboard, or shows it to be copied. */
  link(): void;
  /** Shows me a moment, whatever the others see. */
  seeAt(t: number): void;
  /** Once the room has ended: shows me another of its branches. */
  visit(branch: number): void;
  /** Once the room has ended: has this browser keep what was done in it. */
  keep(): void;
  /** For who wants to know why this screen differs: the run as a scenario, and over it what was compared. */
  report(): Promise<string>;
  dismissUnsent(): void;
  /** Connects now, after elsewhere or lost. */
  resume(): void;
  /** Leaves the room, and forgets the pass. */
  leave(): void;
}
