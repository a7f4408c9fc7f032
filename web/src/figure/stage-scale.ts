// Fits a cluster's picture into a box of a given size. A picture that needs more height is laid out for a larger box, and scaled down.

import type { Stage } from "../base/bridge/schema";
import { circled, staged } from "../drawing/picture/renderers";
import type { Scene } from "../model/view/scene";
import type { View } from "../model/view/view";
import type { DrawnSize } from "./surface";

/** The scales to try, from 1 down to about 0.2. */
const scales = Array.from({ length: 54 }, (_, i) => 0.97 ** i);
/** Circles may be squeezed to this fraction of their natural height. */
const minSqueeze = 0.85;
/** Below this width in px, circles use the phone layout. */
const narrowWidth = 520;

export class StageScale {
  #found = { key: "", scale: 1 };
  #css = "";
  #shape: { stage?: Stage; key: string } = { key: "" };

  /** compacts: the picture takes its compact form before it is scaled. Its Cluster must then be unscaled. */
  constructor(private readonly svg: SVGSVGElement, private readonly compacts: boolean) {}

  /** Scales the picture for a box, and returns the size at which to draw it. A box without height sets no limit. */
  fit(view: View, width: number, height: number): DrawnSize | undefined {
    const scale = height > 0 ? this.#scaleFor(view, width, height) : 1, size = this.#sizeAt(width, height, scale);
    // The margins give back the room that the transform has freed.
    const margins = `margin-right: ${width - size[0]}px; margin-bottom: ${height - size[1]}px`;
    const scaled = `transform: scale(${scale}); transform-origin: 0 0; ${margins}`;
    const css = scale < 1 ? scaled : "";
    if (css !== this.#css) this.svg.style.cssText = this.#css = css;
    return height > 0 ? size : undefined;
  }

  #sizeAt(width: number, height: number, scale: number): DrawnSize {
    const high = Math.floor(height / scale);
    return [Math.floor(width / scale), high, this.compacts ? high : undefined];
  }

  #scaleFor({ decl, frame, t }: View, width: number, height: number): number {
    const { stage } = frame, staging = staged(), circles = circled();
    // Nothing can be measured, or drawn, until the renderer has loaded.
    if (stage ? !staging?.canDraw(stage) : !circles) return 1;
    if (stage && stage !== this.#shape.stage) this.#shape = { stage, key: `${stage.legend?.length} ${staging?.shapeKey(stage)}` };
    const key = `${width} ${height} ${decl.name} ${frame.nodes.length} ${stage ? this.#shape.key : ""}`;
    if (key === this.#found.key) return this.#found.scale;
    const circlesHeight = (scene: Scene): number => circles?.planFor(scene, scene.width < narrowWidth).height ?? 0;
    const fits = (scale: number): boolean => {
      const [wide, high, maxHeight] = this.#sizeAt(width, height, scale);
      const scene: Scene = { decl, frame, t, flying: [], changed: new Set(), width: wide, height: high, maxHeight, unscaled: this.compacts };
      if (stage) return (staging?.planStage(scene, stage).height ?? 0) <= high;
      return circlesHeight(scene) <= high + 1 && circlesHeight({ ...scene, height: undefined }) * minSqueeze <= high;
    };
    this.#found = { key, scale: scales.find(fits) ?? Math.min(...scales) };
    return this.#found.scale;
  }
}
