// Keeps the design in the URL's fragment, as plain text, so that it survives a reload even if it has an error or can't be saved.

import type { Address } from "../open-design";

const prefix = "#text=";

/** The draft's ID is in the entry of the history, and not in the URL, since it means nothing in another browser. */
export function readAddress(): Address {
  const { design, unsavedAt } = (history.state ?? {}) as { design?: unknown; unsavedAt?: unknown };
  return {
    text: location.hash.startsWith(prefix) ? (new URLSearchParams(location.hash.slice(1)).get("text") ?? undefined) : undefined,
    id: typeof design === "string" ? design : undefined,
    unsavedAt: typeof unsavedAt === "number" ? unsavedAt : undefined,
  };
}

/** Whether the URL is a link to a moment, which the player opens by itself. */
export const linksToMoment = (): boolean => /^#\d+\./.test(location.hash);

/** A link that opens a design, outside any room or assignment. */
export function linkTo(text: string, exercise: string | null): string {
  const url = new URL(location.pathname, location.href);
  if (exercise !== null) url.searchParams.set("exercise", exercise);
  url.hash = new URLSearchParams({ text }).toString();
  return url.href;
}

/** example: the design is that example, unchanged, so its name is enough. */
export function setAddress({ text, id, unsavedAt }: Address, example: string | undefined): void {
  const url = new URL(location.href);
  url.hash = text === undefined || example ? "" : new URLSearchParams({ text }).toString();
  if (example) url.searchParams.set("from", example);
  else url.searchParams.delete("from");
  try {
    // The entry may also hold the key of a student's private link.
    history.replaceState({ ...(history.state as object | null), design: id, unsavedAt }, "", url);
  } catch {
    // Safari limits how often a page may do this. The next change sets it again.
  }
}
