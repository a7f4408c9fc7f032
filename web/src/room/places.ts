// What a participant's controls need from the page that shows a room.

import type { Annex } from "./annex";

/** The places that every page with a room has. */
export interface PagePlaces {
  /** For buttons, in the bar or the title row. */
  readonly hands: HTMLElement;
  readonly main: HTMLElement;
  /** Above the run. */
  readonly notices: HTMLElement;
  readonly lab: HTMLElement;
  /** Beside the run. */
  readonly annex: Annex;
}

/** The places of the room's own page, /room/CODE. */
export interface Places extends PagePlaces {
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
