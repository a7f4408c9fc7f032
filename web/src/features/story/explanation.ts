// Decides when the end card shows, and which of its steps is highlighted. The card appears when the playhead rests at the end of the
// story. Once the reader goes to one of its steps, it stays until they play on or change the run.

import type { Outcome, OutcomeStep } from "../../base/bridge/schema";
import type { Feature } from "../../figure/features";
import type { Player } from "../../model/playback/player";
import type { Hands, View } from "../../model/view/view";
import { endingOf } from "../../model/view/paced";

/** What this module needs from the figure. */
interface Host extends Pick<Hands, "show" | "seek" | "why"> {
  readonly player: Player | undefined;
  redraw(): void;
}

export class Explanation implements Feature {
  /** The run whose card is held open, and the step that the reader went to. Its number changes when pending steps arrive. */
  #held: { player: Player; edits: number; step: OutcomeStep | undefined } | undefined;
  #closed = false;

  /** listsSteps: the card shows all its steps at once, so they are pinned on the stage from the start. */
  constructor(private readonly host: Host, public listsSteps: boolean) {}

  /** Adds the card and its pins to a view. */
  extend(view: View): View {
    const { player } = this.host;
    if (view.playing || this.#held?.player !== player || this.#held?.edits !== view.session.edits) this.#held = undefined;
    // On a shared page, someone else may go to a step.
    const shared = view.session.shared && view.session.ahead;
    if (shared && view.ending && player) this.#held ??= { player, edits: view.session.edits, step: undefined };
    // A recording's verdict is why it was opened, so it stays wherever it doesn't replace the narration.
    const held = this.#held, stays = view.decl.recording && (view.whole || view.k === view.decl.recording?.event);
    const ending = view.ending ?? ((held ?? stays) && (player?.teller ? player.teller.ending() : endingOf(view.story)));
    if (!ending) {
      this.#closed = false;
      return view;
    }
    const { steps = [] } = ending.outcome, closed = this.#closed;
    const chosen = steps.findIndex((s) => s.event === view.k && s.text === held?.step?.text);
    const follows = (shared && !view.ending) || (view.whole && view.decl.recording?.cited);
    const index = chosen < 0 && follows ? steps.findIndex((s) => s.event === view.k) : chosen, step = index < 0 ? undefined : index;
    const pinned = !closed && (this.listsSteps || held) ? steps : [];
    const callouts = pinned.flatMap(({ pins }, i) => pins.map((at) => ({ label: String(i + 1), at, lit: i === step })));
    return { ...view, card: { ...ending, step, closed }, callouts };
  }

  /** Goes to one of an outcome's steps. Without steps, it goes to the event that caused the outcome, and highlights that event's causes. */
  go({ steps, why }: Outcome, index: number): void {
    const { host } = this, { player } = host, step = steps?.[index];
    if (!player) return;
    this.#held = { player, edits: player.session.edits, step };
    host.show(step?.event ?? why ?? 0);
    // A step at the story's last event may be dated later. The final one describes the state at the story's end.
    const { last, end } = player.teller?.story ?? {};
    if (step && step.event === last && end !== undefined) host.seek(step === steps?.at(-1) ? end : step.t);
    host.why(undefined);
    // The diagram marks cited messages by itself.
    const { recording } = player.session.decl;
    if (!step || (recording && !recording.cited)) host.why(step?.event ?? why);
  }

  /** Puts the card aside, or brings it back. */
  setClosed(closed: boolean): void {
    this.#closed = closed;
    this.host.redraw();
  }
}
