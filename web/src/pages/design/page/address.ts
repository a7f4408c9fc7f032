// Keeps the design in the URL's fragment, as plain text, so that it survives a reload even if it has an error or can't be saved.

const prefix = "#text=";

/** The design in the page's URL, if it has one. */
export function linkedText(): string | undefined {
  return location.hash.startsWith(prefix) ? (new URLSearchParams(location.hash.slice(1)).get("text") ?? undefined) : undefined;
}

/** Whether the URL is a link to a moment, which the player opens by itself. */
export const linksToMoment = (): boolean => /^#\d+\./.test(location.hash);

/** The saved design that this entry of the history shows. It is not in the URL, since it means nothing in another browser. */
export function addressedId(): string | undefined {
  const id = (history.state as { design?: unknown } | null)?.design;
  return typeof id === "string" ? id : undefined;
}

/** A link that opens a design, outside any room or assignment. */
export function linkTo(text: string, exercise: string | null): string {
  const url = new URL(location.pathname, location.href);
  if (exercise !== null) url.searchParams.set("exercise", exercise);
  url.hash = new URLSearchParams({ text }).toString();
  return url.href;
}

export function setAddress(shown: { text: string; id: string | undefined } | { example: string }): void {
  const url = new URL(location.href);
  url.hash = "text" in shown ? new URLSearchParams({ text: shown.text }).toString() : "";
  if ("text" in shown) url.searchParams.delete("from");
  else url.searchParams.set("from", shown.example);
  try {
    history.replaceState({ design: "id" in shown ? shown.id : undefined }, "", url);
  } catch {
    // Safari limits how often a page may do this. The next change sets it again.
  }
}
