// What the page keeps in its history entry, where it survives a reload and the Back button, but is not in the address.

interface Visit {
  /** The key of a private link that hasn't been accepted or rejected yet. assignments/student/arrival.ts puts it here. */
  readonly student?: string | undefined;
  /** The meeting that the student has come out of. The page doesn't join it by itself. */
  readonly left?: string | undefined;
}

export const visit = (): Visit => (history.state as Visit | null) ?? {};

/** Also removes the query and the fragment from the address. */
export const noteVisit = (change: Visit): void => history.replaceState({ ...visit(), ...change }, "", location.pathname);
