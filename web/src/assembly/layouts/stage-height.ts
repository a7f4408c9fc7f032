// The height of the stage in each layout.

import { isSystem } from "../../model/engine/program";
import type { CoreParts } from "../../figure/features";
import type { Figure } from "../../figure/figure";
import type { View } from "../../model/view/view";

type Host = Pick<Figure, "element" | "options" | "surface">;

/** The share of the window's height that the full player's stage gets at least, if there is room. */
const minStageShare = 0.55;
/** In a window with less room than this, in px, the stage scrolls. */
const minStageHeight = 340;
/** The stage grows into spare room up to this height, in px. */
const roomyStageHeight = 620;
/** The combined height of the page's header and title row, the scoreboard and one line of narration, in px. */
const aroundStage = 92 + 60 + 46;
/** The height that the expert tools add to the narration, in px. */
const expertNarration = 26;
/** The height of the strip above a scenario that was checked against real servers, in px. */
const checkedStrip = 32;

/** The height of a row of consoles with its padding, in px. Must match console.css. */
const consolesHeight = (): number => (innerHeight <= 800 ? 244 : 276);

/** The heights of an embedded sandbox's stage, in px: the least with cards and with circles, and the aim in one column and in two. */
export const embedStage = { least: 220, circles: 300, oneColumn: 390, twoColumns: 500 };

/** The height of a compact figure's stage, in px. */
export const compactStage = 224;

/** The room for the full player's stage on a phone, in px. It is fixed, since the window's height changes with scrolling. */
const phoneStage = 500;

export function stageHeight(host: Host, view: View, core: CoreParts): number {
  if (host.options.compact) return compactStage;
  if (view.decl.recording) return 200;
  // Consoles take the spare room, and so do a system's charts.
  if (view.frame.stage?.consoles) return 150;
  if (isSystem(view.session.module)) return view.frame.stage ? 150 : view.narrow ? 330 : 260;
  if (host.options.show) return view.frame.stage ? embedStage.least : embedStage.circles;
  if (!view.whole) return heightInSmallFigure(host, view, core);
  if (view.frame.nodes.length === 1 && !view.frame.stage) return 150;
  const { heightLeft } = host.surface;
  if (heightLeft) return Math.min(heightLeft, view.narrow ? 330 : roomyStageHeight);
  if (view.narrow) return 330;
  return Math.max(minStageHeight, Math.min(room(host, core), Math.max(roomyStageHeight, Math.ceil(minStageShare * innerHeight))));
}

function heightInSmallFigure(host: Host, view: View, core: CoreParts): number {
  // On a wide page, the height leaves room for five rows of the space-time diagram.
  if (!view.narrow) return Math.max(340, 537 - core.spacetime.height(view));
  const { nodes } = view.frame;
  if (host.options.view && nodes.length < 4) return 230;
  // A crowded figure with four tiers needs extra height for the labels between them.
  return nodes[9] && nodes.some((n) => n.tier === 3) ? 390 : 318;
}

/** The height that the full player has left for its stage. */
function room(host: Host, core: CoreParts): number {
  const strip = host.options.checked ? checkedStrip : 0;
  const expert = host.element.classList.contains("plain") ? 0 : expertNarration;
  return innerHeight - aroundStage - strip - expert - core.footerHeight;
}

/** The height into which the stage of an embed or of the full player must fit. A system's stage has its own layout. */
export function maxStageHeight(host: Host, view: View, core: CoreParts): number | undefined {
  const mid = host.element.classList.contains("mid");
  if (host.options.show) return view.narrow || mid ? embedStage.oneColumn : embedStage.twoColumns;
  if (!view.whole || isSystem(view.session.module)) return undefined;
  if (host.surface.heightLeft) return host.surface.heightLeft;
  if (view.narrow) return phoneStage;
  if (mid) return undefined;
  return room(host, core) - (view.frame.stage?.consoles ? consolesHeight() : 0);
}
