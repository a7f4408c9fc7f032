/** What the canvas offers to a panel that it hosts, such as an exercise. */
export interface DesignHost {
  /** Whether the page opened with a design in its URL or from a room. If it did, a panel should not replace that design unasked. */
  readonly saved: boolean;

  /** Whether the design has come from someone else in a room. If so, a panel must not save it over the reader's draft. */
  borrowed(): boolean;

  /** The scenario text of the design. It may be half built, or have an error. */
  text(): string;

  /** Replaces the design and runs it from 0 s. The reader can undo this. */
  replace(text: string): void;

  /** Resolves when the changes asked for so far are in the text. */
  settled(): Promise<void>;

  /** Calls `listener` after each change to the text, including `replace` and undo. Returns a function that unsubscribes. */
  onChange(listener: (text: string) => void): () => void;

  /**
   * Shows another scenario in the player, such as a graded run that failed. The design stays as it is. The page shows `label` with a
   * button that returns to the design, and also returns when the design changes.
   */
  preview(text: string, label: string): void;

  /** Tells the page whether the current design has passed a grade, or with undefined that it has no grade. */
  setGrade(grade: "passed" | "failed" | undefined): void;
}
