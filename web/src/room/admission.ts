// Gets a pass for the room that a page's URL names, without asking anything.

import { Words } from "../words/invite";
import type { Pass, Refusal } from "./model";
import { nickname } from "./nickname";
import { isSeatTaken } from "./other-tabs";
import { describe } from "./own";
import { forget, joinAsGuest, joinInTab, kept } from "./passes";

/** Returns this browser's pass for a room, joining it if there is none. Rejects with a Refusal. */
export async function passFor(code: string): Promise<{ pass: Pass; page?: string | undefined }> {
  const pass = kept(code);
  if (!pass) return { pass: await joinAsGuest(code, nickname.kept) };
  const [known, seated] = await Promise.all([describe(pass), isSeatTaken(pass)]);
  if (seated) return { pass: await joinInTab(pass.code) };
  // If the server is down, the room keeps trying by itself.
  const { gone, withheld, out, ended, page } = known ?? {};
  if (gone && !withheld) forget(pass.code);
  const say = gone ? withheld ?? Words.expired : out ? Words.removed : ended ? Words.ended : "";
  if (say) throw { code: ended ? "ended" : "gone", say } satisfies Refusal;
  return { pass, page };
}
