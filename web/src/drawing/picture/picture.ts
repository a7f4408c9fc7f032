// The picture of a cluster: a stage if the frame has one, and otherwise circles.

import type { StageView } from "../stage/stage-view";
import type { Callouts } from "./callouts";
import type { ClusterView } from "../draw/cluster";
import { bringCallouts, bringPicture, calledOut, circled, staged } from "./renderers";
import type { Ref, Scene } from "../../model/view/scene";
import { size } from "../draw/svg";

interface Point {
  x: number;
  y: number;
}

export class Picture {
  /** Hooks that write more beside the nodes, on circles and on a stage. */
  more: ClusterView["more"];
  onStage: ((stage: StageView) => void) | undefined;
  #stage: StageView | undefined;
  #circles: ClusterView | undefined;
  #callouts: Callouts | undefined;

  /** redraw is called when a renderer that a scene lacked has loaded. */
  constructor(private readonly svg: SVGSVGElement, private readonly redraw?: () => void) {
    svg.classList.add("ql-fig");
  }

  render(scene: Scene): void {
    for (const _ of this.steps(scene));
  }

  /** Draws a scene, yielding between its parts. Until its renderer has loaded, the picture is blank. */
  *steps(scene: Scene): Generator {
    const { stage } = scene.frame, staging = stage && staged()?.canDraw(stage) ? staged() : undefined, circles = stage ? undefined : circled();
    if (!staging) this.#stage?.root.remove();
    if (!circles) this.#circles?.remove();
    this.#stage = staging && (this.#stage ?? new staging.StageView(this.svg));
    this.#circles = circles && (this.#circles ?? new circles.ClusterView(this.svg));
    const view = this.#stage, { callouts = [], width } = scene;
    const loaded = calledOut();
    if (callouts.length && loaded) this.#callouts ??= new loaded.Callouts();
    else if (callouts.length) bringCallouts().then(this.redraw, () => undefined);
    if (this.#callouts && this.svg.lastChild !== this.#callouts.root) this.svg.append(this.#callouts.root);
    if (view && stage) {
      yield* view.steps(scene, stage);
      this.onStage?.(view);
      this.#callouts?.onStage(callouts, view, width);
      size(this.svg, scene.width, view.height);
    } else if (this.#circles) {
      this.#circles.more = (plan, _, taken) => {
        this.more?.(plan, width, taken);
        this.#callouts?.onCircles(callouts, plan, width, taken);
      };
      yield* this.#circles.steps(scene);
    } else bringPicture(scene.frame).then(this.redraw, () => undefined);
  }

  /** What is at a point. */
  hit(x: number, y: number): Ref | undefined {
    return this.#stage?.hit({ x, y }) ?? this.#circles?.hit(x, y);
  }

  /** The pairs of nodes, or of regions, that are linked. */
  linked(): readonly (readonly [string, string])[] {
    return (this.#stage ?? this.#circles)?.linked() ?? [];
  }

  /** The corners of the line between two nodes or regions. */
  pathOf(a: string, b: string): Point[] {
    return this.#stage?.pathOf(a, b) ?? [a, b].flatMap((id) => this.nodeAt(id) ?? []);
  }

  /** The center and radius of a node or a region. */
  nodeAt(id: string): (Point & { r: number }) | undefined {
    const box = this.#stage?.boxOf(id);
    return box ? { x: box.x + box.w / 2, y: box.y + box.h / 2, r: Math.min(box.w, box.h) / 2 } : this.#circles?.nodeAt(id);
  }

  /** The box of a card, a group or a node. */
  boxOf(id: string): (Point & { w: number; h: number; kind?: string; large?: boolean }) | undefined {
    const node = this.#circles?.nodeAt(id);
    return node ? { x: node.x - node.r, y: node.y - node.r, w: 2 * node.r, h: 2 * node.r } : this.#stage?.boxOf(id);
  }

  messageAt(id: string): Point | undefined {
    return (this.#stage ?? this.#circles)?.messageAt(id);
  }
}
