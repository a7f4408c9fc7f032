// Plays a lesson's challenge as a user would: presses the controls that a phone shows, seeks in time, and performs scenario actions.
// A control that is missing, too small or covered causes an error that names it.

import type { Conductor } from "../../src/assembly/element/conductor";
import type { Figure } from "../../src/figure/figure";

/** One action of a solution. It is performed after all events up to `at`, in µs. */
interface Deed {
  at: number;
  verb: string;
  /** The arguments after the verb: bare words or key=value. */
  words: string[];
  /** The command's display name, if its name is not a verb. */
  does?: string;
  /** The message that the action applies to, if any. */
  message?: { kind: string; from: string; to: string };
}

interface Lab extends HTMLElement {
  conductor?: Conductor;
  figure?: Figure;
}

/** The minimum size of a touch target, in px. */
const leastSize = 24;
/** The most steps that a user will take from the nearest position on the slider. */
const stepsMax = 120;
const patience = 20_000;
/** The timeout for a verdict, in ms. Settings are checked against hundreds of runs. */
const manyRuns = 90_000;

const seen = (e: Element): boolean => e.checkVisibility({ visibilityProperty: true });
const named = (e: Element): string => (e.getAttribute("aria-label") ?? e.textContent).trim();
const frame = (): Promise<unknown> => new Promise((go) => setTimeout(go, 4));

async function until<T>(what: string, find: () => T | undefined | null | false, within = patience): Promise<T> {
  for (const end = Date.now() + within; Date.now() < end; await frame()) {
    const found = find();
    if (found) return found;
  }
  throw new Error(`waited in vain for ${what}`);
}

async function press(what: string, find: () => HTMLElement | undefined): Promise<void> {
  const e = await until(what, () => [find()].find((found) => found && seen(found) && found.getAttribute("aria-disabled") !== "true"));
  e.scrollIntoView({ block: "center", behavior: "instant" });
  const { left, top, width, height } = e.getBoundingClientRect(), root = e.getRootNode() as Document | ShadowRoot;
  const under = root.elementFromPoint(left + width / 2, top + height / 2);
  if (width < leastSize || height < leastSize) throw new Error(`${what} has ${width} × ${height} px`);
  if (!under || !e.contains(under)) throw new Error(`${what} is covered by ${under?.outerHTML.slice(0, 100) ?? "nothing"}`);
  e.click();
}

export class Hand {
  readonly #form: HTMLElement;

  constructor(name: string) {
    const form = document.querySelector<HTMLElement>(`form[data-challenge="${name}"]`);
    if (!form) throw new Error(`there is no challenge ${name}`);
    this.#form = form;
  }

