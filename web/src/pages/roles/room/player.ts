// A player's phone at a table: the seat screen, and what the others add to it. They time each other out, and one may start the next
// round while another is still reading.

import type { RoundTurn, RoundView, Table, TableMember } from "../../../base/bridge/schema";
import { h } from "../../../base/dom/dom";
import { isReported } from "../../../clients/room-client/delivery";
import { elapsed } from "../../../clients/room-client/elapsed";
import { Stored } from "../../../clients/room-client/stored";
import * as Say from "../../../base/words/tables";
import { Words } from "../../../base/words/tables";
import { nextSeed } from "../solo-game";
import { SeatScreen } from "../seat-screen";
import type { Face, Game } from "./game";
import { toolbarPlace } from "./toolbar";
import { namedNotice, Notice, trouble, type Message } from "./notice";
import { countdown, mateAction, type Wait } from "./patience";
import { Reading, type Shown } from "./reading";
import { reasonsFor, withReasons, type Reason } from "./reasons";
import { summaryScreen } from "./summary";
import { namesAt, placeOf, wasTimedOut } from "./tables";

/** In ms: how long a choice is in flight before the screen says so, how long a refusal stays, and the pause between two timeouts of one question. */
const sendingAfter = 400, refusalFor = 8000, retryAfter = 2000;

export class Player implements Face {
  readonly #screen: SeatScreen;
  readonly #reading: Reading;
  readonly #notice = this.#newNotice();
  readonly #offer = h("button", { type: "button", class: "ql-b", "data-do": "protocol", click: () => this.#letProtocolDecide("table") }, Words.letProtocol);
  /** The table and its view, as the screen last showed them. A press refers to these. */
  #seen: { table: Table; view: RoundView } | undefined;
  /** The table's open question. */
  #open: { table: Table; turn: RoundTurn } | undefined;
  /** Set while the player reads the summary. */
  #summary: { readonly notice: Notice; element?: HTMLElement | undefined } | undefined;
  #sending: { label: string; at: number } | undefined;
  #refusal: { text: string; at: number } | undefined;
  #timeout = { question: "", at: 0 };

  /** who: the ID in the player's pass. */
  constructor(private readonly game: Game, who: string) {
    this.#reading = new Reading(new Stored(who, "deal"));
    this.#screen = new SeatScreen(game.page, {
      answer: (q, option) => this.#answer(q, option),
      next: () => this.#next(),
      rewind: (keep) => this.#deal(({ deal: { round, seed }, shift }) => ({ round, seed, shift, keep })),
      swap: () => this.#deal(({ deal: { round, seed }, shift }) => ({ round, seed, shift: shift + 1 })),
    }, { button: toolbarPlace(), notice: this.#notice.element });
  }

