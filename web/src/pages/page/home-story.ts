// Drives the home page's story (server/internal/pages/home). The page has the text, the moments and the actions; this plays the run
// between them, and tells the styles which step it is at.

import { setAttr } from "../../base/dom/dom";
import type { QuorumLab } from "../../assembly/element/quorum-lab";
import { parseMoment } from "../../model/engine/time";
import type { Figure } from "../../figure/figure";
import type { Player } from "../../model/playback/player";

/** What the reader has done to the run: nothing, a crash, or a crash and a restart. */
type Phase = "untouched" | "stuck" | "repaired";

/** A message takes about two seconds, so that it can be read. The wait after the crash passes in real time. */
const speeds: Readonly<Record<Phase, number>> = { untouched: 1 / 150, stuck: 1, repaired: 1 / 100 };
/** With reduced motion, this shows each event for 1.5 s. */
const steppingSpeed = 1 / 50;

const timeOf = (moment = ""): number => parseMoment(moment)?.t ?? 0;

class Story {
  #phase: Phase = "untouched";
  /** Where this phase's playback ends, in µs. */
  #end = 0;
  /** Whether the reader has paused. Otherwise a figure that was scrolled away resumes when it returns. */
  #held = false;
  /** Whether a press is being carried out. Others are ignored meanwhile. */
  #busy = false;
  readonly #second: number;
  readonly #pause: number;

  constructor(private readonly root: HTMLElement, private readonly figure: Figure) {
    this.#second = timeOf(root.dataset["second"]);
    this.#pause = timeOf(root.dataset["pause"]);
  }

  start(): void {
    const { root, figure } = this, crash = this.#find("[data-early]");
    root.addEventListener("ql-moment", () => this.#show());
    root.addEventListener("ql-alive", () => void this.#exclusively(() => this.#startOver()));
    root.addEventListener("click", ({ target, detail }) => {
      const button = target instanceof Element ? target.closest<HTMLElement>("[data-does]") : null;
      // A double click must not also press the button that takes the first one's place.
      const repeated = detail > 1 && button?.dataset["does"] !== "toggle";
      if (button && !repeated) void this.#exclusively(() => this.#press(button));
    });
    figure.returned = () => this.#resume();
    crash.removeAttribute("data-early");
    this.#enter("untouched", this.#pause);
    if (crash.hasAttribute("aria-busy")) crash.click();
    crash.removeAttribute("aria-busy");
  }

  /** The story starts only once the figure has a player. */
  get #player(): Player {
    return this.figure.player as Player;
  }

  #find(selector: string): HTMLElement {
    return this.root.querySelector(selector) as HTMLElement;
  }

  async #exclusively(task: () => Promise<void>): Promise<void> {
    if (this.#busy) return;
    this.#busy = true;
    await task().catch((why: unknown) => this.figure.failed(why as Error));
    this.#busy = false;
  }

  async #press(button: HTMLElement): Promise<void> {
    switch (button.dataset["does"] ?? "") {
      case "crash":
        this.#player.pause();
        await this.#player.session.reach(this.#pause);
        this.#player.seek(this.#pause);
        return this.#act(button, "stuck");
      case "restart":
        return this.#act(button, "repaired");
      case "rewind":
        await this.#reopen(this.#pause);
        this.#enter("untouched", this.#pause);
        return this.#find("[data-does=crash]").focus({ preventScroll: true });
      case "invite":
        return this.figure.openRoom();
      default:
        return this.#toggle();
    }
  }

  /** Applies a button's action at the playhead, and moves the focus to the text about it, because the button disappears. */
  async #act({ dataset }: HTMLElement, phase: Phase): Promise<void> {
    const player = this.#player;
    player.pause();
    player.show(await player.session.act(player.k, player.t, dataset["action"] ?? ""));
    const end = player.t + timeOf(dataset["plays"]);
    await player.session.reach(end);
    this.#enter(phase, end);
    const text = this.#find(`.${phase} .now`);
    text.focus({ preventScroll: true });
    text.scrollIntoView({ block: "nearest" });
  }

  async #toggle(): Promise<void> {
    if (this.#player.t >= this.#end) {
      await this.#reopen(0);
      // The reader has asked to watch, so with reduced motion it steps from event to event.
      return this.#enter("untouched", this.#pause, true);
    }
    this.#held = this.#player.playing;
    this.figure.toggle();
  }

  /** Opens the page's scenario again, without the reader's actions. */
  async #reopen(t: number): Promise<void> {
    const { figure } = this;
    await figure.opener.put(figure.options.text, false, (session) => figure.opener.playerAt(session, `${t}us`));
  }

  /** After a failure of its engine, the figure opens a run by itself. */
  async #startOver(): Promise<void> {
    await this.#reopen(0);
    this.#enter("untouched", this.#pause);
  }

  #enter(phase: Phase, end: number, plays = !this.#player.calm): void {
    const player = this.#player;
    this.#phase = phase;
    this.#end = end;
    this.#held = !plays;
    player.stop = { t: end, place: undefined };
    this.figure.keepSpeed(player.calm ? steppingSpeed : speeds[phase]);
    if (plays) this.#resume();
    else player.seek(end);
    this.#show();
  }

  #resume(): void {
    if (!this.#held && this.#player.t < this.#end) this.#player.play();
  }

  #show(): void {
    const { root } = this, { t, playing } = this.#player;
    const transfer = t < this.#second ? "first" : "second", step = this.#phase === "untouched" ? transfer : this.#phase;
    setAttr(root, "data-playback", playing ? "playing" : t < this.#end ? "paused" : "ended");
    if (step === root.dataset["step"]) return;
    root.dataset["step"] = step;
    // The other steps are read out when they get the focus.
    this.#find(":scope > [role=status]").textContent = step === "second" ? this.#find(".two p").textContent : "";
  }
}

export function tell(root: HTMLElement): void {
  const lab = root.querySelector("quorum-lab") as QuorumLab;
  const start = (): void => lab.figure && new Story(root, lab.figure).start();
  if (lab.figure?.player) start();
  else root.addEventListener("ql-alive", start, { once: true });
}