  get #lab(): Lab | undefined {
    return this.#form.nextElementSibling?.querySelector<Lab>("quorum-lab") ?? undefined;
  }

  get #conductor(): Conductor {
    const conductor = this.#lab?.conductor;
    if (!conductor) throw new Error("the figure is not alive");
    return conductor;
  }

  #all<E extends HTMLElement>(selector: string): E[] {
    return [...(this.#lab?.shadowRoot?.querySelectorAll<E>(selector) ?? [])].filter(seen);
  }

  #button(label: string): Promise<void> {
    const places = (): HTMLElement[] => [this.#form, this.#form.nextElementSibling].flatMap((e) => [...(e?.querySelectorAll("button") ?? [])]);
    return press(label, () => places().find((b) => named(b) === label && seen(b)));
  }

  /** Claims that the challenge is impossible, and returns the verdict. */
  async claim(): Promise<string> {
    await this.#button("It can’t be done");
    return this.#verdict();
  }

  /** Performs all the actions, and returns the verdict. */
  async win(deeds: readonly Deed[]): Promise<string> {
    await this.#button("Start");
    await until("the challenge’s figure", () => this.#lab?.conductor && this.#lab.querySelector(".ql-chip, [data-set]"));
    let at = -1;
    for (const deed of deeds) {
      if (deed.verb === "cluster") {
        await this.#choose(deed.words[0] ?? "");
        continue;
      }
      // Settings apply to the whole run, whatever time is shown.
      if (deed.at !== at && deed.verb !== "set") await this.#goTo(deed.at);
      at = deed.at;
      const { text } = this.#conductor;
      await this.#do(deed);
      await until(`${deed.verb} ${deed.words.join(" ")} to be done`, () => this.#conductor.text !== text).catch((e: unknown) => {
        throw new Error(this.#all(".notice").map((n) => n.textContent).join() || "nothing is said against it", { cause: e });
      });
    }
    // Slider changes are applied one at a time.
    const settings = deeds.filter((d) => d.verb === "set").map((d) => `set ${d.words.join(" ")}`);
    await until("the settings to hold", () => settings.every((set) => this.#conductor.text.includes(set)));
    if (!this.#form.nextElementSibling?.querySelector(".ql-verdict.won")) await this.#button("Run to the end");
    return this.#verdict();
  }

  /** Settings are checked against hundreds of runs. The first 10 are enough here, because package lessons checks them all. */
  async #verdict(): Promise<string> {
    const both = [this.#form, this.#form.nextElementSibling];
    return until("a verdict", () => {
      const verdict = both.map((e) => e?.querySelector<HTMLElement>(".ql-verdict")).find((v) => v && seen(v));
      return verdict && (/\b\d\d+ of \d+ other seeds/.test(verdict.textContent) ? "won so far" : verdict.matches(".won, .missed") && verdict.className);
    }, manyRuns);
  }

  /** Seeks to the nearest pixel on the slider, then steps event by event. */
  async #goTo(t: number): Promise<void> {
    const slider = await until("a slider of time", () => this.#all(".chapters .track")[0]), figure = this.#lab?.figure;
    await until(`the run to have come to ${t} µs`, () => (figure?.player?.session.now ?? 0) >= t || figure?.player?.session.ended);
    await this.#seen();
    // A synthetic pointer can't be captured.
    Object.assign(slider, { setPointerCapture: () => undefined, hasPointerCapture: () => true });
    const { event, time } = this.#conductor, touch = (x: number): number => {
      slider.dispatchEvent(new PointerEvent("pointerdown", { clientX: slider.getBoundingClientRect().left + x }));
      return figure?.player?.t ?? 0;
    };
    // The scale is not linear, so find the last pixel that is not past t. Nothing is rendered in between.
    let low = 0;
    for (let high = slider.clientWidth; low < high;) {
      const middle = Math.ceil((low + high) / 2);
      if (touch(middle) <= t) low = middle;
      else high = middle - 1;
    }
    const near = touch(low), far = near > time;
    const slide = (): Promise<unknown> => {
      figure?.seek(near);
      return until(`the playhead to be at ${near} µs`, () => this.#conductor.time >= near - 100);
    };
    if (far) await slide();
    else if (figure?.player) {
      figure.show(event);
      figure.player.t = time;
    }
    let steps = 0;
    while (await this.#step() && this.#conductor.time <= t) {
      if (++steps > stepsMax) throw new Error(`${t} µs is more than ${stepsMax} steps from where a finger puts the playhead`);
    }
    if (this.#conductor.time <= t) return;
    // If no event lies between the slider's position and the target, that position is close enough.
    if (far && steps === 0) await slide();
    else await this.#move("Step back");
  }

  /** Steps forward, and reports whether there was another event. A step past the last one before the deadline is undone. */
  async #step(): Promise<boolean> {
    const { event, time } = this.#conductor;
    // An earlier step's notice would be taken for this one's.
    this.#lab?.figure?.notice.hide();
    await press("Step", () => this.#all("button").find((b) => named(b) === "Step"));
    const what = await until("a step", () => this.#conductor.over ? "over" : this.#conductor.event !== event ? "moved" : this.#all(".notice")[0] && "still");
    if (what === "over") {
      await this.#verdict();
      this.#lab?.figure?.seek(time);
    }
    return what === "moved";
  }

  async #move(name: string): Promise<void> {
    const { event } = this.#conductor;
    await press(name, () => this.#all("button").find((b) => named(b) === name));
    await until(`${name} to be done`, () => this.#conductor.event !== event);
  }

  /** Waits until the current event is fully rendered, because the available actions depend on it. */
  #seen(): Promise<unknown> {
    return until("the moment to be shown", () => {
      const [figure] = this.#all(".lab"), { event } = this.#conductor;
      return figure && Number(figure.dataset["k"]) === event && Number(figure.dataset["frame"]) === event;
    });
  }

  /** Opens a tool's menu. On a phone the tools are listed in a sheet, unless there is only one. */
  async #tool(name: string, ...or: readonly string[]): Promise<void> {
    await this.#seen();
    await press("Break", () => this.#all("button").find((b) => named(b) === "Break"));
    const menu = await until("what can be done", () => this.#all(".ql-menu")[0]);
    if (menu.querySelector(".lot")) await press(name, () => this.#all(".ql-menu .lot button").find((b) => [name, ...or].includes(named(b))));
  }

  async #row(begin: string, end = ""): Promise<void> {
    const rows = (): HTMLElement[] => this.#all(".ql-menu .ql-choice, .ql-menu summary");
    try {
      await press(begin, () => rows().find((b) => {
        const text = b.textContent.trim();
        return (text === begin || /^[^\w]/.test(text.slice(begin.length))) && text.startsWith(begin) && text.endsWith(end);
      }));
    } catch (e) {
      throw new Error(`at ${this.#conductor.time} µs, with ${rows().map((b) => b.textContent).join(", ") || "nothing to choose"}`, { cause: e });
    }
  }

  async #do({ verb, words, message, does }: Deed): Promise<void> {
    const [first = ""] = words, called = this.#lab?.figure?.shown()?.frame.names?.[first] ?? first;
    switch (verb) {
      case "crash":
      case "restart":
        await this.#tool("Crash", "Restart", "Crash or restart"); // the label depends on which nodes are down
        return this.#row(`${verb === "crash" ? "Crash" : "Restart"} ${called}`);
      case "pause":
      case "resume":
        await this.#tool("Pause");
        return this.#row(`${verb === "pause" ? "Pause" : "Resume"} ${called}`);
      case "skew":
        await this.#tool("Skew");
        return this.#fill("Skew", words);
      case "region":
        // One node at a time, as a user would.
        for (const node of words.slice(1)) {
          const { text } = this.#conductor;
          await this.#tool("Place");
          await this.#row("Another node");
          await this.#fill("Move", [node, first]);
          await until(`${node} to be in ${first}`, () => this.#conductor.text !== text);
        }
        return;
      case "heal":
        await this.#tool("Heal");
        return this.#row("Heal all links");
      case "partition":
        await this.#tool("Cut");
        await this.#row("Custom partition");
        return this.#part(words.join(" ").split(" | ").map((group) => group.split(" ")));
      case "cut":
        await this.#tool("Cut");
        // If there is only one link, its form is already open.
        if (!this.#all(".ql-menu form button").some((b) => b.textContent === "Cut")) await this.#row("Single link");
        return this.#fill("Cut", words, ["both=false"]);
      case "link":
        await this.#tool("Slow");
        return this.#fill("Apply", words, ["both=false"]);
      case "hold":
        await this.#tool("Hold");
        return this.#fill("Hold", words);
      case "release":
        await this.#tool("Hold");
        return this.#row(words.length ? "Release" : "Release all", words.join(" "));
      case "drop":
      case "duplicate":
      case "delay": {
        const name = verb.charAt(0).toUpperCase() + verb.slice(1);
        await this.#tool(name);
        return message ? this.#row(`${name} ${message.kind}`, `${message.from} to ${message.to}`) : this.#row("Drop held messages");
      }
      case "deliver":
      case "fire": {
        const line = [verb, ...words].join(" ");
        return press(line, () => this.#all(".outcomes ul[aria-busy=false] button").find((b) => b.dataset["line"] === line));
      }
      case "set":
        await this.#slide(first);
        return;
      case "command":
        return this.#command(words, does);
    }
    throw new Error(`no press is known that does ${verb}: teach it to this hand, or mend the controls`);
  }

  /** Sets the number of nodes of a role, given as ROLE=N. */
  async #choose(nodes: string): Promise<void> {
    const slider = await this.#slide(nodes);
    if (slider.value !== slider.defaultValue) await until(`${nodes} to hold`, () => this.#conductor.text.includes(` ${nodes}`));
  }

  /** Moves the slider of a setting, NAME=VALUE. */
  async #slide(setting: string): Promise<HTMLInputElement> {
    const [name = "", value = ""] = setting.split("=");
    const slider = await until(`a slider of ${name}`, () => [this.#lab?.querySelector<HTMLInputElement>(`[data-set="${name}"]`)].find((s) => s && seen(s)));
    const place = slider.dataset["values"]?.split(" ").indexOf(value) ?? -1;
    if (place < 0) throw new Error(`${name} has no place for ${value}`);
    slider.value = String(place);
    slider.dispatchEvent(new InputEvent("input"));
    return slider;
  }

  async #command([node = "", command = "", ...fields]: string[], name = command): Promise<void> {
    await this.#tool("Command");
    const menu = await until("commands", () => this.#all(".ql-menu")[0]);
    const title = [...menu.querySelectorAll("summary")].find((s) => s.textContent.split(":")[0]?.trim() === name);
    if (title && !title.closest("details")?.open) await press(name, () => title);
    const submit = await until(name, () => this.#all<HTMLButtonElement>(".ql-menu form button:not([type=button]), .ql-menu .ql-choice").find((b) => [name, `${node} ${name}`].includes(b.textContent.trim())));
    // If only one node accepts the command, the button names it and there is no node field.
    // What the rules demand is left as the form has filled it in.
    const rules = this.#form.querySelector("[data-rules] pre, pre[data-rules]")?.textContent ?? "";
    const demanded = new RegExp(`^with ${command} (.*)`, "m").exec(rules)?.[1]?.split(" ") ?? [], typed = fields.filter((f) => !demanded.includes(f));
    if (submit.form) this.#enter(submit.form, submit.textContent.trim() === name ? [node, ...typed] : typed);
    return press(name, () => submit);
  }

  async #fill(submit: string, words: readonly string[], otherwise: readonly string[] = []): Promise<void> {
    const button = (): HTMLButtonElement | undefined => this.#all<HTMLButtonElement>(".ql-menu form button:not([type=button])").find((b) => b.textContent === submit);
    const { form } = await until(submit, button);
    if (form) this.#enter(form, [...otherwise, ...words]);
    return press(submit, button);
  }

  /** Bare words fill the fields in order; key=value fills the last field with that name. */
  #enter(form: HTMLFormElement, words: readonly string[]): void {
    const fields = [...form.querySelectorAll<HTMLElement>(".ql-field")].map((f) => ({
      name: f.querySelector("span")?.textContent ?? "",
      control: f.querySelector<HTMLInputElement | HTMLSelectElement>("input, select"),
    }));
    let bare = 0;
    for (const word of words) {
      const [, name, value = word] = /^([\w-]+)=(.*)$/.exec(word) ?? [];
      const control = (name === undefined ? fields[bare++] : fields.findLast((f) => f.name === name))?.control;
      if (!control) throw new Error(`there is no field for ${word}`);
      if (control instanceof HTMLInputElement && control.type === "checkbox") control.checked = value === "true";
      else control.value = value;
      if (control.value !== value && control.type !== "checkbox") throw new Error(`${name ?? "a field"} can’t be ${value}`);
      control.dispatchEvent(new Event("change", { bubbles: true }));
    }
  }

  /** Selects the nodes of each group. The last group is skipped if the remaining nodes already form it. */
  async #part(groups: readonly string[][]): Promise<void> {
    const picked = await until("groups to pick", () => this.#all(".ql-menu .sides > output")[0]);
    const nameOf = (id: string): string => this.#all<HTMLButtonElement>(".ql-menu .sides button").find((b) => b.value === id)?.textContent ?? id;
    const want = groups.map((g) => g.map(nameOf).join(", ")).join(" | ");
    for (let i = 0; i < groups.length && picked.textContent !== want; i++) {
      if (i > 0) await press("Add a group", () => this.#all(".ql-menu .sides > button").find((b) => b.textContent === "Add a group"));
      const row = await until("a row of nodes", () => this.#all(".ql-menu .sides .sides")[i]);
      for (const b of row.querySelectorAll("button")) {
        if (seen(b) && (b.getAttribute("aria-pressed") === "true") !== groups[i]?.includes(b.value)) await press(b.textContent, () => b);
      }
    }
    if (picked.textContent !== want) throw new Error(`the groups are ${picked.textContent}, not ${want}`);
    return press("Cut", () => this.#all<HTMLButtonElement>(".ql-menu form button").find((b) => b.textContent === "Cut"));
  }
}
