// The canvas: it renders the design, and turns presses into gestures. A control says what it does in a data attribute: data-gesture (a
// button), data-sets (a field), data-select (a box), data-connect (a box's offers) or data-do.

import { h, setAttr } from "../dom/dom";
import type { QuorumLab } from "../element/quorum-lab";
import { scenario } from "../engine/site-scenario";
import type { Figure } from "../figure/figure";
import { SharedText } from "../room/shared-text";
import * as Say from "../words/design";
import { Words } from "../words/design";
import { linksToMoment, savedText, saveText } from "./address";
import { Design } from "./design";
import { button, part, patch, resetField } from "./dom";
import { focusGuide, showGuide, type Situation } from "./guide";
import type { DesignHost } from "./host";
import { incidentGesture, showIncidents } from "./incidents";
import { resultsOf, showProgress, showResults } from "./results";
import { Runs } from "./runs";
import { withValue } from "./settings";
import { Sheet } from "./sheet";
import { Source } from "./source";

export class Canvas {
  readonly #design: Design;
  readonly #runs: Runs;
  readonly #shared: SharedText;
  readonly #sheet = new Sheet(() => this.#render());
  readonly #source = new Source((text) => void this.#design.replace(text, true));
  readonly #refusal = h("p", { class: "refusal", role: "alert" });
  #followed = false;
  #borrowed = false;
  #diverged = false;
  #grade: Situation["grade"];
  #connected: string | undefined;

