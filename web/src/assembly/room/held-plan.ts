// A page has the plan of a teacher's own lesson without its answers. The author key fetches them.

import { Words } from "../../base/words/answers";
import { authorKey, openAnswers } from "../../clients/class-client/answers";
import type { Refusal } from "../../clients/room-client/model";
import { readyAt, type Ready } from "../../clients/room-client/ready";
import { answersLinkForm } from "../class-ui/answers-link";
import type { InviteDialog } from "./invite-dialog";
import { action } from "./title-row";

async function fetchPlan(lesson: string, key: string, ready: Ready): Promise<Ready> {
  const plan = (await openAnswers(lesson, key)).plan?.plan, start = ready.plan?.[ready.part ?? 0];
  // The page's plan lacks the replays, which would give answers away, so its parts have other numbers.
  const part = plan?.findIndex(({ name, run, at }) => name === start?.name && run === start.run && at === start.at) ?? 0;
  return plan ? readyAt(plan, Math.max(part, 0)) : ready;
}

/** Resolves to the plan with its answers, or as it is if the teacher chooses that. It never settles if they close the dialog. */
export function withAnswers(lesson: string, ready: Ready, dialog: InviteDialog): Promise<Ready> {
  return new Promise((resolve) => {
    const askForLink = (why: string): void => {
      const form = answersLinkForm(open);
      dialog.say(why, form, action(Words.withoutAnswers, () => resolve(ready)));
      form.querySelector("input")?.focus();
    };
    const open = (key: string): void => {
      dialog.wait();
      fetchPlan(lesson, key, ready).then(resolve, (e: Refusal) => askForLink(`${e.say} ${Words.planNeedsLink}`));
    };
    const key = authorKey();
    if (key) open(key);
    else askForLink(Words.planNeedsLink);
  });
}
