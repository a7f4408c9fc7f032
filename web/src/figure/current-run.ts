// The run that a figure shows, and where it comes from. The opener replaces it, and everything else only reads it.

import type { Session } from "../model/engine/session";
import type { Player } from "../model/playback/player";
import { Alone, type Executor, type ExecutorHost } from "./executor";
import type { FigureOptions } from "./options";

export class CurrentRun {
  /** The player's session, except while the engine restarts: then it is undefined, and the player stays. */
  session: Session | undefined;
  player: Player | undefined;
  executor: Executor;
  /** Whether the reader has replaced the page's scenario. */
  own = false;
  /** The page's scenario as the engine prints it. It equals the session's text until the reader changes the run. */
  #originalText: string | undefined;
  readonly #host: ExecutorHost;
  readonly #options: FigureOptions;

  constructor(host: ExecutorHost, options: FigureOptions) {
    this.#host = host;
    this.#options = options;
    this.executor = new Alone(host);
  }

  /** Closes the session, and takes a player's run in its place. Without an executor, that run is not shared. */
  replace(player: Player, own: boolean, executor: Executor = new Alone(this.#host)): void {
    const { session } = player;
    this.session?.close();
    this.own = own;
    this.session = session;
    this.player = player;
    this.executor = executor;
    this.#originalText = session.opened === this.#options.text ? session.text : undefined;
  }

  /** The name of the built-in scenario that the run comes from; "" if the reader supplied it. */
  get origin(): string {
    return this.own ? "" : this.#options.scenario;
  }

  /** Whether the run is the built-in scenario, unmodified. */
  get untouched(): boolean {
    const { session } = this;
    if (session?.shared) return this.origin !== "" && this.executor.untouched === true;
    return session !== undefined && this.origin !== "" && this.addressed && session.text === this.#originalText;
  }

  /** Whether the page's URL can refer to the run. In a room it refers to the room instead. */
  get addressed(): boolean {
    return !this.executor.refuses && !this.session?.shared;
  }

  /** Whether Play starts from the beginning. In a sandbox it continues the run, if it can. */
  get replays(): boolean {
    const { player } = this;
    if (!player?.atEnd || player.start) return false;
    return !this.#options.sandbox || player.session.over(player.k, player.session.run);
  }

  /** The scenario and the moment: enough to restore the figure later. */
  get left(): Pick<FigureOptions, "text" | "at" | "scenario"> | undefined {
    const t = this.player?.t ?? 0, { session } = this;
    return session && {
      text: session.text,
      at: t ? `${Math.round(t)}us` : this.#options.at,
      scenario: session.text === this.#originalText ? this.origin : "",
    };
  }
}

/** The current run, for code that doesn't open runs. */
export type ShownRun = Readonly<Omit<CurrentRun, "replace">>;
