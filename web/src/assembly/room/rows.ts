// A list whose rows stay the same elements for as long as what they are about is there: whoever has his finger or his keyboard
// on one keeps it while the others come and go.

export interface Row<T> {
  readonly element: Element;
  update(of: T): void;
}

export class Rows<T> {
  readonly #rows = new Map<string, Row<T>>();

  constructor(
    readonly element: Element,
    private readonly key: (of: T) => string,
    private readonly make: (of: T) => Row<T>,
  ) {}

  update(all: readonly T[]): void {
    const gone = new Set(this.#rows.keys());
    all.forEach((of, i) => {
      const key = this.key(of);
      let row = this.#rows.get(key);
      if (!row) this.#rows.set(key, (row = this.make(of)));
      gone.delete(key);
      row.update(of);
      const there = this.element.children[i];
      if (there !== row.element) this.element.insertBefore(row.element, there ?? null);
    });
    for (const key of gone) {
      this.#rows.get(key)?.element.remove();
      this.#rows.delete(key);
    }
  }
}
