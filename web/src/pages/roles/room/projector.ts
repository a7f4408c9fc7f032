// The teacher's page in a class, which is meant for the projector: how to join, then a card for each table.

import type { Deal } from "../../../base/bridge/schema";
import { fill, h, setText } from "../../../base/dom/dom";
import { action, showDialog } from "../../../assembly/room/title-row";
import { Words as Roles } from "../../../base/words/roles";
import * as Say from "../../../base/words/tables";
import { Words } from "../../../base/words/tables";
import { debriefView } from "../debrief";
import { Frame } from "../frame";
import { StepList } from "../step-list";
import { hasBegun, type Face, type Game } from "./game";
import { StartButton } from "./lobby";
import { toolbarPlace } from "./toolbar";
import { Notice, trouble } from "./notice";
import { Roster, Ways } from "./people";
import { progressOf, type Progress } from "./progress";
import type { Reason } from "./reasons";
import { RoundPicker } from "./round-picker";
import { formatShown, parseShown } from "./shown-debrief";
import { TableCard } from "./table-card";

/** The most cards in a row. */
const columnsMax = 6;

/** It ignores the players, since someone can join a finished deal. */
const sameRun = (a: Deal, b: Deal): boolean => a.round === b.round && a.seed === b.seed && JSON.stringify(a.answers) === JSON.stringify(b.answers);

export class Projector implements Face {
  readonly #frame: Frame;
  readonly #notice = new Notice();
  readonly #lobby: HTMLElement;
  readonly #board: HTMLElement;
  readonly #parts: readonly { update(): void }[];
  readonly #done = h("h1");
  readonly #list = h("ul", { class: "rp-tables" });
  #cards: TableCard[] = [];
  /** Each table's last known progress. */
  #progress: (Progress | undefined)[] = [];
  /** The entry that formed the tables on display. */
  #formed = 0;
  /** The debrief that the teacher has opened. */
  #debrief: { readonly table: number; readonly deal: Deal; readonly steps: StepList; readonly element: HTMLElement } | undefined;
  /** In the projector view: the teacher's presence, as last applied. */
  #followed = "";

