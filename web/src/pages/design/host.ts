import type { OpenDesign } from "./open-design";

/** What the canvas offers to a panel that it hosts, such as an exercise. */
export interface DesignHost {
  /** The design on the canvas. Its text may be half built, or have an error. */
  readonly open: OpenDesign;

  /** Makes an Earlier versions button for the open design. */
  versionsButton(): HTMLButtonElement;

  /**
   * Shows another scenario in the player, such as a graded run that failed. The design stays as it is. The page shows `label` with a
   * button that returns to the design, and also returns when the design changes.
   */
  preview(text: string, label: string): void;

  /** Tells the page whether the current design has passed a grade, or with undefined that it has no grade. */
  setGrade(grade: "passed" | "failed" | undefined): void;
}
