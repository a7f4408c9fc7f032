// The "Start class" button of a plan's page. It takes the teacher's class or room to the plan's first run, or opens a room there.

import { memberships } from "../class-client/keys";
import type { Topic } from "../class-client/model";
import { Engine } from "../engine/engine";
import { Words } from "../words/class";
import { InviteDialog } from "./invite-dialog";
import { addressOf } from "./page-path";
import { opened, type Venue } from "./passes";
import { planRequest } from "./plan-request";
import { handOn, prepared } from "./ready";
import { chooseClass, chooseRoom } from "./room-choice";
import { pageTitle } from "./title-row";

/** A plan's page names its topic. A run's page has only the plan's ID, in its address. */
function planTopic(): Topic {
  const { plan, topic } = document.querySelector<HTMLElement>("[data-start-class]")?.dataset ?? {};
  return { plan: plan ?? new URLSearchParams(location.search).get("plan") ?? "", title: topic ?? pageTitle() };
}

/** linked: the ID of the class that the desk's link names. Back then returns to the desk. */
export async function startClass(linked?: string): Promise<void> {
  const ready = prepared(), part = ready.plan?.[ready.part ?? 0];
  // The second press of a double click must not open another room.
  if (!part || document.querySelector(".ql-invite")) return;
  const open = async (within?: Venue): Promise<void> => {
    const engine = new Engine();
    const { request, place } = await planRequest(engine, part, ready).finally(() => engine.restart());
    const { code } = await opened(request, within);
    handOn(code, place);
    if (linked) location.replace(addressOf(request.page, code));
    else location.assign(addressOf(request.page, code));
  };
  const dialog = new InviteDialog(Words.startClass);
  const classes = memberships("teacher").filter(({ id }) => !linked || id === linked);
  if (linked || classes.length > 0) await chooseClass(dialog, open, planTopic(), classes);
  else await chooseRoom(dialog, open);
}
