// Remembers which pages have an assignment, so that a student who returns without the link still finds Hand in.

const storageKey = (): string => `ql-assigned:${location.pathname}:${new URLSearchParams(location.search).get("exercise") ?? ""}`;

export function rememberedAssignment(): string | null {
  try {
    return localStorage.getItem(storageKey());
  } catch {
    return null;
  }
}

/** Sets this page's assignment, or removes it if id is undefined. */
export function rememberAssignment(id: string | undefined): void {
  try {
    if (id) localStorage.setItem(storageKey(), id);
    else localStorage.removeItem(storageKey());
  } catch {
    // The student needs the link again.
  }
}
