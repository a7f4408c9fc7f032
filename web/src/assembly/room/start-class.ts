// The "Start class" button of a plan's page. It takes the teacher's class or room to the plan's first run, or opens a room there.

import { memberships } from "../../clients/class-client/keys";
import type { Topic } from "../../clients/class-client/model";
import { newClass } from "../class-ui/new-class";
import { Engine } from "../../model/engine/engine";
import { Words } from "../../base/words/class";
import { Words as Meeting } from "../../base/words/meeting";
import { InviteDialog } from "./invite-dialog";
import { addressOf } from "../../clients/room-client/page-path";
import { opened, type Venue } from "../../clients/room-client/passes";
import { planRequest } from "./plan-request";
import { handOn, pagePlan, prepared } from "../../clients/room-client/ready";
import { chooseClass, chooseRoom } from "./room-choice";
import { action, pageTitle } from "./title-row";

const startButton = (): HTMLElement | null => document.querySelector("[data-start-class]");

/** A plan's page names its topic. A run's page has only the plan's ID, in its address. */
function planTopic(): Topic {
  const { plan, topic } = startButton()?.dataset ?? {};
  return { plan: plan ?? new URLSearchParams(location.search).get("plan") ?? "", title: topic ?? pageTitle() };
}

/** A room without a class keeps no students and expires in a week, so a teacher doesn't get one unawares. */
function offerClass(dialog: InviteDialog, open: (within?: Venue) => Promise<void>): void {
  const create = async (): Promise<void> => {
    dialog.close();
    const teacher = await newClass();
    if (teacher) await chooseClass(new InviteDialog(Words.startClass), open, planTopic(), [teacher]);
  };
  const teachOnce = (): void => {
    dialog.wait();
    void chooseRoom(dialog, open);
  };
  dialog.say(Meeting.noClassYet, action(Meeting.newClass, () => void create(), true), action(Meeting.teachOnce, teachOnce));
}

/** linked: the ID of the class that the desk's link names. Back then returns to the desk. */
export async function startClass(linked?: string): Promise<void> {
  // The second press of a double click must not open another room.
  if (!prepared().plan || document.querySelector(".ql-invite")) return;
  const dialog = new InviteDialog(Words.startClass), { held } = pagePlan();
  const ready = held ? await (await import("./held-plan")).withAnswers(held, prepared(), dialog) : prepared();
  const part = ready.plan?.[ready.part ?? 0];
  if (!part) return dialog.close();
  dialog.wait();
  const open = async (within?: Venue): Promise<void> => {
    const engine = new Engine();
    const { request, place } = await planRequest(engine, part, ready).finally(() => engine.restart());
    const { code } = await opened(request, within);
    handOn(code, place);
    if (linked) location.replace(addressOf(request.page, code));
    else location.assign(addressOf(request.page, code));
  };
  const classes = memberships("teacher").filter(({ id }) => !linked || id === linked);
  if (linked || classes.length > 0) await chooseClass(dialog, open, planTopic(), classes);
  else if (startButton()) offerClass(dialog, open);
  else await chooseRoom(dialog, open);
}