  update(): HTMLElement | undefined {
    const { room, roleplay, views } = this.game, place = placeOf(room.tables, room.me);
    if (!place) return undefined;
    const { table, member } = place, live = views.of(table.deal, member.seat);
    const shown = this.#reading.shown(room.tables.n, table, member.seat, table.of !== room.tables.n && room.log[table.of - 1]?.by === room.me), view = views.of(shown.deal, shown.seat);
    // A round that was cut short has no debrief to keep.
    if (shown.since && view && !view.debrief) this.#continue();
    this.#open = live?.turn && { table, turn: live.turn };
    const chooser = table.members.find((m) => m.seat === live?.turn?.seat), wait = chooser && this.#waitFor(table, chooser), mine = chooser === member;
    const action = wait && !mine && room.current ? mateAction(wait) : "wait";
    if (action === "decide") this.#letProtocolDecide(wait?.absent ? "offline" : "timeout");
    if (!view || !live) return undefined;

    const mates = table.members.filter(({ p }) => p !== room.me && room.people[p - 1]?.here).length;
    const message = this.#message(table, shown, mine, mine && wait ? countdown(wait, mates) : undefined);
    this.#seen = { table, view };
    if (!view.debrief) this.#summary = undefined;
    const summary = this.#summarize(table, message);
    if (summary) return summary;
    this.#notice.show(message);
    this.#screen.element.toggleAttribute("data-behind", shown.since !== undefined);
    this.#screen.element.toggleAttribute("data-sending", this.#sending !== undefined);
    this.#screen.show({
      view: withReasons(view, reasonsFor(room.log, table.table, shown.of, shown.deal, shown.seat)),
      roleplay, round: shown.deal.round, seed: shown.deal.seed, names: namesAt(room.tables, table, shown.shift),
      caption: room.tables.tables.length > 1 || room.isClass ? Say.caption(table.table, member.name) : member.name,
      waiting: action === "offer" ? this.#offer : undefined,
    });
    return this.#screen.element;
  }

  #newNotice(): Notice {
    return new Notice(h("button", { type: "button", class: "ql-b main", "data-do": "continue", click: () => this.#continue() }, Words.continue));
  }

  /** Returns the summary, if the player has asked for it and it is ready. */
  #summarize(table: Table, message: Message | undefined): HTMLElement | undefined {
    const summary = this.#summary, play = (round: number, swaps = 0): void => void this.#deal(({ deal, shift }) => ({ round, seed: nextSeed(deal), shift: shift + swaps }));
    if (!summary) return undefined;
    summary.element ??= summaryScreen(this.game, table, { play, leave: () => play(0, 1) }, () => ({ button: toolbarPlace(), notice: summary.notice.element }));
    summary.notice.show(message);
    summary.element?.toggleAttribute("data-behind", message?.kind === "behind");
    return summary.element;
  }

  #waitFor(table: Table, chooser: TableMember): Wait {
    const { room } = this.game, { absences } = room;
    return { waited: room.waited(table), connected: absences.connected, absent: absences.of(chooser.p), away: chooser.away, timedOut: wasTimedOut(room.log, room.tables, table, chooser) };
  }

  /** The most urgent thing to say. left: the seconds on this player's countdown. */
  #message(table: Table, { since, seat }: Shown, myTurn: boolean, left: number | undefined): Message | undefined {
    const { line } = this.game.room, sending = this.#sending, refusal = this.#refusal, offline = trouble(line);
    const timer = left === undefined || offline ? undefined : left ? Say.decidesIn(left) : Words.decidesSoon;
    const { log, me, isClass, people } = this.game.room, dealt = log[table.of - 1];
    const byTeacher = isClass && dealt?.is === "deal" && people[(dealt.by ?? 0) - 1]?.may.teach;
    const started = (byTeacher ? Say.teacherStarted : Say.startedRound)(table.deal.round + 1);
    if (since) {
      const moved = since === "round" ? started : since === "swap" ? Words.swapped : Words.rewound;
      return { kind: "behind", text: [moved, offline?.text ?? (myTurn && Words.yourTurn)].filter(Boolean).join(" "), timer };
    }
    if (sending && line.is === "lost") return { kind: "offline", text: Say.sendsLater(sending.label) };
    if (offline) return offline;
    if (sending) return elapsed() - sending.at > sendingAfter ? { kind: "sending", text: Say.sending(sending.label) } : undefined;
    if (timer) return { kind: "countdown", text: Words.yourTurn, timer };
    if (refusal && elapsed() - refusal.at < refusalFor) return { kind: "refused", text: refusal.text };
    if (seat < 0) return { kind: "waiting", text: Words.seatNextRound };
    if (byTeacher && table.deal.answers.length === 0) return { kind: "waiting", text: started };
    // A late arrival never saw the lobby, which says this too.
    return log.some((e) => e.is === "choice" && e.by === me && e["do"]) ? undefined : { kind: "named", text: namedNotice(isClass) };
  }

  async #answer(q: number, option: string): Promise<void> {
    const { room } = this.game, { table, view } = this.#seen ?? {}, turn = view?.turn;
    // The screen keeps an answered question until the next view is ready.
    if (!table || turn?.q !== q || this.#open?.turn !== turn) return;
    const label = turn.offers?.find((o) => o.option === option)?.label ?? option;
    [this.#sending, this.#refusal] = [{ label, at: elapsed() }, undefined];
    const refused = await room.do("choice", { table: table.table, of: table.of, q, seat: turn.seat, do: option });
    [this.#sending, this.#refusal] = [undefined, refused ? { text: Say.notCounted(label, refused), at: elapsed() } : undefined];
    room.changed();
  }

  /** Other phones may do the same, so a refusal is no news. */
  #letProtocolDecide(why: Reason): void {
    if (!this.#open) return;
    const { table: { table, of }, turn: { q, seat } } = this.#open, question = `${of} ${q}`;
    if (question === this.#timeout.question && elapsed() - this.#timeout.at < retryAfter) return;
    this.#timeout = { question, at: elapsed() };
    void this.game.room.do("choice", { table, of, q, seat, text: why });
  }

  async #next(): Promise<void> {
    const { room, roleplay } = this.game, round = (this.#seen?.table.deal.round ?? 0) + 1;
    if (round < roleplay.rounds.length) return this.#deal(({ deal, shift }) => ({ round, seed: nextSeed(deal), shift }));
    this.#summary = { notice: this.#newNotice() };
    room.changed();
  }

  async #deal(next: (table: Table) => { round: number; seed: number; shift: number; keep?: number }): Promise<void> {
    const { room } = this.game, table = this.#seen?.table;
    if (!table) return;
    const refused = await room.do("deal", { table: table.table, of: table.of, ...next(table) });
    if (!refused || isReported(refused)) return;
    // A table-mate may have pressed first. This player has finished reading too.
    if (placeOf(room.tables, room.me)?.table.of !== table.of) return this.#continue();
    this.#refusal = { text: refused, at: elapsed() };
    room.changed();
  }

  #continue(): void {
    this.#reading.continue();
    this.#refusal = this.#summary = undefined;
    this.game.room.changed();
  }
}
