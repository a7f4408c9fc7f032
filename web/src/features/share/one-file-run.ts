// The run that a saved HTML file holds as JSON. share/one-file.ts and server/internal/program/one_file.go write it, and standalone.ts reads it.

import type { ModuleName } from "../../base/bridge/ask";
import type { Link } from "./link";

export interface SavedRun {
  readonly title: string;
  /** The run, its branch, its moment and its hash there. It is not encoded as a link, so a link's size limit doesn't apply. */
  readonly moment: Link;
  /** The scenario that Start over returns to. */
  readonly start: string;
  readonly sandbox: boolean;
  /** The one WebAssembly module in the file. */
  readonly module: ModuleName;
  /** The URL of the player that the file's links lead to; "" in a file from the command line. */
  readonly player: string;
}
