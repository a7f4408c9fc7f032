// Opens a student's private link, /classes/ID/home#student=KEY.

import { status } from "../../clients/class-client/api";
import { studentMembership } from "../../clients/class-client/joining";
import { membership, type Membership } from "../../clients/class-client/keys";
import type { ClassKey } from "../../clients/class-client/model";
import type { Refusal } from "../../clients/room-client/model";
import * as Say from "../../base/words/student";
import { askToSignOut } from "./sign-out";

/**
 * Verifies a link, and returns the membership to continue with. Anyone can send a link, so it replaces another student only if the
 * reader agrees. Rejects with a Refusal.
 */
export async function openLink(link: ClassKey): Promise<Membership> {
  const current = membership("student", link.id);
  const owner = await status(link);
  const linked = studentMembership(owner, link.key, current?.code ?? "");
  if (!current || current.key === link.key) return linked;
  const signedIn = await status(current).catch((why: Refusal) => {
    if (why.code !== "pass") throw why;
    return undefined;
  });
  if (!signedIn || signedIn.state === "refused") return linked;
  const sameStudent = owner.student !== undefined && owner.student === signedIn.student;
  if (sameStudent) return current;
  const agreed = await askToSignOut(current, signedIn, Say.otherStudent(owner.name, signedIn.name));
  return agreed ? linked : current;
}
