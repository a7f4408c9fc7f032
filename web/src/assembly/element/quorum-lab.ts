// <quorum-lab scenario="PROTOCOL/NAME"></quorum-lab> shows a live run on any page that loads this script. The element's content is the
// fallback, shown until the run is live or if it can't start. The scenario comes from a <pre slot="text"> child or a code block if there is
// one, and is otherwise fetched from the site by name.
//
// Public attributes: scenario, sandbox="kafka", show="counters stage code", at="381ms", seed="9", nodes="7",
// settings="acks=all", theme="light|dark", compact, run (the fragment of a moment link, or "address" to use the page's own),
// clocks="lamport|vector" (the initial logical clocks, which the reader can change), and more="URL". A system adds those of
// system/page-hooks.ts.
// Our own pages also use controls="full|figure|lesson|picture", sandbox without a value, module="NAME", compare="left right", and
// the attributes of lesson figures.

import type { Conductor } from "./conductor";
import { h } from "../../base/dom/dom";
import { preloadPicture } from "../../drawing/picture/renderers";
import { Figure } from "../../figure/figure";
import { readingOptions } from "../../figure/options";
import type { Room } from "../../clients/room-client/model";
import { nextTask } from "../../base/dom/lazy";
import { abroad, site } from "../../base/dom/site";
import { features } from "./features";
import { ownText, renderedText } from "./own-text";
import { pageEngine } from "./page-engine";
import { namesSandbox, scenarioName, shownParts } from "./shown-parts";
import { styles } from "../../figure/styles";
import { questionAt } from "../../model/view/paced";
import { parseMoment } from "../../model/engine/time";

/** A figure starts when it comes within this distance of the viewport. */
const startMargin = "600px";

/** The attributes that determine the run. */
const runAttributes = ["scenario", "sandbox", "show", "at", "seed", "nodes", "settings", "clocks", "run", "compact"];

/** A control's accessible name. */
const accessibleName = (e: Element): string => e.getAttribute("aria-label") ?? e.textContent ?? "";

/** Empties the shadow root except for the prerendered figure's slot, which may come from the page. Reinserting that would repaint it. */
function clearShadow(shadow: ShadowRoot): void {
  if (!shadow.querySelector('[name="first"]')) shadow.append(h("slot", { name: "first" }));
  // The slot keeps its content: a placeholder can arrive before the styles, and the live figure appears only by replacing it.
  for (const other of shadow.querySelectorAll(':not([name="first"], [name="first"] *)')) other.remove();
}

export class QuorumLab extends HTMLElement {
  #figure: Figure | undefined;
  #conductor: Conductor | undefined;
  #proximity: IntersectionObserver | undefined;
  /** On other sites, frameworks such as React change the attributes of an existing element, even while it loads. */
  readonly #attributeChanges = new MutationObserver(() => this.renew());
  /** Whether the figure has reached the page's initial moment. */
  #ready = false;
  /** Whether the comparison that the page asks for has been opened. */
  #compared = false;
  /** The figure's state when the element was removed from the page. */
  #savedState: Figure["current"]["left"];
  /** The name of a button that was clicked before the figure was live. */
  #pendingClick: string | undefined;

  /** The room that it shows, if any. */
  room: Room | undefined;

  /** The figure, into which a room loads its run. */
  get figure(): Figure | undefined {
    return this.#figure;
  }

  /** The API for a lesson's script, available once the figure is live. */
  get conductor(): Conductor | undefined {
    return this.#conductor;
  }

