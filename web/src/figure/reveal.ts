// On a phone, brings the node that an action hits onto the first screen. The page stays where it is, with its headline and its
// scoreboard, and the picture scrolls within the room that they leave.

import type { Cluster } from "./cluster";
import type { Part, View } from "./view";

/** The least height for the picture, and how much of a node above and below its center must be visible, in px. */
const minHeight = 220, reach = 90;

/** The node that event k acted on: its target, or else the server with the most impaired links. */
function targetOf({ run, frame }: View, k: number): string | undefined {
  const faults = (id: string): number => frame.links?.filter((l) => l.from === id).length ?? 0;
  return run.event(k)?.n || frame.nodes.filter((n) => !n.outside && faults(n.id)).sort((a, b) => faults(b.id) - faults(a.id))[0]?.id;
}

export class Reveal implements Part {
  readonly element: HTMLElement;
  /** The last action before the playhead, as its event number; undefined before the first view. */
  #action: number | undefined;

  constructor(private readonly cluster: Cluster, private readonly footer: HTMLElement) {
    this.element = cluster.focusable;
  }

  update(view: View): void {
    // Which links an action has cut shows only in a frame from after it.
    const k = view.run.actions.findLast((action) => action <= Math.min(view.k, view.frame.event)) ?? 0, fresh = k > (this.#action ?? k);
    const id = fresh && view.narrow ? targetOf(view, k) : undefined;
    this.#action = k;
    if (id) setTimeout(() => this.#show(id, view.calm));
    else if (!view.narrow && this.element.style.maxHeight) this.element.style.cssText = "";
  }

  #show(id: string, calm: boolean): void {
    const { element } = this, { top } = element.getBoundingClientRect(), floor = Math.min(innerHeight, this.footer.getBoundingClientRect().top);
    const { y } = this.cluster.where({ kind: "node", id }), height = Math.max(minHeight, floor - top);
    const radius = Math.min(reach, this.cluster.surface.nodeAt(id)?.r ?? 0);
    // A reader who has scrolled is looking at something else.
    if (scrollY > 0 || (y - radius >= top && y + radius <= floor)) return;
    // The padding keeps room for marks on the cards' borders.
    Object.assign(element.style, { maxHeight: `${height}px`, overflowX: "hidden", overflowY: "auto", marginInline: "-12px", paddingInline: "12px" });
    element.scrollBy({ top: y - top - height / 2, behavior: calm ? "instant" : "smooth" });
  }
}
