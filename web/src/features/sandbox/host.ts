// What a sandbox's controls and dialogs need from the figure.

import type { DialogHost } from "../configuration/host";
import type { HiddenFuture } from "../../figure/hidden-future";
import type { FigureOptions } from "../../figure/options";
import type { Hands } from "../../model/view/view";
import type { RepairHost } from "../actions/repair";

export interface SandboxHost extends DialogHost, RepairHost, Pick<Hands, "vary" | "startOver"> {
  readonly options: FigureOptions;
  readonly veil: Pick<HiddenFuture, "client">;
  /** False if another user's page restarts a shared run at its limit. */
  readonly leads: boolean;
  watch(text: string): Promise<void>;
}
