// What somebody has typed once and need not type again in this browser.

class Remembered {
  constructor(private readonly key: string) {}

  get kept(): string {
    try {
      return localStorage.getItem(this.key) ?? "";
    } catch {
      return "";
    }
  }

  keep(text: string): void {
    try {
      localStorage.setItem(this.key, text);
    } catch {
      // A browser that keeps nothing asks again.
    }
  }
}

/** What he called himself last. */
export const nickname = new Remembered("ql-nickname");
/** Whether a teacher's polls are named: "true", "false", or "" before they choose. */
export const namedPolls = new Remembered("ql-named-polls");
/** What opens rooms where not everybody may. */
export const openKey = new Remembered("ql-open-key");
