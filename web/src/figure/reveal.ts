// On a phone, brings the node that an incident hits onto the first screen, with as many as possible of the cards that the end card will
// pin. The page stays where it is, with its headline and its scoreboard, and the picture scrolls within the room that they leave.
// Consoles would fill that room, so they move below the picture unless the reader is working in them.

import type { Session } from "../model/engine/session";
import type { Cluster } from "./cluster";
import type { Part, View } from "../model/view/view";

/** The least height worth scrolling in, in px. */
const minHeight = 160;
/** The room above and below a card for its flags and pins, and around a disc for its label, in px. */
const cardMargin = 10, discMargin = 44;

/** A vertical range of the picture, and how much it matters that it is visible. */
interface Band {
  readonly top: number;
  readonly bottom: number;
  readonly weight: number;
}

/** The offset at which a window of this height shows the most. A band that it shows whole counts double. A tie goes to current. */
export function bestOffset(bands: readonly Band[], height: number, most: number, current: number): number {
  const score = (offset: number): number => bands.reduce((sum, { top, bottom, weight }) => {
    const shown = Math.max(0, Math.min(bottom, offset + height) - Math.max(top, offset)) / Math.min(height, bottom - top);
    return sum + weight * (shown > 0.99 ? 2 : shown);
  }, 0);
  const offsets = [0, ...bands.flatMap((b) => [b.top, b.bottom - height])].map((offset) => Math.max(0, Math.min(most, offset)));
  return offsets.reduce((best, offset) => (score(offset) > score(best) + 0.01 ? offset : best), current);
}

/** The last event up to the playhead at which a fault or a command was applied. A command shows only as a chapter. */
function lastIncident({ run, story, frame, k }: View): number {
  const all = [...run.actions, ...(story?.chapters ?? []).filter((c) => c.icon).map((c) => c.event)];
  // Which links an action has cut shows only in a frame from after it.
  return Math.max(0, ...all.filter((event) => event <= Math.min(k, frame.event)));
}

/** The node that event k acted on: its target, or else the server with the most impaired links. Of equals, it is the one named first. */
function targetOf({ run, frame }: View, k: number): string | undefined {
  const faults = (id: string): number => frame.links?.filter((l) => l.from === id).length ?? 0, named = run.event(k)?.x?.split(" ")[1];
  const impaired = frame.nodes.filter((n) => !n.outside && faults(n.id)).map((n) => n.id);
  return run.event(k)?.n || impaired.sort((a, b) => faults(b) - faults(a) || Number(b === named) - Number(a === named))[0];
}

export class Reveal implements Part {
  readonly element: HTMLElement;
  /** What the picture was last scrolled for. */
  #key = "";
  #session: Session | undefined;
  /** Whether the reader has used a console since they last used the playback bar, which has the incidents. */
  #typing = false;

  /** footer: holds the incidents. */
  constructor(private readonly cluster: Cluster, private readonly consoles: Element, private readonly footer: HTMLElement) {
    this.element = cluster.focusable;
    for (const type of ["click", "keydown"]) {
      for (const e of [consoles, footer]) e.addEventListener(type, () => (this.#typing = e === consoles), true);
    }
  }

  update(view: View): void {
    const { story, session, card } = view, { element } = this;
    if (!view.narrow || (story && !story.outcome && session !== this.#session)) {
      if (this.#key) this.#key = element.style.cssText = "";
      this.consoles.removeAttribute("data-below");
      return;
    }
    // A step of the end card scrolls to its pin.
    if (!story?.outcome || card?.step !== undefined) return;
    // Queued statements wait for the reader to run them.
    const waiting = view.frame.stage?.consoles?.some((c) => c.queued.length);
    const k = lastIncident(view), key = `${session.id} ${session.edits} ${k} ${Boolean(card)} ${waiting}`;
    if (key === this.#key) return;
    [this.#key, this.#session] = [key, session];
    if (waiting !== undefined && !this.#typing) this.consoles.toggleAttribute("data-below", !waiting);
    if (session.run.timeOf(k) >= (view.decl.sandbox?.warmup ?? 0)) setTimeout(() => this.#show(this.#bands(view, k), view.calm));
  }

  /** The incident's target comes before everything else, unless it is a client. Then come the nodes that are down, and then the pins. */
  #bands(view: View, k: number): Band[] {
    const { frame: { nodes }, story } = view, target = targetOf(view, k);
    const band = (id: string, weight: number): Band[] => {
      const box = this.cluster.boxOf(id) ?? this.cluster.boxOf(id.replace(/\/.*/, ""));
      const margin = box?.kind && box.kind !== "disc" ? cardMargin : discMargin;
      return box ? [{ top: Math.max(0, box.y - margin), bottom: box.y + box.h + margin, weight }] : [];
    };
    const pins = story?.outcome?.steps?.flatMap((step) => step.pins.map((pin) => pin.replace(/#.*/, ""))) ?? [];
    return [
      ...(target ? band(target, nodes.find((n) => n.id === target)?.outside ? 0.4 : 1000) : []),
      ...nodes.filter((n) => n.flags?.includes("crashed")).flatMap((n) => band(n.id, 20)),
      ...pins.flatMap((id) => band(id, 1)),
    ];
  }

  #show(bands: readonly Band[], calm: boolean): void {
    const { element } = this, behavior = calm ? "instant" : "smooth";
    const floor = Math.min(innerHeight, this.footer.getBoundingClientRect().top);
    const height = floor - element.getBoundingClientRect().top;
    // A reader who has scrolled is looking at something else.
    if (scrollY > 0 || height < minHeight) return;
    const top = bestOffset(bands, height, element.scrollHeight - height, element.scrollTop);
    if (!top && !element.style.maxHeight) return;
    // The padding keeps room for marks on the cards' borders.
    Object.assign(element.style, { maxHeight: `${height}px`, overflowX: "hidden", overflowY: "auto", marginInline: "-12px", paddingInline: "12px" });
    element.scrollTo({ top, behavior });
  }
}
