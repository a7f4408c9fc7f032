// What one fault of "Break each box in turn" did.

import type { DesignVerdict } from "../../../base/bridge/schema";
import * as Say from "../../../base/words/design-verdict";
import { Words } from "../../../base/words/design-verdict";
import { headlineOf, headlineText } from "./headline";
import { outageSentences } from "./outages";
import { breachSentence, harmSentence, harmsOf, missesOnlyForRefusals, rowsOf, sizeOf } from "./summary";

export interface Finding {
  /** It is missed if the fault did harm. */
  readonly state: "met" | "noted" | "missed" | "unmeasured";
  readonly text: string;
  readonly outage?: boolean;
}

export function findingOf(v: DesignVerdict): Finding {
  if (v.stopped) return { state: "missed", text: `${Words.stopped}: ${v.stopped}` };
  const rows = rowsOf(v), missed = rows.filter((r) => r.state === "missed" && !missesOnlyForRefusals(v, r)), why = rows.find((r) => r.why)?.why;
  const outages = outageSentences(v).map((s) => s.join("")), found = harmsOf(v);
  // No design can keep a response from getting lost, so a failed request that took effect is harm only if a target says so.
  const [main, ...rest] = found.filter((c) => c.name !== "applied" || missed.some((r) => r.name === c.name));
  const otherMisses = missed.filter((r) => !found.some((c) => c.name === r.name)).map((r) => `${r.label} ${r.got}`);
  const finding = (state: Finding["state"], ...lead: string[]): Finding => {
    const sentences = [...lead, ...outages, ...(otherMisses.length ? [Say.missedIn(otherMisses.join(", "))] : [])];
    return { state, outage: outages.length > 0, text: sentences.map(Say.sentence).join(" ") };
  };
  if (main) return finding("missed", [harmSentence(v, main).join(""), ...rest.map((c) => Say.counted(c.name, sizeOf(c)))].join("; "));
  if (why) return finding("unmeasured", why);
  const breach = (breachSentence(v, true) ?? breachSentence(v, false))?.join("");
  if (breach) return finding("noted", Say.inPart(breach));
  if (outages.length || otherMisses.length) return finding("noted", ...(v.undecided ? [] : [Words.noHarm]));
  const headline = headlineOf(v);
  return { state: headline.tone === "warning" ? "noted" : "met", text: headlineText(headline) };
}

/** How many faults did harm, and how many others caused an outage. */
export function breakageOf(findings: readonly Finding[]): { harmful: number; outages: number } {
  const harmless = findings.filter((f) => f.state !== "missed");
  return { harmful: findings.length - harmless.length, outages: harmless.filter((f) => f.outage).length };
}
