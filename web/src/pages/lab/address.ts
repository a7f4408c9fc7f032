// The page's address names the open draft, so that a reload finds it.

import type { Draft } from "../../base/drafts/draft";
import { mainId } from "../../base/drafts/drafts";

/** The ID of the draft that the address names. */
export const namedDraft = (): string | undefined => new URLSearchParams(location.search).get("draft") ?? undefined;

/** Puts a draft in the address, in place of an example or a link. One that isn't stored yet leaves the address as it is, and so does a room. */
export function nameDraft({ id, saved, current }: Draft): void {
  const url = new URL(location.href), query = url.searchParams;
  if (query.has("room") || (id !== mainId && !(saved && current))) return;
  query.delete("example");
  url.hash = "";
  // An exported site has the example in the path, where it stays.
  if (id === mainId && !url.pathname.includes("/example=")) query.delete("draft");
  else query.set("draft", id);
  if (url.href !== location.href) history.replaceState(history.state, "", url);
}
