// Applies a URL's query to the figure of a player, sandbox or embed page, as the server does in pages.go, sandbox.go and embed.go.

import { clocksText, momentText, numberText, sentenceEnd, speedText, themeText, wordsText } from "../../base/bridge/query-patterns";

/** A step of a class plan that opens this page's scenario. */
export interface PlanStep {
  /** The step counts only in this lesson's plan. */
  readonly of?: string;
  readonly at: string;
  /** The class must not see the scenario's actions. */
  readonly hidden: boolean;
}

/** The values that server/routes/embed.go accepts. */
const valid = {
  at: momentText,
  seed: numberText,
  nodes: numberText,
  show: wordsText,
  settings: wordsText,
  clocks: clocksText,
  theme: themeText,
  play: speedText,
};

/** Returns a parameter's value, or "" if it is missing or invalid. */
function parameter(query: URLSearchParams, name: keyof typeof valid): string {
  const given = query.get(name) ?? "";
  // A time may be followed by the punctuation of the sentence that the link was in.
  const value = name === "at" ? given.replace(sentenceEnd, "") : given;
  return valid[name].test(value) ? value : "";
}

/** Calls back once the document is parsed, which is before its module scripts run. */
function whenParsed(then: () => void): void {
  if (document.readyState === "loading") document.addEventListener("readystatechange", then, { once: true });
  else then();
}

/** Removes elements that may not be parsed yet, without their ever being painted. What they hold for the figure's slots is kept. */
function discard(selector: string): void {
  const all = (): NodeListOf<HTMLElement> => document.querySelectorAll(selector);
  const hide = (): void => all().forEach((e) => (e.style.display = "none"));
  const parsing = new MutationObserver(hide);
  parsing.observe(document, { childList: true, subtree: true });
  hide();
  whenParsed(() => {
    parsing.disconnect();
    for (const e of all()) e.replaceWith(...e.querySelectorAll("[slot]"));
  });
}

const prerendered = "quorum-lab > ql-first", realRuns = "#checked, #real-runs";

function inEmbed(lab: HTMLElement, query: URLSearchParams): void {
  const theme = parameter(query, "theme");
  if (theme) document.documentElement.dataset["theme"] = theme;
  let changed = lab.toggleAttribute("compact", query.has("compact"));
  for (const name of ["at", "seed", "nodes", "show", "settings", "clocks"] as const) {
    const value = parameter(query, name);
    if (value) lab.setAttribute(name, value);
    changed ||= value !== "";
  }
  if (changed) discard(prerendered);
}

function inSandbox(lab: HTMLElement, query: URLSearchParams): void {
  const at = parameter(query, "at");
  if (!at) return;
  lab.setAttribute("at", at);
  lab.removeAttribute("data-autoplay");
}

/** Goes to the host's "not found" page if the site has no scenario or protocol of this name. */
async function leaveIfUnknown(name: string): Promise<void> {
  const page = `/play/${name.replace(/[^\p{L}\p{M}\p{N}/-]|^\//gu, "_")}/`;
  // If the request fails, the reader may be offline, and the run may still be available.
  const response = await fetch(page, { method: "HEAD" }).catch(() => undefined);
  if (response?.status === 404) location.replace(page);
}

function inPlayer(lab: HTMLElement, query: URLSearchParams, plan: readonly PlanStep[]): void {
  const at = parameter(query, "at"), against = query.get("against"), of = query.get("plan");
  const steps = plan.filter((step) => !step.of || step.of === of), hidden = of && (steps.find((step) => step.at === at) ?? steps[0])?.hidden;
  if (at) lab.setAttribute("at", at);
  if (against) {
    lab.setAttribute("against", against);
    void leaveIfUnknown(against);
  }
  if (hidden) {
    lab.setAttribute("curtain", "*");
    discard(prerendered);
  }
  if (against || hidden) {
    lab.removeAttribute("data-checked");
    discard(realRuns);
  }
  if (query.has("play")) {
    lab.dataset["begins"] = parameter(query, "play");
    void import("../../pages/page/begin"); // the bundler inlines it, so it runs before the figure starts
  }
}

/** Applies the query as soon as the page's figure is parsed. plan: the steps that open the page's scenario, in order of precedence. */
export function applyQuery(query: URLSearchParams, plan: readonly PlanStep[]): void {
  if (!query.toString()) return;
  const apply = (): void => {
    const lab = document.querySelector<HTMLElement>(".ql-embed > main > quorum-lab, .ql-app > main > quorum-lab[scenario][controls=full]");
    if (!lab) return;
    parsing.disconnect();
    if (document.body.matches(".ql-embed")) inEmbed(lab, query);
    else if (lab.hasAttribute("sandbox")) inSandbox(lab, query);
    else inPlayer(lab, query, plan);
  };
  const parsing = new MutationObserver(apply);
  parsing.observe(document, { childList: true, subtree: true });
  whenParsed(() => {
    if (parsing.takeRecords().length > 0) apply();
    parsing.disconnect();
  });
}
