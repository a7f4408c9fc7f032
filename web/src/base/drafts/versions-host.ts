// What the Earlier versions dialog needs from an editor.

import type { Draft } from "./draft";

export interface VersionsHost {
  /** The draft that the editor has open. */
  draft(): Draft;
  /** The editor's text, if it can differ from the draft's. */
  text?(): string;
  /** Puts a text in the editor, and in its draft by Draft.replace. */
  restore(text: string): void;
  /** Switches the editor to another draft of its subject. With this, the dialog lists those too. */
  open?(draft: Draft): void;
  /** How a text reads, if it isn't shown as it is. */
  show?(text: string): string;
}
