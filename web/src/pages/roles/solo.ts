// Playing alone. The page keeps the deal, and the protocol plays the other seats.

import type { Deal, Roleplay } from "../../base/bridge/schema";
import { Refused } from "../../model/engine/failures";
import * as Say from "../../base/words/roles";
import { Frame } from "./frame";
import type { RolesPage } from "./page";
import { roleplayOf, viewOf } from "./requests";
import { SeatScreen } from "./seat-screen";
import { newDeal, nextSeed, savedGame, saveGame, seatOf, withResult, type SoloGame } from "./solo-game";
import { summaryView } from "./summary";

export class Solo {
  #roleplay: Roleplay | undefined;
  #game: SoloGame | undefined;
  #screen: SeatScreen | undefined;
  /** Counts requests, so that a response is dropped if the player has since done something else. */
  #requests = 0;

  constructor(private readonly page: RolesPage) {}

  /** Continues the saved game, if there is one. Otherwise it loads the engine while the player reads the start screen. */
  async resume(): Promise<void> {
    const { page } = this, saved = savedGame(page.protocol);
    if (!saved) {
      await this.#load();
      return;
    }
    try {
      await page.loading(this.#show(saved));
    } catch (why) {
      if (!(why instanceof Refused)) throw why;
      saveGame(page.protocol, undefined);
    }
  }

  start(seat: number): Promise<void> {
    return this.page.loading(this.#show({ build: __BUILD__, deal: newDeal(this.page.protocol, 0, seat), results: {}, finished: false }));
  }

  /** Drops any pending response, so that it doesn't replace a room's screen. */
  stop(): void {
    this.#requests++;
    this.#game = this.#screen = undefined;
  }

  async #load(): Promise<Roleplay> {
    return (this.#roleplay ??= await roleplayOf(this.page.engine, this.page.protocol));
  }

  /** Makes game the current one, once the engine has accepted it. */
  async #show(game: SoloGame): Promise<void> {
    const { page } = this, request = ++this.#requests, roleplay = await this.#load(), view = await viewOf(page.engine, game.deal, seatOf(game));
    if (request !== this.#requests) return;
    this.#game = view.debrief ? withResult(game, view.debrief) : game;
    saveGame(page.protocol, this.#game);
    if (game.finished) return this.#summarize(roleplay, this.#game);
    const { round, seed } = game.deal, screen = (this.#screen ??= this.#newScreen(roleplay));
    page.show(screen.element);
    screen.show({ roleplay, view, round, seed, caption: Say.round(round + 1, roleplay.rounds.length) });
  }

  async #deal(next: (deal: Deal, seat: number) => Deal): Promise<void> {
    const game = this.#game;
    if (game) await this.#show({ ...game, deal: next(game.deal, seatOf(game)), finished: false });
  }

  #newScreen({ rounds, seats }: Roleplay): SeatScreen {
    return new SeatScreen(this.page, {
      answer: (q, option) => this.#deal((d) => ({ ...d, answers: [...d.answers, { q, option }] })),
      rewind: (keep) => this.#deal((d) => ({ ...d, answers: d.answers.slice(0, keep) })),
      swap: () => this.#deal((d, seat) => newDeal(d.protocol, d.round, (seat + 1) % seats.length, d.seed)),
      next: () => {
        const game = this.#game;
        if (game && game.deal.round + 1 >= rounds.length) return this.#show({ ...game, finished: true });
        return this.#deal((d, seat) => newDeal(d.protocol, d.round + 1, seat, nextSeed(d)));
      },
      leave: () => this.#leave(),
    });
  }

  #summarize(roleplay: Roleplay, { results }: SoloGame): void {
    const { page } = this, leave = (): void => this.#leave(), frame = new Frame(page.title, leave);
    const play = (round: number): void => void this.#deal((d, seat) => newDeal(d.protocol, round, seat, nextSeed(d))).catch((why: unknown) => page.fail(why));
    const summary = summaryView(roleplay, results, page.links(), { play, leave });
    frame.show(summary);
    page.show(frame.element);
    frame.settle(summary.querySelector("h1"));
  }

  #leave(): void {
    this.stop();
    saveGame(this.page.protocol, undefined);
    this.page.showStart();
  }
}
