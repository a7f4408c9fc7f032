// Loads a scenario from the site when the page gives only its name, and passes on the element's seed, nodes and settings attributes.
// It also reports mistakes in the element's markup.

import { fill, h } from "../../base/dom/dom";
import "./fold";
import { figures, type Figure } from "../../figure/figure";
import { embedParts } from "../../figure/options";
import { clusterLineOf } from "../../model/engine/program";
import { scenario, type Start } from "../../model/engine/site-scenario";
import { parseMoment } from "../../model/engine/time";
import { ownText, renderedText } from "./own-text";
import { namesSandbox, scenarioName } from "./shown-parts";
import { moduleToStartWith } from "./starter";
import { unrender } from "./unrender";
import { site } from "../../base/dom/site";
import { Words } from "../../base/words/guest";
import * as Say from "../../base/words/guest";

/** Supplies the figure's scenario, and returns whether that succeeded. On failure, the figure shows the reason. */
export async function loadScenario(lab: HTMLElement, figure: Figure, fallback: Element): Promise<boolean> {
  const name = scenarioName(lab), rendered = renderedText(lab), own = rendered ? unrender(rendered) : ownText(lab);
  const { show } = figure.options;
  const mistake = attributeMistake(figure.options) ?? (own === undefined && Words.changedByMarkdown);
  if (mistake) {
    figure.lacks(mistake);
    return false;
  }
  try {
    const found = own ? { text: own } : await scenario(name);
    const wasClosed = !figures.has(figure);
    if (wasClosed) return false;
    if (!found) {
      const see = { label: Words.seeWhatThereIs, go: () => void open(`${site}/play`, "_blank", "noopener") };
      if (name) figure.lacks(namesSandbox(lab) ? Say.noSandbox(name.replace(/\/.*/, "")) : Say.noScenario(name), see);
      else figure.lacks(Words.namesNothing, see);
      return false;
    }
    const overrides = overridesOf(lab, found.text, figure.options.fragment);
    const plain = !overrides && !show && !["at", "run", "compact", "clocks"].some((a) => lab.hasAttribute(a));
    figure.bring(found.text, moduleToStartWith(lab, found), overrides);
    if (!own) addPlaceholder(lab, figure.element, found, plain, fallback);
    return true;
  } catch (e) {
    figure.lacks(Say.notLoaded((e as Error).message), {
      label: Words.tryAgain,
      go: () => void loadScenario(lab, figure, fallback).then((loaded) => (loaded ? figure.start() : undefined)),
    });
    return false;
  }
}

/** What is wrong with the show or at attribute, if anything. */
function attributeMistake({ show, at }: Figure["options"]): string | undefined {
  const unknown = show?.find((part) => !embedParts.includes(part));
  if (unknown) return Say.unknownPart(unknown, embedParts.join(", "));
  const isStart = Number(at) === 0; // empty, or zero, which needs no unit
  return isStart || parseMoment(at) ? undefined : Say.notATime(at);
}

/** The settings, seed and nodes attributes as one line. A recorded run has its own settings, and a text without a cluster line has none. */
function overridesOf(lab: Element, text: string, fragment: string): string {
  if (/^#\d+\./.test(fragment) || !clusterLineOf(text)) return "";
  const named = ["seed", "nodes"].filter((name) => lab.hasAttribute(name)).map((name) => `${name}=${lab.getAttribute(name)?.trim()}`);
  return [lab.getAttribute("settings"), ...named].join(" ").replace(/[\r\n]/g, " ").trim();
}

/** Adds the fallback text and the prerendered figure, which the page doesn't have. */
function addPlaceholder(lab: HTMLElement, figure: Element, { text, first }: Start, plain: boolean, fallback: Element): void {
  fill(fallback, h("pre", { class: "ql-code", tabindex: 0 }, text));
  const drawn = first && plain ? parseHtml(first.parts.join("")) : undefined;
  if (!first || !drawn) return;
  const placeholder = h("ql-first" as "div", { class: `${first.class} first`, role: "group", "aria-label": first.label }, drawn);
  lab.shadowRoot?.querySelector('slot[name="first"]')?.replaceChildren(placeholder);
  figure.classList.add("waiting");
}

interface Policy {
  createHTML(html: string): string;
}

let policy: Policy | undefined;

// The markup comes from our own site, like this script. If the page's Trusted Types policy rejects it, the figure simply appears once the
// engine has loaded.
function parseHtml(html: string): DocumentFragment | undefined {
  const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } };
  const template = document.createElement("template");
  try {
    policy ??= trustedTypes?.createPolicy("quorumlab", { createHTML: (s) => s });
    template.innerHTML = policy?.createHTML(html) ?? html;
  } catch {
    return undefined;
  }
  return template.content;
}
