// What a page can set on a system's <quorum-lab>, and the events that it gets. web/docs/users/embedding.md documents them.

export class PageHooks {
  #element: Element | undefined;

  /** changed: called when the page has set or removed one of the attributes, and once when the element is found. follow: for ql-follow. */
  constructor(private readonly figure: Element, private readonly changed: () => void, private readonly follow: () => void) {}

  /** Finds the element, once the figure is in it. Returns whether it is, which it never is while a page is prerendered. */
  connect(): boolean {
    const root = this.#element ? undefined : this.figure.getRootNode();
    if (root instanceof ShadowRoot) {
      this.#element = root.host;
      const observer = new MutationObserver(() => (this.figure.isConnected ? this.changed() : observer.disconnect()));
      observer.observe(root.host, { attributeFilter: ["open-part", "selected-box"] });
      root.host.addEventListener("ql-follow", () => this.figure.isConnected && this.follow());
      this.changed();
    }
    return this.#element !== undefined;
  }

  get openPart(): string {
    return this.#element?.getAttribute("open-part") ?? "";
  }

  get selectedBox(): string {
    return this.#element?.getAttribute("selected-box") ?? "";
  }

  /** Reports that the reader has opened a part, or gone back to the whole system. */
  opened(name: string): void {
    if (name) this.#element?.setAttribute("open-part", name);
    else this.#element?.removeAttribute("open-part");
    this.#emit("ql-part", { name });
  }

  /** Reports that the reader has selected a box or a machine. Returns false if the page has prevented the default. */
  selected(name: string, machine: string): boolean {
    return this.#emit("ql-box", { name, machine });
  }

  #emit(type: string, detail: object): boolean {
    return this.#element?.dispatchEvent(new CustomEvent(type, { bubbles: true, composed: true, cancelable: true, detail })) ?? true;
  }
}