  constructor(private readonly game: Game) {
    const { room, page, roleplay } = game, { teach } = room.may, roster = new Roster(room), ways = new Ways(room), corner = new Ways(room), start = new StartButton(game);
    const firstRound = new RoundPicker(game), laterRound = new RoundPicker(game);
    this.#parts = [roster, ways, corner, start, firstRound, laterRound];
    this.#frame = new Frame(page.title, undefined, { button: toolbarPlace(), notice: this.#notice.element });
    this.#frame.element.classList.add("rp-projector");
    this.#lobby = h("div", { class: "rp-hall" },
      h("section", {}, h("h1", {}, Words.joinOnPhone), ways.element, h("div", { class: "rp-guarantee" }, h("h2", {}, Roles.guarantee), h("p", {}, roleplay.guarantee))),
      h("div", {}, roster.element, teach && firstRound.element, teach && start.element));
    this.#board = h("div", { class: "rp-board" }, h("header", {}, h("div", {}, this.#done, h("p", {}, Words.legend, " ", teach && Words.selectResult), teach && laterRound.element), corner.element), this.#list);
  }

  update(): HTMLElement {
    const { room } = this.game, begun = hasBegun(this.game);
    for (const part of this.#parts) part.update();
    this.#notice.show(trouble(room.line));
    if (begun) this.#updateBoard();
    if (room.may.teach) this.#announceDebrief();
    else if (begun && room.current) this.#followTeacher();
    this.#frame.setCaption(this.#debrief ? Say.debriefOf(this.#debrief.table, this.#debrief.deal.round + 1) : "");
    this.#frame.show(begun ? (this.#debrief?.element ?? this.#board) : this.#lobby);
    return this.#frame.element;
  }

  #updateBoard(): void {
    const { room, roleplay, views } = this.game, { n, tables } = room.tables;
    if (n !== this.#formed) [this.#formed, this.#cards, this.#progress, this.#debrief] = [n, [], [], undefined];
    if (this.#cards.length !== tables.length) {
      this.#cards = tables.map(({ table }, i) => this.#cards[i] ?? new TableCard({ open: (deal) => this.#open(table, deal), unblock: room.may.teach ? () => this.#unblock(i) : undefined }));
      fill(this.#list, ...this.#cards.map((card) => card.element));
      const rows = Math.max(tables.length > 3 ? 2 : 1, Math.ceil(tables.length / columnsMax));
      this.#list.style.setProperty("--columns", String(Math.max(3, Math.ceil(tables.length / rows))));
    }
    tables.forEach((table, i) => {
      const offline = table.members.flatMap(({ p }) => (room.people[p - 1]?.here ? [] : [p]));
      const progress = progressOf(table, roleplay.rounds.length, (deal) => views.of(deal, -1), room.waited(table), offline.length < table.members.length);
      if (!progress) return;
      this.#progress[i] = progress;
      this.#cards[i]?.show(table, progress, offline);
    });
    setText(this.#done, Say.tablesDone(tables.length - this.#unfinished, tables.length));
  }

  /** How many tables have no outcome for the last round yet. */
  get #unfinished(): number {
    return this.game.room.tables.tables.filter((_, i) => !this.#progress[i]?.rounds.at(-1)?.length).length;
  }

  #open(table: number, deal: Deal): void {
    // A table that is past the round has finished or skipped it.
    const playing = this.game.room.tables.tables.filter(({ deal: { round } }, i) => {
      const progress = this.#progress[i];
      return round === deal.round ? progress?.state !== "finished" : round < deal.round && !progress?.rounds[deal.round]?.length;
    }).length;
    if (!playing) return this.#showDebrief(table, deal);
    const show = action(Words.showDebrief, () => {
      dialog.close();
      this.#showDebrief(table, deal);
    }, true);
    const dialog = showDialog(Say.debriefOf(table, deal.round + 1), h("p", {}, Say.stillPlaying(playing)), h("div", { class: "ql-choices" }, show, action(Words.cancel, () => dialog.close())));
    dialog.classList.add("rp-asks");
  }

  /** It names no players, because the class is to discuss the choice and not who made it. */
  #showDebrief(table: number, deal: Deal): void {
    const { room, views, roleplay } = this.game, debrief = views.of(deal, -1)?.debrief;
    if (!debrief) return;
    const click = (): void => {
      this.#debrief = undefined;
      room.changed();
    };
    const back = h("button", { type: "button", class: "ql-b main", "data-do": "back", click }, Words.backToTables), steps = new StepList(debrief, -1, []);
    const element = debriefView(debrief, { seats: roleplay.seats, seat: -1, names: [] }, h("div", { class: "rp-actions" }, back), h("div", { class: "rp-others" }), steps);
    this.#debrief = { table, deal, steps, element };
    room.changed();
    this.#frame.settle(element.querySelector("h1"));
  }

  #dealsAt(table: number): Deal[] {
    const found = this.game.room.tables.tables[table - 1];
    return found ? [...found.played, found.deal] : [];
  }

  /** The index is looked up each time, because a table drops its oldest deals. */
  #announceDebrief(): void {
    const { room } = this.game;
    if (!this.#debrief) return room.setViewing("");
    const { table, deal, steps } = this.#debrief;
    const index = this.#dealsAt(table).findIndex((d) => sameRun(d, deal));
    room.setViewing(index < 0 ? "" : formatShown({ table, index, allSteps: steps.expanded }));
  }

  /** Applies each of the teacher's changes once, so the projector view's own buttons still work. */
  #followTeacher(): void {
    const { room, views } = this.game;
    const viewing = room.people.find((p) => p.may.teach && parseShown(p.on ?? ""))?.on ?? "";
    if (viewing === this.#followed) return;
    const shown = parseShown(viewing);
    if (shown) {
      const deal = this.#dealsAt(shown.table)[shown.index];
      // A later update tries again, once the view is ready.
      if (!deal || !views.of(deal, -1)?.debrief) return;
      this.#showDebrief(shown.table, deal);
      this.#debrief?.steps.expand(shown.allSteps);
    } else {
      this.#debrief = undefined;
    }
    this.#followed = viewing;
  }

  #unblock(i: number): void {
    const { room, views, page } = this.game, table = room.tables.tables[i], turn = table && views.of(table.deal, -1)?.turn;
    if (table && turn) void room.do("choice", { table: table.table, of: table.of, q: turn.q, seat: turn.seat, text: "teacher" satisfies Reason }).then((refused) => refused && page.fail(refused));
  }
}
