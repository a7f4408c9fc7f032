// A chance that the reader's own browser counts, beside what the formula says: how often fewer than enough of several things are
// so. Where a question comes first, both are shown once it is answered. A slider moves a number for both; things that are so
// together are what the formula leaves out.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { attend } from "./figures";
import { Options } from "./options";
import type { AttemptRecord } from "./record";
import { say } from "./words-on-demand";

/** How long it may draw without letting the page do anything else, in milliseconds. */
const turn = 8;
/** How many things are drawn between two looks at the clock. */
const batch = 50_000;

interface Law {
  of: number;
  least: number;
  chance: number;
}

/** The probability that fewer than enough are so. */
function tooFew({ of, least, chance }: Law): number {
  // one[k] is the probability that exactly k are so of those counted so far.
  const one = new Float64Array(of + 1);
  one[0] = 1;
  for (let i = 0; i < of; i++) {
    for (let k = of; k > 0; k--) one[k] = (one[k] ?? 0) * (1 - chance) + (one[k - 1] ?? 0) * chance;
    one[0] *= 1 - chance;
  }
  return one.subarray(0, least).reduce((sum, p) => sum + p, 0);
}

/** Marsaglia's xorshift with 128 bits: the same numbers for a seed in every browser. */
class Things {
  readonly #state = new Int32Array(4);

  constructor(seed: number, private readonly law: Law, private readonly together: boolean) {
    for (let i = 0, x = seed; i < 4; i++) {
      x = Math.imul(x ^ (x >>> 15), 0x2c1b3c6d) + 0x9e3779b9 | 0;
      this.#state[i] = Math.imul(x ^ (x >>> 13), 0x297a2d39) | 1;
    }
  }

  /** How many of so many draws have too few. */
  tooFew(draws: number): number {
    const { of, least, chance } = this.law, so = chance * 2 ** 32, each = this.together ? 1 : of, all = of / each;
    let [x = 0, y = 0, z = 0, w = 0] = this.#state, few = 0;
    for (let i = 0; i < draws; i++) {
      let n = 0;
      for (let j = 0; j < each; j++) {
        const t = x ^ (x << 11);
        x = y;
        y = z;
        z = w;
        w ^= (w >>> 19) ^ t ^ (t >>> 8);
        if (w >>> 0 < so) n += all;
      }
      if (n < least) few++;
    }
    this.#state.set([x, y, z, w]);
    return few;
  }
}

class Draws {
  readonly #times: number;
  readonly #go = h("button", { type: "submit", class: "ql-b main" });
  readonly #status = h("p", { class: "ql-status num", role: "status" });
  readonly #ask: Options | undefined;
  readonly #slider: HTMLInputElement | null;
  readonly #together: HTMLInputElement | null;
  readonly #name: string;
  #seed = 0;
  #drawing = false;
  /** A number was changed while it drew. */
  #again = false;

  constructor(private readonly form: HTMLFormElement, private readonly record: AttemptRecord) {
    this.#times = Number(form.dataset["draws"]);
    this.#name = `draws-${form.dataset["number"] ?? ""}`;
    this.#go.append(icon("play"), say("draw", { n: this.#times }));
    const ask = form.querySelector<HTMLElement>("[data-ask]");
    if (ask) this.#ask = new Options(ask, () => this.#status.replaceChildren());
    const place = this.#ask?.controls ?? form.querySelector<HTMLElement>("[data-controls]");
    place?.classList.add("ql-ctl");
    place?.append(this.#go, this.#status);
    this.#slider = form.querySelector("input[data-bind]");
    this.#together = form.querySelector("input[data-together]");
    for (const input of [this.#slider, this.#together]) input?.addEventListener("input", () => this.#moved());
    form.addEventListener("submit", (e) => {
      e.preventDefault();
      if (this.#drawing) return;
      if (this.#ask && this.#ask.value === undefined) this.#status.textContent = say("chooseFirst");
      else void this.#draw().then(() => this.#answer());
    });
    record.follow(this.#name, () => this.#restore());
    this.#restore();
  }

  /** Shows the guess that counts. */
  #restore(): void {
    const ask = this.#ask, drawn = this.#drawn;
    if (!ask || !drawn) return;
    drawn.hidden = true;
    ask.reset();
    ask.value = this.record.best(this.#name, ask.choices)?.answer;
    this.#status.textContent = "";
    if (ask.value !== undefined) void this.#draw().then(() => this.#answer(true));
  }

  /** What is shown once the question is answered. */
  get #drawn(): HTMLDetailsElement | null {
    return this.form.querySelector("details[data-drawn]");
  }

  get #law(): Law {
    const { of, least, chance } = this.form.dataset, law: Law = { of: Number(of), least: Number(least), chance: Number(chance) };
    const name = this.#slider?.dataset["bind"]?.split("=")[0];
    if (this.#slider && (name === "of" || name === "least" || name === "chance")) law[name] = Number(this.#slider.value);
    return law;
  }

  #answer(remembered = false): void {
    const ask = this.#ask, drawn = this.#drawn;
    if (!ask || !drawn?.hidden || ask.value === undefined) return;
    if (!remembered) this.record.add(this.#name, ask.attempt);
    [drawn.hidden, drawn.open] = [false, true];
    const said = ask.answer({ mine: say("yourGuess"), right: say("right") });
    this.#status.prepend(`${ask.verdict} `);
    if (said && !remembered) attend(said);
  }

  #moved(): void {
    const output = this.#slider?.closest("label")?.querySelector("output");
    if (this.#slider && output) output.value = this.#slider.value;
    if (this.#drawing) this.#again = true;
    else void this.#draw();
  }

  async #draw(): Promise<void> {
    this.#drawing = true;
    this.#go.setAttribute("aria-disabled", "true");
    do {
      this.#again = false;
      await this.#once(++this.#seed);
    } while (this.#again);
    this.#status.textContent = say("drew", { seed: this.#seed });
    this.#go.removeAttribute("aria-disabled");
    this.#go.replaceChildren(icon("restart"), say("again"));
    this.#drawing = false;
  }

  async #once(seed: number): Promise<void> {
    const law = this.#law, all = this.#times, things = new Things(seed, law, this.#together?.checked ?? false), few = tooFew(law);
    this.#tell("-said", few * all, all);
    this.#status.textContent = say("drawing", { seed });
    let n = 0, done = 0;
    while (done < all && !this.#again) {
      await new Promise(requestAnimationFrame);
      const end = performance.now() + turn;
      do {
        const some = Math.min(Math.ceil(batch / law.of), all - done);
        n += things.tooFew(some);
        done += some;
      } while (done < all && performance.now() < end);
      this.#tell("", n, done);
    }
  }

  /** Puts how many of the draws had too few, and how many had enough, into a row. What the formula says is whole where that is enough. */
  #tell(row: "" | "-said", few: number, of: number): void {
    const put = (name: string, n: number): void => this.form.querySelector(`[data-${name}${row}]`)?.replaceChildren(n.toFixed(row && n < 10 ? 1 : 0));
    put("few", few);
    put("enough", of - few);
  }
}

export function serveDraws(article: HTMLElement, record: AttemptRecord): void {
  for (const form of article.querySelectorAll<HTMLFormElement>("form[data-draws]")) new Draws(form, record);
}
