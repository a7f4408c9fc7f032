// The text that every editor shows about its drafts, before the Earlier versions dialog has loaded.

export const Words = {
  earlier: "Earlier versions",
  dialogMissing: "Earlier versions didn’t load. Try again",
  notSaved: "Not saved: this browser’s storage is full or blocked. Copy or download your work to keep it.",
  fromOtherTab: "Updated from another tab.",
  restored: "Restored an earlier version. The one that it replaced is under Earlier versions.",
} as const;
