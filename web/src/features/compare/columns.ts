// The building blocks of a side-by-side view: a column for each run, and the right-hand run, which has its own session and follows the left
// one's playhead.

import type { Frame } from "../../base/bridge/schema";
import type { Asks, ModuleName } from "../../base/bridge/ask";
import { HiddenFuture } from "../../figure/hidden-future";
import { violationText } from "../../figure/violation";
import { h, setText } from "../../base/dom/dom";
import { icon, type IconName } from "../../drawing/draw/index";
import { bringPicture } from "../../drawing/picture/renderers";
import { Narration } from "../../figure/narration";
import { ended } from "../../model/engine/sentences";
import { Session } from "../../model/engine/session";
import { SpaceTime } from "../../figure/spacetime";
import { Cluster } from "../../figure/cluster";
import { approximateFrame, type Hands, type Part, type View } from "../../model/view/view";
import { Chapters } from "../story/chapters";
import { endingOf, storyUpTo, type PacedStory } from "../../model/view/paced";
import { Scoreboard } from "../story/scoreboard";
import { Teller } from "../../model/playback/teller";

/** What a figure beside a lesson's text shows, and so each of its columns. */
export interface Abridgment {
  readonly trim: (view: View) => View;
  readonly counters: readonly string[] | undefined;
  readonly spacetime: boolean;
}

interface ColumnOptions {
  /** Whether a click on a node opens its menu. */
  readonly menus: boolean;
  readonly abridged: Abridgment | undefined;
}

/** The height that an abridged column's stage aims for, in px. A phone has room for two, one above the other. */
const abridgedStage = { narrow: 270, wide: 420 };

/** One column, with its own heading. */
export class Column {
  readonly count = h("small", { class: "num" });
  readonly narration = new Narration(0);
  readonly stage: Cluster;
  readonly time: SpaceTime;
  readonly element: HTMLElement;
  /** A violation, shown in place of the narration. */
  readonly #violation = h("p", { class: "narr wrong", hidden: true });
  readonly #scoreboard: Scoreboard;
  readonly #parts: readonly Part[];
  readonly #abridged: Abridgment | undefined;

  constructor(hands: Hands, { menus, abridged }: ColumnOptions, label: string, sign: IconName, ...head: Element[]) {
    this.stage = new Cluster(hands, menus, (view) => (view.frame.nodes[9] ? 380 : view.narrow ? 260 : Math.max(226, Math.min(340, innerHeight - 676))));
    this.time = new SpaceTime(hands);
    this.#abridged = abridged;
    this.#scoreboard = new Scoreboard(abridged?.counters);
    if (abridged) {
      this.stage.unscaled = true;
      this.stage.lossless = true;
      this.stage.maxHeight = ({ narrow }) => (narrow ? abridgedStage.narrow : abridgedStage.wide);
    }
    const scoreboard = abridged?.counters?.length === 0 ? null : this.#scoreboard;
    const chapters = abridged ? null : new Chapters(hands), time = abridged?.spacetime === false ? null : this.time;
    this.#parts = [scoreboard, chapters, this.stage, this.narration, time].filter((part) => part !== null);
    this.element = h(
      "section",
      { class: "half", "aria-label": label },
      h("div", { class: "ql-h" }, icon(sign), ...head, this.count),
      scoreboard?.element,
      chapters?.element,
      this.stage.element,
      this.narration.element,
      this.#violation,
      time?.element,
    );
  }

  update(view: View): void {
    const violation = violationText(view);
    this.#violation.hidden = !violation;
    this.narration.element.hidden = !!violation;
    setText(this.#violation, violation ? ended(violation) : "");
    const { stage, score, counters, nodes } = view.frame;
    this.element.classList.toggle("staged", stage !== undefined);
    this.#scoreboard.element.hidden = !counters && (!score || !(score.sent || nodes.some((n) => n.outside)));
    const shown = this.#abridged?.trim(view) ?? view;
    for (const part of this.#parts) part.update(shown);
  }
}

/** A scenario, and the module that has its protocol. */
export interface Script {
  text: string;
  module: ModuleName;
}

/** The right-hand run. */
export class OtherRun {
  session: Session | undefined;
  #frame: Frame | undefined;
  #teller: Teller | undefined;
  #fetching = false;
  /** The session of the latest call to open. */
  #wanted: Session | undefined;
  readonly #veil = new HiddenFuture();

  constructor(
    private readonly changed: () => void,
    private readonly failed: (why: Error) => void,
  ) {}

  /** Replaces the run with a script, and fetches its frame at time t. Returns false if a later call has superseded this one. */
  async open(engine: Asks, { text, module }: Script, t: number, branch?: string): Promise<boolean> {
    const session = new Session(engine, module, () => session === this.session && this.changed(), this.failed);
    this.#wanted = session;
    try {
      await session.open(text);
      await session.reachScriptEnd();
      if (branch !== undefined && session.branch !== branch) await session.switchTo(branch);
      const frame = await session.frame(session.run.countAt(t));
      await bringPicture(frame);
      if (session !== this.#wanted) {
        session.close();
        return false;
      }
      this.session?.close();
      [this.session, this.#frame] = [session, frame];
      this.#teller = new Teller(session, { sandbox: false, fixes: false, opensAt: 0 }, this.changed);
      return true;
    } catch (e) {
      session.close();
      throw e;
    }
  }

  close(): void {
    this.session?.close();
    this.session = this.#frame = this.#teller = undefined;
  }

  /** A view of this run at the same time as the given view. */
  beside(view: View): View | undefined {
    const { session } = this;
    if (!session || !this.#frame) return undefined;
    session.computeTo(Math.max(view.to, view.t));
    const k = Math.max(session.first, session.run.countAt(view.t)), known = session.known(k);
    if (known) this.#frame = known;
    if (!known || known.judging) this.#fetch(session, k);
    const frame = approximateFrame(this.#frame, session.run, k);
    const { gate = Infinity } = view, run = this.#veil.run(session.run, gate < Infinity ? session.run.countAt(gate) : Infinity);
    const story = this.#story(view, session), ending = view.ending && story?.end === view.t ? endingOf(story) : undefined;
    return {
      ...view, session, run, decl: session.decl, k, frame, before: undefined, chosen: undefined, focus: undefined,
      lit: undefined, causes: new Set(), consequences: new Set(), end: Math.min(session.now, gate), wanted: Math.min(session.wanted, gate),
      nodes: new Set(frame.nodes.map((n) => n.id)), mine: new Set(), story, ending, callouts: undefined,
    };
  }

  /** This run's story. Where a curtain, a question or a room limits the other run's, it is limited to the same time. */
  #story({ story: other, t, wanted, session: { shared } }: View, { run }: Session): PacedStory | undefined {
    if (!other) return undefined;
    void this.#teller?.refresh(undefined, false);
    const story = this.#teller?.story;
    return story && other.end === undefined ? storyUpTo(story, run.countAt(shared ? t : (other.stretches.at(-1)?.to ?? Math.max(t, wanted)))) : story;
  }

  #fetch(session: Session, k: number): void {
    if (this.#fetching) return;
    this.#fetching = true;
    session.frame(k).then(
      () => undefined,
      (e: unknown) => this.session === session && this.failed(e as Error),
    ).finally(() => {
      this.#fetching = false;
      this.changed();
    });
  }
}
