// Enters a class's meeting with the class's key. A meeting's pass holds that key and is good for one week's room
// only, so it stays in its tab, and every page asks for it again.

import type { Pass, Refusal } from "../room-client/model";
import { addressOf, isPage } from "../room-client/page-path";
import { forget, keepInTab, kept, plainCode } from "../room-client/passes";
import { enter } from "./api";
import { allMemberships, membershipByCode, remember, type Membership } from "./keys";

export interface LiveMeeting {
  readonly pass: Pass;
  readonly page: string | undefined;
}

/** Whose pass it is. A computer that got in with the teacher's one-time code is no member, and nor is a room's guest. */
export const holderOf = (pass: Pass | undefined): Membership | undefined =>
  allMemberships().find(({ id, key }) => id === pass?.class && key === pass.secret);

/** Who this tab is in the class with that code. A teacher can also be trying her class as a student. */
export const memberFor = (code: string): Membership | undefined =>
  holderOf(kept(code)) ?? membershipByCode(plainCode(code));

/** Gets and stores a pass for the meeting in progress, if there is one. Rejects with a Refusal. */
export async function enterMeeting(me: Membership): Promise<LiveMeeting | undefined> {
  try {
    const { page, ...pass } = await enter(me);
    if (pass.code !== me.code) remember({ ...me, code: pass.code });
    return { pass: keepInTab(pass), page };
  } catch (e) {
    if ((e as Refusal).code !== "no meeting") throw e;
    forget(me.code);
    return undefined;
  }
}

/** Goes to the meeting in progress. Returns false if there is none, and rejects with any other Refusal. */
export async function goToMeeting(me: Membership): Promise<boolean> {
  const live = await enterMeeting(me);
  if (!live) return false;
  const { page, pass: { code } } = live;
  const address = isPage(page) ? addressOf(page, code) : `/room/${code}`;
  // Back must not return to a page that only leads here again.
  const joinsByItself = me.role === "student" || location.pathname.startsWith("/room/");
  if (joinsByItself) location.replace(address);
  else location.assign(address);
  return true;
}
