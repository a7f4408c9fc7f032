// Styles that are not in the page's main style sheet, but come with lazily loaded parts.

export class LazyStyles {
  #sheet: CSSStyleSheet | undefined;

  constructor(private readonly css: string) {}

  /** Adds the styles to the element's document or shadow root. Does nothing if the element is not attached yet. */
  on(element: Element): void {
    const root = element.getRootNode();
    if (!(root instanceof ShadowRoot || root instanceof Document)) return;
    if (!this.#sheet) {
      this.#sheet = new CSSStyleSheet();
      this.#sheet.replaceSync(this.css);
    }
    if (!root.adoptedStyleSheets.includes(this.#sheet)) root.adoptedStyleSheets.push(this.#sheet);
  }
}
