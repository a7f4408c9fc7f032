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

  get(): string | null {
    try {
      return sessionStorage.getItem(this.key);
    } catch {
      return null;
    }
  }

  /** Clears the mark, and returns what it was. */
  take(): string | null {
    const was = this.get();
    this.set(undefined);
    return was;
  }
}

/** The room that this tab is in, as host or guest. page/player-page.ts reads it. */
export const hosting = new TabMark("ql-hosting");
/** The room that was just opened from another page, and whose Invite dialog is still to be shown. */
export const inviting = new TabMark("ql-inviting");
/** The participant that this tab was on its last shared page. */
export const seated = new TabMark("ql-seated");
/** The class that this tab teaches. Its other pages link back to that (page/class-code.ts). */
export const teaching = new TabMark("ql-class");
