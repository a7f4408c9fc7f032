// The Undo button of a message about an edit.

import type { Design } from "./design";
import type { MessageAction } from "./workspace";

/** Undoes the edit that was just made. It expires when the text changes again, since it would then undo something else. */
export function undoAction(design: Design, label: string): MessageAction {
  const text = design.text.peek();
  return { label, go: () => void design.undo(), expired: () => design.text.value !== text };
}
