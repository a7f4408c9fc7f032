// The branch menu: create, switch to, rename, delete and compare branches.

import type { Choice } from "./menu";
import type { Hands, View } from "../../model/view/view";
import { Words } from "../../base/words/hands";
import * as Say from "../../base/words/hands";

export function branchChoices({ session }: View, hands: Hands): Choice[] {
  const current = session.branches.find((b) => b.name === session.branch), others = session.branches.filter((b) => b !== current);
  return [
    { label: Words.branchHere, icon: "branch", key: "b", pick: () => hands.fork() },
    // Actions on the current branch come first, since there may be many others.
    ...(current?.of ? currentBranchChoices(current.name, hands) : []),
    ...(others.length ? ["rule" as const] : []),
    ...others.map((b): Choice => ({ label: Say.goTo(b.name), detail: b.of ? Say.ofBranch(b.of) : "", icon: "right", pick: () => hands.switchTo(b.name) })),
    ...(others.length ? ["rule" as const] : []),
    ...others.map((b): Choice => ({ label: Say.compareWith(b.name), icon: "compare", pick: () => hands.compare(undefined, b.name) })),
    "rule",
    { label: Words.compareWithAnother, detail: Words.otherRuns, icon: "compare", pick: () => hands.against() },
  ];
}

function currentBranchChoices(name: string, hands: Hands): Choice[] {
  return [
    "rule",
    {
      title: Words.nameThisBranch,
      form: [{ name: "name", type: "string", shown: name, help: Words.branchNameHelp }],
      submit: Words.giveName,
      run: async (words) => {
        hands.rename(/name="?([^"\s]*)/.exec(words)?.[1] ?? name);
        return undefined;
      },
    },
    { label: Words.endThisBranch, detail: Words.andItsForks, icon: "close", pick: () => hands.prune(name) },
  ];
}