  connectedCallback(): void {
    if (this.#figure || this.#proximity) return;
    const shadow = this.shadowRoot ?? this.attachShadow({ mode: "open" }), first = this.#prerendered;
    first?.addEventListener("click", this.#onEarlyClick);
    clearShadow(shadow);
    // Don't start figures that are far off-screen.
    this.#proximity = new IntersectionObserver((entries) => entries.some((e) => e.isIntersecting) && this.wake(), { rootMargin: startMargin });
    this.#proximity.observe(this);
    if (this.#whole) void nextTask().then(() => this.wake());
  }

  /** Restarts with the current attributes. */
  renew(): void {
    this.#close();
    this.#savedState = undefined;
    this.wake();
  }

  /** Starts the figure, if it has not started yet. */
  wake(): void {
    if (this.#figure || !this.isConnected) return;
    this.#proximity?.disconnect();
    const shadow = this.shadowRoot, lesson = this.getAttribute("controls") === "lesson", name = scenarioName(this), show = shownParts(this), run = this.getAttribute("run") ?? "";
    if (!shadow) return;
    const figure = new Figure(pageEngine(), {
      whole: this.#whole,
      compact: this.hasAttribute("compact"),
      picture: this.getAttribute("controls") === "picture",
      show,
      sandbox: this.hasAttribute("sandbox") || (show !== undefined && namesSandbox(this)),
      checked: this.hasAttribute("data-checked"),
      name: name.replace("/", ": ").replaceAll("-", " "),
      text: ownText(this),
      at: this.getAttribute("at") ?? "",
      module: this.getAttribute("module") ?? undefined,
      more: this.getAttribute("more") ?? (abroad && name ? `${site}/play/${name}` : undefined),
      spans: this.hasAttribute("spans") ? this.#listAttribute("spans") : undefined,
      clocks: this.getAttribute("clocks") ?? undefined,
      window: parseMoment(this.getAttribute("window") ?? "")?.t,
      compare: this.#listAttribute("compare"),
      against: this.getAttribute("against") ?? undefined,
      scenario: name,
      ...this.#savedState,
      fragment: this.#savedState ? "" : this.#usesPageUrl ? location.hash : run && `#${run.replace(/^.*(#|%23)/, "")}`,
      view: lesson ? this.#listAttribute("view") : undefined,
      ...(lesson && readingOptions((attribute) => this.getAttribute(attribute) ?? undefined)),
      // A lesson allows only the tools that its author lists. Elsewhere, all are allowed by default.
      tools: lesson || this.hasAttribute("tools") ? new Set(this.#listAttribute("tools")) : undefined,
      first: () => this.#prerendered !== null,
      drawn: () => figure === this.#figure && this.#replace(figure),
      invite: (): Promise<void> => import("../room/invite").then((m) => m.invite(figure)),
      stopped: () => this.#emit("ql-stopped"),
      taken: () => lesson && this.#emit("ql-taken"),
      failed: (is) => this.toggleAttribute("data-failed", is),
      alive: () => void this.#onAlive(lesson),
      moved: (view) => {
        this.#conductor?.moved(view);
        this.#openComparison(figure);
        const { k, t, run, session, frame, decl, own } = view;
        const detail = { protocol: decl.name, recording: decl.recording && { ...decl.recording, test: decl.title }, own, event: k, events: run.count, t, hash: session.hash, nodes: frame.nodes.length, text: session.text, challenge: frame.challenge, question: questionAt(view.story, k) };
        this.#emit("ql-moment", detail);
      },
    }, features);
    // In a lesson, hide the future until the lesson's script has set the real gate.
    if (lesson && this.closest("[data-lesson]")) figure.gate = parseMoment(this.getAttribute("at") ?? "");
    figure.veil.client = this.getAttribute("curtain") ?? undefined;
    this.#figure = figure;
    if (abroad) this.#attributeChanges.observe(this, { attributeFilter: runAttributes });
    if (this.#usesPageUrl) addEventListener("hashchange", this.#onHashChange);
    void this.#show(shadow, figure);
  }

  /** The prerendered figure, if it is still there. */
  get #prerendered(): Element | null {
    // This runs on every render, so avoid searching the whole tree. It is a direct child, or inside its own slot.
    const own = [...(this.shadowRoot?.children ?? [])].flatMap((e) => (e.localName === "slot" ? [...e.children] : []));
    return [...this.children, ...own].find((e) => e.localName === "ql-first") ?? null;
  }

  /** Remembers a click on a prerendered button, to replay it in the live figure. */
  readonly #onEarlyClick = (e: Event): void => {
    const button = e.target instanceof Element ? e.target.closest("button") : null;
    if (button && !button.closest("[slot=acts]")) this.#pendingClick = accessibleName(button);
    this.wake();
  };

  get #whole(): boolean {
    return this.getAttribute("controls") === "full";
  }

  /** Whether the page's URL may specify the run. */
  get #usesPageUrl(): boolean {
    return !abroad && (this.#whole || this.getAttribute("run") === "address");
  }

  /** Handles a change of the URL's fragment. */
  readonly #onHashChange = (): void => void this.#figure?.visit(location.hash);

  async #show(shadow: ShadowRoot, figure: Figure): Promise<void> {
    const fallback = h("slot", { name: "text", class: "instead" });
    // Load the engine, the styles and a lesson's conductor in parallel.
    const started = this.#start(figure, fallback), first = this.#prerendered;
    if (first) void preloadPicture(first).catch(() => undefined);
    if (this.getAttribute("controls") === "lesson") void import("./conductor").catch(() => undefined);
    const own = this.getAttribute("controls") === "lesson" ? import("../layouts/lesson-figure") : figure.options.compact ? import("../layouts/compact-figure")
      : figure.options.show && import("../layouts/embed-figure");
    const sheet = await styles(), more = await own?.then((m) => m.styles()).catch(() => undefined);
    if (abroad) shadow.adoptedStyleSheets = [(await import("./host-page")).follow(this)];
    if (!CSS.supports("color", "light-dark(#000,#fff)")) await import("./dark").then((m) => m.trackDarkMode(this, shadow), () => undefined);
    shadow.adoptedStyleSheets = [...shadow.adoptedStyleSheets.slice(0, +abroad), sheet, ...(more ? [more] : [])];
    if (figure !== this.#figure) return;
    if (!figure.element.classList.contains("failed")) figure.element.classList.toggle("waiting", this.#prerendered !== null);
    clearShadow(shadow);
    shadow.append(figure.element, fallback);
    await started;
    if (figure.element.classList.contains("failed")) this.#replace(figure);
  }

  /** Starts the figure, first fetching its scenario if the page doesn't include it. */
  async #start(figure: Figure, fallback: Element): Promise<void> {
    // A room supplies its own run.
    if (this.hasAttribute("room")) return;
    const { text, at } = figure.options;
    const needsChecking = ["seed", "nodes", "settings", "show"].some((name) => this.hasAttribute(name)) || (at && !parseMoment(at));
    if (!text || (!this.#savedState && (needsChecking || renderedText(this)))) {
      const { loadScenario } = await import("./load-scenario");
      if (!(await loadScenario(this, figure, fallback))) return;
    }
    await figure.start();
  }

  /** Swaps the prerendered figure for the live one, keeping the slotted content and the focus. */
  #replace(figure: Figure): void {
    const first = this.#prerendered;
    if (!first || !figure.element.isConnected) return;
    // If the run failed to load, keep the prerendered figure above the error.
    if (figure.element.classList.contains("failed")) return figure.element.classList.remove("waiting");
    if (!this.#ready) return;
    const active = document.activeElement, focused = active instanceof HTMLElement && first.contains(active) ? active : undefined;
    figure.element.classList.remove("waiting");
    this.prepend(...first.querySelectorAll("[slot]"));
    first.remove();
    const buttons = [...figure.element.querySelectorAll("button")], buttonNamed = (name: string): HTMLElement | undefined => buttons.find((b) => accessibleName(b) === name);
    if (focused) (focused.isConnected ? focused : buttonNamed(accessibleName(focused)))?.focus({ preventScroll: true });
    if (this.#pendingClick !== undefined) buttonNamed(this.#pendingClick)?.click();
    this.#pendingClick = undefined;
  }

  async #onAlive(lesson: boolean): Promise<void> {
    const figure = this.#figure;
    if (lesson && figure && !this.#conductor) {
      const { Conductor } = await import("./conductor");
      const [numerator, denominator = "1"] = (this.getAttribute("speed") ?? "").split("/"), speed = Number(numerator) / Number(denominator);
      this.#conductor = new Conductor(figure, speed || undefined, parseMoment(this.getAttribute("stop") ?? ""));
      const branch = this.getAttribute("branch");
      if (branch) await this.#conductor.show(this.getAttribute("at") ?? "0ms", { branch });
    }
    this.#ready = true;
    figure?.redraw();
    this.#conductor?.alive();
    this.#emit("ql-alive");
  }

  /** Opens the comparison that the page asks for. It needs a rendered view, so this is called after a render. */
  #openComparison(figure: Figure): void {
    if (!this.#whole || this.#compared || !this.hasAttribute("against")) return;
    this.#compared = true;
    void figure.against(this.getAttribute("against") ?? "");
  }

  #emit(name: string, detail?: unknown): void {
    this.dispatchEvent(new CustomEvent(name, { bubbles: true, composed: true, detail }));
  }

  #listAttribute(name: string): string[] {
    return (this.getAttribute(name) ?? "").split(" ").filter(Boolean);
  }

  // Moving an element removes and reinserts it, so wait for the current script to finish. If it is reinserted later, it resumes from its
  // saved scenario.
  disconnectedCallback(): void {
    queueMicrotask(() => {
      if (this.isConnected) return;
      this.#close();
      if (abroad) void import("./host-page").then((m) => m.leave(pageEngine()));
    });
  }

  #close(): void {
    this.#savedState = this.#figure?.current.left ?? this.#savedState;
    removeEventListener("hashchange", this.#onHashChange);
    this.#proximity?.disconnect();
    this.#figure?.close();
    this.shadowRoot?.querySelector("ql-first")?.remove();
    this.#figure = this.#conductor = this.#proximity = undefined;
  }

  /** Opens the scenario editor. */
  openScenario(): Promise<void> | undefined {
    return this.#figure?.scenario();
  }

  /** Creates a link to the current moment. */
  linkToMoment(): Promise<void> | undefined {
    return this.#figure?.link();
  }

  /** Invites people to the run, in a room that opens at the current moment. */
  openRoom(): Promise<void> | undefined {
    return this.#figure?.openRoom();
  }

  /** The run as a link fragment; "" at the start of the page's unmodified run. */
  runFragment(): Promise<string> | undefined {
    return this.#figure?.address(false);
  }

  /** The URL suffix for the current moment, relative to the scenario's page: "?at=513ms", a link fragment, or "". */
  runAddress(): Promise<string> | undefined {
    return this.#figure?.address();
  }

  /** Toggles the side-by-side view of two branches. */
  compareBranches(left?: string, right?: string): Promise<void> | undefined {
    return this.#figure?.compare(left, right);
  }

  /** Toggles the full player's expert tools, and returns whether they are open. */
  toggleExpertTools(): boolean {
    const figure = this.#figure;
    figure?.redraw();
    return !figure?.element.classList.toggle("plain");
  }

  /** Opens the help dialog. */
  openHelp(): Promise<void> | undefined {
    return this.#figure?.help();
  }
}
