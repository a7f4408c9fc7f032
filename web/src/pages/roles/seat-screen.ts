// One player's screen for a round: its intro, the node with its questions, and the debrief. It shows a View and reports what the player
// presses. It doesn't know where the Deal is kept, so solo play and rooms share it.

import type { Debrief, Roleplay, RoundView } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";
import * as Say from "../../base/words/roles";
import { Words } from "../../base/words/roles";
import { debriefView } from "./debrief";
import { decidedNotice } from "./decided";
import { Frame, type RoomParts } from "./frame";
import { NodeScreen } from "./node-screen";
import type { RolesPage } from "./page";
import { replayLink } from "./replay-link";

export interface SeatState {
  roleplay: Roleplay;
  /** A view without a node is a spectator's. */
  view: RoundView;
  /** The deal's round and seed. A new round, seed or seat begins with the intro, unless the player has already chosen in it. */
  round: number;
  seed: number;
  /** At the right of the header: "Table 2 · Ana". */
  caption: string;
  /** The players' names by seat, for the debrief. */
  names?: readonly (string | undefined)[] | undefined;
  /** Shown in the waiting state. Pass the same element each time, and it keeps its focus. */
  waiting?: HTMLElement | undefined;
}

/** The screen ignores presses while an action's promise is pending, and the page reports a rejection. A missing action has no button. */
export interface SeatActions {
  answer(q: number, option: string): void | Promise<void>;
  /** "Next round", or "Finish" after the last one. */
  next?(): void | Promise<void>;
  /** keep: the number of answers to keep. */
  rewind?(keep: number): void | Promise<void>;
  swap?(): void | Promise<void>;
  /** "Leave", in the header. */
  leave?(): void;
}

export class SeatScreen {
  /** Pass it to RolesPage.show. */
  readonly element: HTMLElement;
  readonly #frame: Frame;
  #state: SeatState | undefined;
  /** Identifies the round, seed and seat whose intro the player has passed. */
  #begun = "";
  /** Identifies the intro or debrief on display. */
  #shown = "";
  #node: NodeScreen | undefined;
  #busy = false;

  constructor(
    private readonly page: RolesPage,
    private readonly actions: SeatActions,
    room?: RoomParts,
  ) {
    this.#frame = new Frame(page.title, actions.leave?.bind(actions), room);
    this.element = this.#frame.element;
  }

  /** Call it as often as you like: only what has changed is redrawn. */
  show(state: SeatState): void {
    this.#state = state;
    const { view, round, seed, caption, names } = state, deal = JSON.stringify([round, seed, view.node?.seat]);
    this.#frame.setCaption(caption);
    this.#frame.setNote(decidedNotice(view.node?.messages ?? []));
    if (deal !== this.#begun) this.#node = undefined;
    if (!view.node || view.node.messages.some((m) => m.kind === "choice")) this.#begun = deal;
    const { debrief } = view;
    if (deal !== this.#begun) this.#replace(deal, () => this.#intro(state, deal));
    else if (debrief) this.#replace(JSON.stringify([deal, debrief, names]), () => this.#debrief(state, debrief));
    else this.#showNode(state);
  }

  #replace(key: string, make: () => HTMLElement): void {
    if (key === this.#shown) return;
    this.#shown = key;
    this.#node = undefined;
    const content = make();
    this.#frame.show(content);
    this.#frame.settle(content.querySelector("h1"));
  }

  #intro({ roleplay: { rounds, seats, guarantee }, round, view }: SeatState, deal: string): HTMLElement {
    const seat = seats[view.node?.seat ?? -1];
    const click = (): void => {
      this.#begun = deal;
      if (this.#state) this.show(this.#state);
    };
    return h("div", { class: "rp-intro" },
      h("p", { class: "rp-eyebrow" }, Say.round(round + 1, rounds.length)),
      h("h1", { tabindex: -1 }, rounds[round]?.title), h("p", { class: "rp-lede" }, rounds[round]?.intro),
      seat && h("div", { class: "rp-role" }, h("h2", {}, Say.youAre(seat.role)), h("p", {}, seat.job)),
      h("div", { class: "rp-guarantee" }, h("h2", {}, Words.guarantee), h("p", {}, guarantee)),
      h("button", { type: "button", class: "ql-b main", "data-do": "start", click }, Words.start));
  }

  #showNode({ roleplay, view: { node, turn }, waiting }: SeatState): void {
    this.#shown = "";
    const screen = (this.#node ??= new NodeScreen(roleplay.seats[node?.seat ?? -1], (q, option) => this.#act(() => this.actions.answer(q, option))));
    this.#frame.show(screen.element);
    if (screen.showTurn(turn, node?.down ?? false, waiting)) this.#frame.settle(screen.heading);
    if (node) this.#frame.announce(screen.showNode(node));
  }

  #debrief({ roleplay: { seats, rounds }, round, view, names = [] }: SeatState, debrief: Debrief): HTMLElement {
    const { actions } = this, violated = debrief.verdict === "violated" && !!actions.rewind;
    const button = (name: string, label: string, main: boolean, action: () => unknown): HTMLElement =>
      h("button", { type: "button", class: main ? "ql-b main" : "ql-b", "data-do": name, click: () => this.#act(action) }, label);
    const more = h("div", { class: "rp-others" }, actions.swap && button("swap", Words.swap, false, () => actions.swap?.()));
    // The debrief is complete without the link, which a browser without compression streams can't make.
    replayLink(this.page, debrief.scenario).then((link) => more.append(link), () => undefined);
    return debriefView(debrief, { seats, seat: view.node?.seat ?? -1, names }, h("div", { class: "rp-actions" },
      actions.rewind && button("rewind", Words.rewind, violated, () => actions.rewind?.(debrief.rewind)),
      actions.next && button("next", round + 1 < rounds.length ? Words.next : Words.finish, !violated, () => actions.next?.())), more);
  }

  async #act(action: () => unknown): Promise<void> {
    if (this.#busy) return;
    this.#busy = true;
    this.element.setAttribute("aria-busy", "true");
    try {
      await action();
    } catch (why) {
      this.page.fail(why);
    } finally {
      this.#busy = false;
      this.element.removeAttribute("aria-busy");
    }
  }
}
