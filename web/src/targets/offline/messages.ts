// The messages between an exported page and its service worker.

/** A page announces the export that it belongs to. The worker replies with an Outcome on the message's port. */
export interface Hello {
  readonly export: string;
  readonly url: string;
  readonly title: string;
  /** Whether to save the page for offline use. */
  readonly save: boolean;
}

/** Whether the page, and everything that it may load, is stored. "edited" means that it can't be, because the host changes its HTML. */
export type Outcome = "saved" | "unsaved" | "edited";

/** Tells all pages that the host no longer has a file of this export. */
export interface Gone {
  readonly gone: string;
}