  /** graded: an exercise takes the place of the targets. */
  constructor(
    private readonly element: QuorumLab,
    figure: Figure,
    private readonly graded: boolean,
  ) {
    this.#design = new Design(figure.engine);
    this.#shared = new SharedText(element, {
      text: () => this.#source.typed ?? this.#design.text,
      settled: () => this.#design.settled(),
      take: (text) => this.#take(text),
      overrule: (theirs) => {
        this.#design.remember(theirs);
        this.#run();
      },
      returned: () => {
        this.#runs.previewed = undefined;
        this.#render();
      },
    });
    this.#runs = new Runs(figure, this.#shared, () => this.#render());
    part("detour").before(this.#shared.element);
    figure.beforeInvite = () => (this.#runs.previewed === undefined || this.#shared.inRoom ? this.#runs.opened : this.#runs.run(this.#design.text));
  }

  /** Opens the room's design, the one in the URL, the built-in system named by ?from=, or the empty design. */
  async start(): Promise<DesignHost> {
    const design = this.#design, runs = this.#runs, opened = runs.session?.opened, from = new URLSearchParams(location.search).get("from");
    const shared = this.#shared, saved = shared.inRoom ? opened : savedText() ?? (linksToMoment() && opened !== this.#source.initial ? opened : undefined);
    const builtIn = saved === undefined && from ? await this.#builtIn(from).catch((e: unknown) => e as Error) : undefined;
    await design.open(saved ?? (typeof builtIn === "string" ? builtIn : this.#source.initial));
    design.listeners.add((_, received) => {
      this.#save();
      if (received) this.#show();
      else this.#run();
    });
    this.#borrowed = shared.inRoom;
    shared.start();
    this.#listen();
    this.#source.setText(design.text);
    if (shared.inRoom) this.#render();
    else if (design.text === opened) void runs.adopt();
    else this.#run();
    if (builtIn instanceof Error) this.#refuse(part("start"), builtIn);
    return {
      saved: saved !== undefined,
      borrowed: () => this.#borrowed,
      text: () => design.text,
      replace: (text) => void design.replace(text),
      settled: () => design.settled(),
      onChange: (listener) => {
        design.listeners.add(listener);
        return () => void design.listeners.delete(listener);
      },
      preview: (text, label) => {
        void runs.preview(text, label);
        this.#showPlayer();
      },
      setGrade: (grade) => {
        this.#grade = grade;
        this.#render();
      },
      endPreview: () => {
        if (runs.previewed !== undefined) this.#run();
      },
    };
  }

  /** In a room, the URL names the room instead. */
  #save(): void {
    if (!this.#shared.inRoom) saveText(this.#design.text);
  }

  /** Shows the room's text, which the player already runs. */
  #take(text: string): string {
    this.#borrowed ||= text !== this.#design.text;
    // The engine takes a moment to describe it. What is typed meanwhile must go into the new text.
    this.#source.setText(text);
    void this.#design.receive(text);
    void this.#runs.adopt();
    return text;
  }

  #run(): void {
    const { text, problem } = this.#design;
    this.#scrollToStage();
    if (!problem) void this.#runs.run(text);
    this.#show();
  }

  /** Shows the design after a change. */
  #show(): void {
    [this.#followed, this.#connected] = [false, undefined];
    if (!this.#design.description?.components.some((c) => c.name === this.element.getAttribute("open-part"))) this.element.removeAttribute("open-part");
    this.#refusal.remove();
    this.#source.setText(this.#design.text);
    this.#render();
  }

  /** A built-in system, with the canvas's targets in place of its own expectations. */
  async #builtIn(name: string): Promise<string> {
    const found = /^system\/[a-z0-9-]+$/.test(name) ? await scenario(name) : undefined;
    if (!found) throw new Error(Say.noStart(name));
    return (await this.#design.edited(found.text, "targets")).text;
  }

  // ---- events

  #listen(): void {
    const page = part("page");
    // The player and an exercise have controls of their own.
    const own = (e: Event): HTMLElement | undefined => (e.target instanceof HTMLElement && !e.target.closest("quorum-lab, #design-exercise") ? e.target : undefined);
    page.addEventListener("click", (e) => {
      const control = own(e)?.closest("button"), { gesture, select, connect, do: command } = control?.dataset ?? {};
      if (!control || control.getAttribute("aria-disabled") === "true") return;
      if (gesture) void this.#apply(control, gesture);
      else if (select) this.#open(select, control);
      else if (connect) this.#sheet.offer(connect);
      else if (command) this.#do(command);
    });
    page.addEventListener("change", (e) => {
      const field = own(e);
      if (!(field instanceof HTMLInputElement || field instanceof HTMLSelectElement)) return;
      const { sets } = field.dataset;
      if (sets) void this.#apply(field, withValue(sets, field.value.trim()));
      else if (field === part("start")) void this.#startFrom(field);
      else this.#render();
    });
    page.addEventListener("submit", (e) => {
      const form = own(e);
      if (!(form instanceof HTMLFormElement)) return;
      e.preventDefault();
      void this.#apply(form, incidentGesture(form));
    });
    page.addEventListener("keydown", (e) => {
      const target = own(e);
      if (e.key === "Escape" && target?.closest("dialog") && !this.#sheet.modal) this.#do("close");
      if (e.key.toLowerCase() !== "z" || !(e.ctrlKey || e.metaKey) || !target || target.matches("input, textarea")) return;
      e.preventDefault();
      this.#do(e.shiftKey ? "redo" : "undo");
    });
    this.element.addEventListener("ql-moment", () => (this.#diverged === this.#runs.diverged ? this.#renderProgress() : this.#render()));
    this.element.addEventListener("ql-box", (e) => {
      const { name, machine } = (e as CustomEvent<{ name: string; machine: string }>).detail;
      // A modal sheet would cover the machine's own menu.
      if (this.#runs.previewed !== undefined || (machine && this.#sheet.modal)) return;
      e.preventDefault();
      this.#sheet.select(name, !machine);
    });
    // The button that opened a modal sheet may be gone by now.
    part("sheet").addEventListener("close", () => this.#sheet.modal && document.activeElement?.matches("body, dialog:not([open]) *") && focusGuide());
    addEventListener("hashchange", () => {
      const text = savedText();
      if (text !== undefined) void this.#design.replace(text);
      else if (!linksToMoment()) this.#save(); // the skip link
    });
  }

  #open(name: string, opener: HTMLElement): void {
    // The verdict on a change should show above a modal sheet.
    if (this.#sheet.modal && part("guide").contains(opener)) scrollTo(0, 0);
    this.#sheet.select(name, true);
  }

  async #apply(control: HTMLElement, gesture: string): Promise<void> {
    const sheet = this.#sheet, guided = part("guide").contains(control), [verb] = gesture.split(" ");
    this.#refusal.remove();
    const offer = this.#design.description?.offers.find((o) => o.gesture === gesture);
    let added: string;
    try {
      added = await this.#design.apply(gesture);
    } catch (e) {
      resetField(control);
      this.#refuse(control, e as Error);
      return;
    }
    if (added) setAttr(part("adding"), "aria-expanded", "false");
    if (sheet.modal) this.#connected = offer?.title;
    if (added && !(guided && sheet.modal)) sheet.select(added, !guided);
    if (verb === "connect" && sheet.modal) sheet.select(undefined);
    if (verb === "connect" || verb === "remove") focusGuide();
    else if (verb === "disconnect") sheet.select(sheet.selected, true);
    else if (verb === "remove-incident") part("incidents-heading").focus();
  }

  /** Says next to a control why it had no effect. */
  #refuse(control: HTMLElement, why: Error): void {
    this.#refusal.textContent = why.message.replace(/^(can't|expected|the|this|there|an|no|too) /, (word) => word.charAt(0).toUpperCase() + word.slice(1));
    (control.closest(".setting, .connection, .row, .history, .offers, footer, #design-action") ?? control).after(this.#refusal);
    this.#refusal.scrollIntoView({ block: "nearest" });
  }

  async #startFrom(menu: HTMLInputElement | HTMLSelectElement): Promise<void> {
    const name = menu.value;
    if (!name) return;
    try {
      const text = name === "empty" ? this.#source.initial : await this.#builtIn(name);
      if (menu.value !== name) return;
      await this.#design.replace(text);
      // Arrow keys step through a closed menu, so it keeps its place until the design changes again.
      const reset = (): void => {
        if (document.activeElement !== menu) menu.value = "";
        this.#design.listeners.delete(reset);
      };
      this.#design.listeners.add(reset);
    } catch (e) {
      this.#refuse(menu, e as Error);
    }
  }

  #do(command: string): void {
    const { selected } = this.#sheet;
    switch (command) {
      case "undo":
        return void this.#design.undo();
      case "redo":
        return void this.#design.redo();
      case "error":
        return this.#source.goToProblem();
      case "close":
        this.#sheet.select(undefined);
        return part("boxes").querySelector<HTMLElement>(`[data-select="${selected}"]`)?.focus();
      case "back":
        this.#run();
        return focusGuide();
      case "adopt":
        void this.#adopt();
        return focusGuide();
      case "palette":
        return setAttr(part("adding"), "aria-expanded", String(part("adding").getAttribute("aria-expanded") !== "true"));
      case "exercise":
        return this.#showExercise();
      case "follow":
        return void this.#follow();
      case "stage":
        this.element.setAttribute("open-part", selected ?? "");
        return this.#showPlayer();
    }
  }

  /** Makes the player's run, with its actions, the design. */
  async #adopt(): Promise<void> {
    await this.#design.replace((await this.#runs.session?.script()) ?? this.#design.text);
    if (this.#runs.diverged) this.#run();
  }

  async #follow(): Promise<void> {
    if (this.#runs.diverged || this.#runs.previewed !== undefined) await this.#runs.run(this.#design.text);
    this.#followed = true;
    this.#showPlayer();
    this.element.dispatchEvent(new Event("ql-follow"));
  }

  /** Goes to the first failed run, or else to the grade or the brief. */
  #showExercise(): void {
    const panel = part("exercise"), target = panel.querySelector<HTMLElement>(this.#grade === "failed" ? ".runs .missed summary" : this.#grade ? ".act button" : "summary");
    (this.#grade ? target : panel)?.scrollIntoView({ block: this.#grade ? "center" : "start" });
    target?.focus({ preventScroll: true });
  }

  #scrollToStage(): void {
    this.element.shadowRoot?.querySelector(".body")?.scrollTo(0, 0);
  }

  #showPlayer(): void {
    if (this.#sheet.modal) this.#sheet.select(undefined);
    else this.#render();
    this.#scrollToStage();
    if (this.#sheet.modal) part("run").scrollIntoView();
  }

  // ---- rendering

  #render(): void {
    const design = this.#design, { description } = design, { outcome, previewed, diverged } = this.#runs;
    const problem = design.problem ?? (outcome.kind === "refused" ? outcome.problem : undefined);
    const results = description ? resultsOf(description, problem ? { kind: "interrupted" } : outcome) : [], inGuide = part("action").contains(document.activeElement);
    this.#sheet.update(description);
    const { selected } = this.#sheet;
    setAttr(this.element, "selected-box", selected);
    showGuide({ description: design.problem ? undefined : description, outcome, results, followed: this.#followed, graded: this.graded, grade: this.#grade,
      connected: this.#connected });
    if (inGuide && !part("action").firstChild) focusGuide();
    if (description) {
      showResults(description, results, problem ? { kind: "interrupted" } : outcome);
      showIncidents(description, previewed !== undefined);
      patch(part("boxes"), ...description.components.map((c) =>
        h("button", { type: "button", class: "ql-b", "data-key": c.name, "data-select": c.name, "aria-pressed": String(c.name === selected) }, h("b", {}, c.name), " ", h("small", {}, c.title))));
    }
    const lines = description && !problem ? [...description.components.filter((c) => c.name === selected), ...description.connections.filter((c) => c.from === selected || c.to === selected)] : [];
    this.#source.annotate(problem, lines.map((c) => c.line));
    setAttr(part("undo"), "aria-disabled", String(!design.canUndo));
    setAttr(part("redo"), "aria-disabled", String(!design.canRedo));
    this.#diverged = diverged;
    const detour = previewed ?? (diverged ? Words.changedRun : undefined);
    patch(part("detour"), detour && h("span", {}, detour), diverged && button(Words.adopt, { "data-key": "adopt", "data-do": "adopt" }), detour && button(Words.back, { "data-do": "back" }));
    part("page").dataset["outcome"] = problem ? "refused" : outcome.kind;
    this.#renderProgress();
  }

  #renderProgress(): void {
    const { description, problem } = this.#design, { outcome, session } = this.#runs;
    if (description) showProgress(problem ? { kind: "interrupted" } : outcome, resultsOf(description, outcome), session?.more ? Math.floor(session.now / 1e6) : 0);
  }
}
