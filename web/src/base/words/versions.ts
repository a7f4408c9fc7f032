// The text of the Earlier versions dialog.

import { number } from "./numbers";
import { plural } from "./put";

export const Words = {
  thisDraft: "This draft",
  otherDrafts: "Your other drafts",
  none: "There are none yet. Whenever your text is replaced, the previous one appears here.",
  preview: "The chosen version",
  restore: "Restore this version",
  openDraft: "Open this draft",
  deleteDraft: "Delete this draft",
  deleted: "Deleted the draft.",
  undo: "Undo",
  close: "Close",
} as const;

export const saved = (at: number): string =>
  at ? new Date(at).toLocaleString("en-GB", { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit", second: "2-digit" }) : "Undated";

export const lines = (n: number): string => `${number(n)} ${plural(n, "line", "lines")}`;

export const limits = (versions: number, characters: number): string =>
  `The highlighted lines aren’t in your current text. If you restore a version, that text is kept too. This browser keeps ${versions} versions of each draft, and ${number(characters)} characters in all. Beyond that, it drops the most similar ones.`;
