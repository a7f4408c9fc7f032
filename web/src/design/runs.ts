// Runs the design in the page's player. The player computes a run to its end in the background, so the results need no second run. A
// room's run may have other people's actions in it, so there they come from a private run. The figure comes from another bundle, so this
// module imports only its types.

import type { Expectation } from "../engine/answers";
import type { Session } from "../engine/session";
import type { Figure } from "../figure/figure";
import type { Seek, SharedText } from "../room/shared-text";
import { resultsAt, type Count } from "../system/requests";
import { problemOf, type Problem } from "./description";

export type Outcome =
  | { readonly kind: "running" }
  /** The player was given another run before this one had finished. */
  | { readonly kind: "interrupted" }
  | { readonly kind: "refused"; readonly problem: Problem }
  /** stopped: why the run ended before its script did, or "". counts: the requests with each bad outcome. */
  | { readonly kind: "done"; readonly expectations: readonly Expectation[]; readonly stopped: string; readonly counts: Count[] };

class Superseded extends Error {}

export class Runs {
  outcome: Outcome = { kind: "running" };
  /** The label of the other scenario that the player was asked to show, if any. */
  previewed: string | undefined;

  /** The design's run, and its text as the engine prints it. */
  #own: { session: Session; text: string } | undefined;
  #requests = 0;
  #opening = false;
  /** In a room, the private run that is being computed. */
  #private: Session | undefined;
  #previous: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly figure: Figure,
    private readonly shared: SharedText,
    private readonly changed: () => void,
  ) {}

  get session(): Session | undefined {
    return this.figure.player?.session;
  }

  /** Whether the reader has changed the run with the player's own controls. */
  get diverged(): boolean {
    const { session } = this, own = this.#own;
    if (this.#opening || this.previewed !== undefined) return false;
    return this.shared.inRoom ? Boolean(this.figure.basis?.upto) : own !== undefined && (session !== own.session || session.text !== own.text);
  }

  /** Runs the design from 0 s. */
  async run(text: string): Promise<void> {
    [this.outcome, this.previewed] = [{ kind: "running" }, undefined];
    const request = this.#supersede(), { figure, shared } = this;
    await this.#measure(request, async () => {
      let outcome: Outcome | undefined;
      const seek: Seek = async (session) => {
        if (shared.inRoom) outcome = await this.#judgePrivately(session, request);
        return figure.playerOf(session);
      };
      await this.#open(request, seek, (checked) => shared.put(text, checked, (go) => figure.put(text, true, go)));
      return outcome ?? this.#judgeShown();
    });
  }

  /** Takes the run that the player already has as the design's. */
  async adopt(): Promise<void> {
    const request = this.#supersede(), { session, figure } = this;
    [this.outcome, this.previewed] = [{ kind: "running" }, undefined];
    await this.#measure(request, () => (session?.shared ? figure.rehearse(session.opened, (own) => this.#judgePrivately(own, request)) : this.#judgeShown()));
  }

  async preview(text: string, label: string): Promise<void> {
    const request = this.#supersede(), { figure, shared } = this;
    this.previewed = label;
    if (this.outcome.kind === "running") this.outcome = { kind: "interrupted" };
    this.changed();
    await this.#open(request, (session) => Promise.resolve(figure.playerOf(session)), (checked) => shared.showPrivately(text, checked, (go) => figure.put(text, true, go)))
      .catch((e: unknown) => request === this.#requests && figure.failed(e as Error));
  }

  /** Resolves when the player has the last text that it was given. */
  get opened(): Promise<unknown> {
    return this.#previous;
  }

  /** Cancels the requests so far, and returns the number of the next. */
  #supersede(): number {
    this.#private?.close();
    this.#opening = false;
    return ++this.#requests;
  }

  async #measure(request: number, measure: () => Promise<Outcome>): Promise<void> {
    let outcome: Outcome = { kind: "interrupted" };
    const measuring = measure();
    this.changed();
    try {
      outcome = await measuring;
    } catch (e) {
      const problem = problemOf(e);
      if (problem) outcome = { kind: "refused", problem };
      else if (!(e instanceof Superseded)) this.figure.failed(e as Error);
    }
    if (request !== this.#requests) return;
    this.outcome = outcome;
    this.changed();
  }

  async #judgeShown(): Promise<Outcome> {
    const { session } = this;
    if (!session) return { kind: "interrupted" };
    this.#own = { session, text: session.text };
    await session.reachScriptEnd();
    return this.diverged ? { kind: "interrupted" } : judge(session);
  }

  async #judgePrivately(session: Session, request: number): Promise<Outcome> {
    if (request !== this.#requests) throw new Superseded();
    this.#private = session;
    await session.reachScriptEnd();
    return judge(session);
  }

  /** Opens a run in the player, after the earlier ones. Throws Superseded if a later request takes over. */
  #open(request: number, seek: Seek, open: (seek: Seek) => Promise<void>): Promise<void> {
    const check = (): void => {
      if (request !== this.#requests) throw new Superseded();
    };
    this.#opening = true;
    const opened = this.#previous.then(async () => {
      check();
      await open(async (session) => {
        const player = await seek(session);
        check();
        return player;
      });
    }).finally(() => {
      if (request === this.#requests) this.#opening = false;
    });
    this.#previous = opened.catch(() => undefined);
    return opened;
  }
}

/** The outcome of a run that has been computed as far as it will be. */
async function judge(session: Session): Promise<Outcome> {
  const { expectations, ended, more } = session;
  // The engine refuses if this run has been closed in the meantime.
  const results = more ? undefined : await resultsAt(session, session.run.count).catch(() => undefined);
  return results ? { kind: "done", expectations, stopped: ended && ended.reason !== "nothing" ? ended.text : "", counts: results.counts } : { kind: "interrupted" };
}
