// The "Run until" menu: the next violation, the goals that the scenario uses, and every declared goal with its fields.

import { h } from "../../base/dom/dom";
import { scenarioOf } from "../../model/engine/program";
import { goal as goalText } from "../../base/words/player";
import type { Choice } from "./menu";
import { Speed } from "../../figure/speed";
import type { Hands, View } from "../../model/view/view";
import { Words } from "../../base/words/hands";

const violated = "violated";

export function goalChoices(view: View, hands: Hands): Choice[] {
  const own = scenarioGoals(view.session.opened).filter((g) => !view.decl.goals?.some((d) => d.name === g));
  const pick = (goal: string) => (): void => void hands.until(goal);
  // A refusal arrives immediately, but reaching the goal may take long, so wait only briefly.
  const tryGoal = async (goal: string): Promise<string | undefined> => {
    const refusal = await Promise.race([hands.until(goal), new Promise<undefined>((go) => setTimeout(go, 400))]);
    return refusal?.message;
  };
  return [
    ...(view.narrow ? [{ element: speed(view, hands) }, "rule" as const] : []),
    { label: goalText(view.decl, violated), help: violated, icon: "warn", pick: pick(violated) },
    "rule",
    ...(own.length ? [heading(Words.scenarioGoals), ...own.map((g): Choice => ({ label: goalText(view.decl, g), icon: "until", pick: pick(g) })), "rule" as const] : []),
    heading(Words.engineGoals),
    ...(view.decl.goals ?? []).map((g): Choice => {
      const label = goalText(view.decl, g.name), help = [g.label && g.name, g.help].filter(Boolean).join(": ");
      return g.fields?.length
        ? { title: label, help, icon: "until", folded: true, form: g.fields, submit: Words.run, run: (w) => tryGoal(`${g.name} ${w}`.trim()) }
        : { label, help, icon: "until", pick: pick(g.name) };
    }),
    "rule",
    { label: Words.runAgainWithMore, detail: Words.otherValues, icon: "restart", pick: () => hands.again() },
  ];
}

const heading = (text: string): Choice => ({ element: h("p", { class: "ql-h" }, text) });

/** The goals in a scenario's "run until" and "expect" lines, except numeric comparisons. */
function scenarioGoals(text: string): string[] {
  const goals = scenarioOf(text).split(/^----$/m)[0]?.split("\n").map((line) => {
    const until = /^\s*run\s+until=(.+?)(?:\s+limit=\S+)?\s*$/.exec(line)?.[1];
    const expected = /^\s*expect\s+(?!not\s|violated|ended|same-view)(.+?)\s*$/.exec(line)?.[1];
    return until ?? (expected && !/(^|\s)(>=|<=|!=|=|>|<)\s/.test(expected) ? expected : undefined);
  });
  return [...new Set(goals?.filter((g) => g !== undefined))];
}

/** On a phone, the speed control doesn't fit in the footer, so it goes in this menu. */
function speed(view: View, hands: Hands): HTMLElement {
  const slider = new Speed({
    speed: (factor) => {
      hands.speed(factor);
      slider.update({ speed: factor, auto: view.auto === undefined ? undefined : false });
    },
    autoSpeed: () => {
      hands.autoSpeed();
      slider.update({ speed: view.speed, auto: true });
    },
  });
  slider.update(view);
  return h("div", { class: "pace" }, h("span", { "aria-hidden": "true" }, Words.speed), slider.element);
}
