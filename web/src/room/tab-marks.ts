// What a tab remembers about a room from one page to the next.

class TabMark {
  constructor(private readonly key: string) {}

  /** Sets the mark, or clears it. */
  set(code: string | undefined): void {
    try {
      if (code) sessionStorage.setItem(this.key, code);
      else sessionStorage.removeItem(this.key);
    } catch {
      // Without storage, the next page offers nothing.
    }
  }

  /** Clears the mark, and returns what it was. */
  take(): string | null {
    try {
      return sessionStorage.getItem(this.key);
    } catch {
      return null;
    } finally {
      this.set(undefined);
    }
  }
}

/** The room that this tab is in, as host or guest. page/player-page.ts reads it. */
export const hosting = new TabMark("ql-hosting");
/** The room that was just opened from another page, and whose Invite dialog is still to be shown. */
export const inviting = new TabMark("ql-inviting");
/** The participant that this tab was on its last shared page. */
export const seated = new TabMark("ql-seated");
