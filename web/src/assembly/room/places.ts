// What a participant's controls need from the page that shows a room.

import type { Annex } from "./annex";
import type { Apart } from "./apart";
import type { Done, Room } from "../../clients/room-client/model";
import type { Network } from "./network";
import type { OwnNode } from "./own-node";

/** What a button does next. */
export interface Step {
  readonly label: string;
  readonly run: () => Done | void;
}

/** A page's figure, and the room as that shows it. */
export interface RunPlaces {
  readonly room: Room;
  readonly lab: HTMLElement;
  /** Beside the run. */
  readonly annex: Annex;
  /** Creates the parts of a student's controls that act on the run. command opens the figure's command menu. */
  studentTools(command: () => void): { own: OwnNode; network: Network; apart: Apart };
}

/** The places that every page with a room has. */
export interface PagePlaces {
  /** For buttons, in the bar or the title row. */
  readonly hands: HTMLElement;
  readonly main: HTMLElement;
  /** Above the page's content. */
  readonly notices: HTMLElement;
  /** A page has either a run or tables. */
  readonly run?: RunPlaces;
  readonly tables?: {
    /** The step that forms the tables, while a class waits for that. */
    start(): Step | undefined;
  };
}

/** The places of the room's own page, /room/CODE. */
export interface Places extends PagePlaces {
  readonly annex: Annex;
  /** In the bar, after the room's code. */
  readonly is: HTMLElement;
  /** The join code and its QR code, as the server rendered them. */
  readonly invitation: DocumentFragment;
}

/** The controls for one role: teacher, student, projector, or visitor of an ended room. */
export interface Face {
  update(): void;
  close(): void;
}
