// Draws what changes with time on a diagram's nodes: the large discs with their timers, and the dials on cards.

import type { Stage } from "../../base/bridge/schema";
import { epochClass, shapeOf } from "../draw/ink";
import { nextTimer, NodeMark } from "../draw/node";
import type { Scene } from "../../model/view/scene";
import { timerTrack } from "../draw/shapes";
import { Keyed, make, moveTo, set } from "../draw/svg";
import type { Layout } from "./box";
import { center, clamp } from "./geometry";
import { isDown } from "./nodes";
import { isClient, textInDisc } from "./diagram-circle";

/** A timer's track is 7 px outside its node, so this is a dial with that radius. */
const dialPath = timerTrack("circle", 0).d;

class Dial {
  readonly root = make("g", "sg-dial");
  readonly arc = make("path", "timer", { d: dialPath, pathLength: 100 });

  constructor() {
    this.root.append(make("path", "timer-track", { d: dialPath }), this.arc);
  }
}

export class Timers {
  readonly root = make("g");
  readonly #discs = new Keyed(this.root, (id) => {
    const mark = new NodeMark();
    mark.root.setAttribute("data-card", id);
    return mark;
  });
  readonly #dials = new Keyed(this.root, () => new Dial());

  draw({ decl, frame, t, chosen, focus, changed }: Scene, stage: Stage, { boxes }: Layout): void {
    for (const node of frame.nodes) {
      const { id } = node, box = boxes.get(id), card = stage.cards.find((c) => c.id === id), timers = node.timers?.filter((timer) => stage.timers?.includes(timer.name)) ?? [];
      const timer = isDown(node.flags ?? []) ? undefined : nextTimer(timers), is = (ref: Scene["chosen"]): boolean => ref?.kind === "node" && ref.id === id;
      if (card && box?.large) {
        this.#discs.take(id).draw({
          place: { id, ...center(box), r: box.w / 2, outside: isClient(card), away: { x: 0, y: 1 } }, node: { ...node, id: textInDisc(card), timers }, t,
          shape: isClient(card) ? "pill" : (card.shape ?? shapeOf(decl, node.status)), tone: epochClass(card.ink), chosen: is(chosen), focused: is(focus), changed: changed.has(id),
        });
      } else if (timer && box?.kind === "card") {
        const dial = this.#dials.take(id);
        moveTo(dial.root, box.x + 1, box.y + 1);
        set(dial.arc, "stroke-dasharray", `${Math.round(clamp((timer.due - t) / (timer.due - timer.set), 0, 1) * 100)} 200`);
      }
    }
    this.#discs.sweep();
    this.#dials.sweep();
  }
}
