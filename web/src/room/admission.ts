// Gets a pass for the room that a page's URL names. Friends are asked nothing, and a class asks for a name first.

import { Words } from "../words/invite";
import type { Pass, Refusal } from "./model";
import { nickname } from "./nickname";
import { isSeatTaken } from "./other-tabs";
import { describe } from "./own";
import { forget, joinAsGuest, joinInTab, kept, leads, type Leads } from "./passes";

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

/** Joins a room that this browser has no pass for. It never settles if the browser leaves to ask for a name. */
async function joinByLink(code: string): Promise<Pass> {
  if (!asksForName(await leads(code))) return joinAsGuest(code, nickname.kept);
  location.replace(`/room/${encodeURIComponent(code)}`);
  return new Promise(() => undefined);
}

/** Returns this browser's pass for a room, joining it if there is none. Rejects with a Refusal. */
export async function passFor(code: string): Promise<{ pass: Pass; page?: string | undefined }> {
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
