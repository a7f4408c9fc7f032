// Saves the reader's written answers.

import type { Notes } from "../page/kept";

export function serveExercises(article: HTMLElement, notes: Notes): void {
  for (const field of article.querySelectorAll<HTMLTextAreaElement>("textarea[data-note]")) {
    const name = field.dataset["note"] ?? "";
    // The reader may have begun to type before this script loaded.
    if (field.value) notes.set(name, field.value);
    else field.value = notes.get(name) ?? "";
    field.addEventListener("input", () => notes.set(name, field.value || undefined));
  }
}
