// How features plug into a figure. The figure calls these interfaces and imports no feature. Whoever creates a figure
// supplies them: see element/features.ts.

import type { Frame } from "../base/bridge/schema";
import type { Refused } from "../model/engine/failures";
import type { Session } from "../model/engine/session";
import type { Player } from "../model/playback/player";
import type { Ref } from "../model/view/scene";
import type { Part, SheetName, Spot, View } from "../model/view/view";
import type { Cluster } from "./cluster";
import type { SpaceTime } from "./spacetime";

/** Everything that is added to one figure. */
export interface Features {
  /** The figure calls their hooks in this order. */
  readonly list: readonly Feature[];
  /** Creates and arranges the parts. It is called once, while the figure is being constructed. */
  layout(core: CoreParts): Promise<Layout>;
  /** The height that the stage should have, in px. */
  stageHeight(view: View, core: CoreParts): number;
  /** The height into which the stage must fit, in px; undefined if there is no limit. */
  maxStageHeight(view: View, core: CoreParts): number | undefined;
  /** Loads the menus and dialogs, when they are first needed. */
  overlays(): Promise<Overlays>;
}

/** A feature implements the hooks that it needs. */
export interface Feature {
  /** Called before each run is shown. It may load code and add parts. If it rejects, the figure reports a missing part. */
  prepare?(opening: Opening): Promise<void>;
  /** Adds to a view before the parts draw it. */
  extend?(view: View): View;
  /** Handles a key press, and returns whether it has used the key. */
  key?(e: KeyboardEvent, view: View): boolean;
}

/** A run that is about to be shown, with its first frame. */
export interface Opening {
  readonly session: Session;
  readonly frame: Frame;
  readonly core: CoreParts;
  /** The figure's parts, in drawing order. They outlast the run, so add a part only if it isn't there yet. */
  readonly parts: Part[];
}

/** The parts that the figure creates itself, for a layout to place. */
export interface CoreParts {
  readonly cluster: Cluster;
  readonly spacetime: SpaceTime;
  /** A container for playback controls. The figure redraws when its size changes. */
  readonly footer: HTMLElement;
  /** In px. */
  readonly footerHeight: number;
}

export interface Layout {
  readonly content: readonly (Element | null | undefined)[];
  /** The parts that display the run, in drawing order. */
  readonly parts: readonly Part[];
  /** Removes from a view what the figure doesn't show. */
  trim?(view: View): View;
  /** The height that the stage should fill and not exceed, in px, if the layout decides that. */
  stageRoom?(view: View): number | undefined;
  /** Brings one of the figure's views to the front; by default, the first. */
  bringToFront?(view: string | undefined): void;
}

/** The menus and dialogs. The figure forwards the commands that open one (see Hands), and reports changes to them. */
export interface Overlays {
  /** Whether a menu is open. Menus display their own errors. */
  readonly chooses: boolean;
  /** Whether two branches are being compared. */
  readonly compares: boolean;

  update(view: View): void;
  /** Called when the scenario's text has changed. */
  keep(text: string): void;
  /** Called after an action at time t. */
  acted(line: string, t: number): void;
  /** Closes any open menu. */
  close(): void;
  /** Ends any work in the background, because the figure is closing. */
  dispose(): void;

  menu(ref: Ref, at: Spot): void;
  sheet(name: SheetName, anchor: HTMLElement | undefined, at: Spot, verb?: string): void;
  draw(): void;
  again(): void;
  help(): void;
  edit(text: string, returnFocus: HTMLElement | undefined, problem?: Refused): void;
  search(): Promise<void>;
  compare(left?: string, right?: string): Promise<void>;
  against(name: string): Promise<void>;
  link(): Promise<void>;
  /** Opens a moment link. */
  visit(fragment: string): Promise<void>;
  /** The URL suffix for the current moment, relative to the scenario's page. */
  address(player: Player, short: boolean): Promise<string>;
}
