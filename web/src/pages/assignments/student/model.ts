// What the Hand in bar needs from a page.

/** What a student writes on a lab, design exercise or lesson page. */
export interface Work {
  /** As the assignment names it: lab/ID, lesson/ID or design/NAME. */
  readonly name: string;
  /** The submission. The same work must always give the same text, also after load. */
  text(): string;
  /** Whether the student has done nothing yet. */
  untouched(): boolean;
  /** Whether the page shows a room's text instead of the student's own. It is then not saved as a draft. */
  borrowed?(): boolean;
  /** What counts and what is still missing, for the student to see before handing in. Its links lead to places on the page. */
  review?(): HTMLElement;
  /** How a submission reads under Earlier versions, if it isn't shown as it is. */
  show?(text: string): string;
  /** Replaces the work, in the page and in the browser's storage. It may reload the page. */
  load(text: string): void | Promise<void>;
  /** Calls listener whenever the text may have changed. */
  onChange(listener: () => void): void;
}
