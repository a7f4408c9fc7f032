// What the results grid shows. A room and a class are each a source of students and columns.

export interface Cell {
  /** "none" is for work that has no right answer, and "unknown" for work that isn't checked yet or can't be. */
  readonly verdict: "right" | "wrong" | "none" | "unknown";
  readonly text: string;
  /** A short remark, such as "3 tries" or "late". */
  readonly aside?: string;
  /** Shown with a bar, in place of text. A unit, such as "right", replaces the bar. */
  readonly score?: { readonly points: number; readonly of: number; readonly unit?: string };
  /** "low" highlights a poor total, "missing" overdue work, and "pending" dims work that isn't due yet. */
  readonly tone?: "low" | "missing" | "pending" | undefined;
  readonly commented?: boolean;
  /** One value for each of the column's headings. Strings stay text in a spreadsheet, and undefined is blank. */
  readonly values: readonly (string | number | undefined)[];
  /** An open panel is rebuilt when this or one of the members above changes. */
  readonly revision?: string;
  /** The side panel's contents (see detail.ts). shownName is an alias while names are hidden, and the real name must not appear then. */
  detail(shownName: string): HTMLElement;
  /** A field under the details. While this returns the same element, updates leave it alone. */
  editor?(): HTMLElement | undefined;
}

export interface Column {
  /** Unique, and the same after an update. */
  readonly id: string;
  /** "Poll 2", or "Lab · due Friday 17:00". */
  readonly kind: string;
  readonly title: string;
  /** "5 of 14 correct", and the share for its bar. */
  readonly summary: string;
  readonly share: number;
  /** Controls in its heading, in place of the bar. It is the same element after an update. */
  readonly actions?: HTMLElement;
  /** The column's headings in the CSV file. */
  readonly headings: readonly string[];
  /**
   * The student's work, or what to show in its place: "no answer", "not handed in". That is blank in the CSV file. name is one of the
   * source's names. projected: names are hidden, so the class may be looking.
   */
  cell(name: string, projected?: boolean): Cell | string;
}

export interface Source {
  readonly names: readonly string[];
  /** If present, names are student IDs, and this has the name to show for each. */
  readonly labels?: ReadonlyMap<string, string>;
  readonly columns: readonly Column[];
  /** The name of the room or class, for the title row. */
  readonly title?: string | undefined;
  /** The most notable result, as a sentence that names no student. */
  readonly headline?: string | undefined;
  /** The URL that replays the headline's run. */
  readonly replay?: string | undefined;
  /** Controls and status above the grid, without names. It is the same element after an update. */
  readonly controls?: HTMLElement;
  /** Why a CSV file would be incomplete now, as a sentence. */
  readonly incomplete?: string | undefined;
  /** Controls for one student, such as deleting their data. */
  studentControls(name: string, shownName: string): HTMLElement | undefined;
  /** The open controls of a student are rebuilt when this changes. */
  studentRevision?(name: string): string;
  close(): void;
}
