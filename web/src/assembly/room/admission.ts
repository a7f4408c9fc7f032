// Gets a pass for the room that a page's URL names. Friends are asked nothing, and a class asks for a name first.

import { classPath, type Membership } from "../../clients/class-client/keys";
import { enterMeeting, holderOf, memberFor, type LiveMeeting } from "../../clients/class-client/meeting";
import { Words } from "../../base/words/invite";
import { forgetMeeting, wayOut } from "./meeting-exit";
import type { Pass, Refusal } from "../../clients/room-client/model";
import { nickname } from "../../clients/room-client/nickname";
import { isSeatTaken } from "./other-tabs";
import { describe } from "./own";
import { all, forget, joinAsGuest, joinInTab, kept, leads, type Leads } from "../../clients/room-client/passes";

/** Whether to ask for a name on the room's own page. A browser without storage couldn't carry its pass from there to the class's page. */
export function asksForName({ named = false }: Leads): boolean {
  try {
    localStorage.setItem("ql-probe", "");
    localStorage.removeItem("ql-probe");
    return named;
  } catch {
    return false;
  }
}

/** Never settles, since the page is going. */
function leaveFor(address: string): Promise<never> {
  location.replace(address);
  return new Promise(() => undefined);
}

/** Enters the meeting in progress, whichever pass this tab has. Otherwise it leaves for the class's page, which says why. */
async function memberPass(me: Membership, code: string): Promise<LiveMeeting> {
  try {
    const live = await enterMeeting(me);
    if (live) return live;
  } catch (e) {
    const pass = kept(code), reason = (e as Refusal).code;
    const isOutage = reason === "down" || reason === "rate";
    // The room keeps trying by itself.
    if (isOutage && pass) return { pass, page: undefined };
    if (isOutage) throw e;
    forgetMeeting(code);
    return leaveFor(wayOut(me));
  }
  forgetMeeting(code);
  return leaveFor(classPath(me.role, me.id));
}

/** The pass that the teacher's one-time code gave this computer. It is forgotten once its meeting is over. */
export async function lecternPass(code: string): Promise<LiveMeeting | undefined> {
  const pass = kept(code);
  if (!pass?.class || holderOf(pass)) return undefined;
  // A member's pass stays in its tab, and must not outlast the browser's key.
  const isLecterns = all().some(({ secret }) => secret === pass.secret);
  const known = await describe(pass);
  const isOver = known !== undefined && (known.ended === true || !known.teaches);
  if (isLecterns && !isOver) return { pass, page: known?.page };
  forgetMeeting(code);
  return undefined;
}

/** Joins a room that this browser has no pass for. It never settles if the browser leaves to ask for a name. */
async function joinByLink(code: string): Promise<Pass> {
  const to = await leads(code);
  return to.class || asksForName(to) ? leaveFor(`/room/${encodeURIComponent(code)}`) : joinAsGuest(code, nickname.kept);
}

/** Returns this browser's pass for a room, joining it if there is none. Rejects with a Refusal. */
export async function passFor(code: string): Promise<{ pass: Pass; page?: string | undefined }> {
  const lectern = await lecternPass(code);
  if (lectern) return lectern;
  const member = memberFor(code);
  if (member) return memberPass(member, code);
  const pass = kept(code);
  if (!pass) return { pass: await joinByLink(code) };
  const [known, seated] = await Promise.all([describe(pass), isSeatTaken(pass)]);
  if (seated) return { pass: await joinInTab(pass.code) };
  // If the server is down, the room keeps trying by itself.
  const { gone, withheld, out, ended, page } = known ?? {};
  if (gone && !withheld) forget(pass.code);
  const say = gone ? withheld ?? Words.expired : out ? Words.removed : ended ? Words.ended : "";
  if (say) throw { code: ended ? "ended" : "gone", say } satisfies Refusal;
  return { pass, page };
}
