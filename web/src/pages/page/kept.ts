// What the browser keeps of a lesson: what was chosen, and how far one has come. Only an assignment sends any of it: see lesson/work.ts.

/** What is kept of one lesson, by the names of its questions and challenges. */
type Kept = Record<string, string | undefined>;

interface Progress {
  seen?: string;
  done?: string;
}

const progressKey = "ql-progress";

// A browser may refuse to remember; then a choice holds for this page.
/** The object that is kept under a key. Whatever else is there counts as nothing. */
export function read<T extends object>(key: string): Partial<T> {
  try {
    return Object(JSON.parse(localStorage.getItem(key) ?? "")) as Partial<T>;
  } catch {
    return {};
  }
}

/** Tells whether it is kept: where it isn't, the next visit begins anew. */
export function write(key: string, value: unknown): boolean {
  try {
    localStorage.setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

function remove(key: string): void {
  try {
    localStorage.removeItem(key);
  } catch {
    // where nothing can be kept, nothing is
  }
}

/** Where the notes of a lesson lie. */
const under = (lesson: string): string => `ql-lesson-${lesson}`;

/** What is kept of a lesson, for whoever only looks. */
export const kept = (lesson: string): Kept => read<Kept>(under(lesson));

/** How far the reader has come in a lesson. */
export const progress = (lesson: string): Progress => read<Record<string, Progress>>(progressKey)[lesson] ?? {};

/** Lets a lesson be answered anew. What the reader had said last is put aside. */
export function begunAnew(lesson: string): void {
  const { sentence, earlier } = kept(lesson);
  write(under(lesson), { earlier: String(sentence ?? "").trim() || earlier });
}

/** The reader's own notes of one lesson. The same lesson may be open in another tab, so they are read whenever they are used. */
export class Notes {
  readonly #key: string;
  /** What the browser refused to keep. */
  readonly #unkept: Kept = {};
  /** The page is on its way out, and nothing that still happens in it is kept. */
  #forgotten = false;
  /** Called after each change on this page. */
  changed: (() => void) | undefined;

  constructor(private readonly lesson: string) {
    this.#key = under(lesson);
    this.#progress("seen");
  }

  get(name: string): string | undefined {
    const value = this.#all()[name];
    return typeof value === "string" ? value : undefined;
  }

  set(name: string, value: string | undefined): void {
    if (this.#forgotten) return;
    if (!write(this.#key, { ...this.#all(), [name]: value })) this.#unkept[name] = value;
    this.changed?.();
  }

  #all(): Kept {
    return { ...read<Kept>(this.#key), ...this.#unkept };
  }

  /** Forgets all of this lesson, and that it was ever seen. */
  forget(): void {
    this.#forgotten = true;
    const { [this.lesson]: _, ...others } = read<Record<string, Progress>>(progressKey);
    write(progressKey, others);
    remove(this.#key);
  }

  /** The lesson has been worked through: whoever else is on the page hears of it. */
  done(): void {
    this.#progress("done");
    document.dispatchEvent(new Event("ql-done"));
  }

  // The first time counts: coming back is no new beginning.
  #progress(what: keyof Progress): void {
    const known = read<Record<string, Progress>>(progressKey), mine = known[this.lesson] ?? {};
    if (mine[what] !== undefined) return;
    write(progressKey, { ...known, [this.lesson]: { ...mine, [what]: new Date().toISOString().slice(0, 10) } });
  }
}
