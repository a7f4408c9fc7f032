// Turns a class's code into a membership: one that this browser already has, or a new one.

import type { Refusal } from "../room-client/model";
import { Words } from "../../base/words/class-door";
import { join, roster, status } from "./api";
import { allMemberships, membershipByCode, remember, type Membership } from "./keys";
import type { Status } from "./model";
import { newKey } from "./new-key";

/** A request to join that may have taken effect. */
const pendingItem = "ql-class-joining";

/** The server tells a student the code only once they are admitted. Until then, it is knownCode. */
export const studentMembership = ({ id, className, about }: Status, key: string, knownCode: string): Membership =>
  ({ role: "student", id, key, name: className, code: about?.code ?? knownCode });

async function refresh(member: Membership): Promise<void> {
  if (member.role === "student") {
    remember(studentMembership(await status(member), member.key, member.code));
    return;
  }
  const { name, code } = await roster(member);
  remember({ ...member, name, code });
}

/** Asks for the current code of each of this browser's classes, in case its teacher has changed it to this one. */
export async function membershipByNewCode(code: string): Promise<Membership | undefined> {
  // A key that no longer works just doesn't match.
  await Promise.allSettled(allMemberships().map(refresh));
  return membershipByCode(code);
}

/** Repeating a request gives the same key, so that a lost response doesn't enroll a student twice. */
function keyFor(code: string, name: string): string {
  const request = `${code} ${name}\n`;
  try {
    const pending = localStorage.getItem(pendingItem);
    const key = pending?.startsWith(request) ? pending.slice(request.length) : newKey();
    localStorage.setItem(pendingItem, request + key);
    return key;
  } catch {
    throw { code: "storage", say: Words.noStorage } satisfies Refusal;
  }
}

/** Rejects with a Refusal. The student may still have to wait for the teacher. */
export async function joinClass(code: string, name: string): Promise<Membership> {
  const key = keyFor(code, name);
  const joined = await join(code, name, key).catch((why: Refusal) => {
    // The teacher has deleted the row that an earlier try created.
    if (why.code === "pass") localStorage.removeItem(pendingItem);
    throw why;
  });
  const member = studentMembership(joined, key, code);
  if (!remember(member)) throw { code: "storage", say: Words.noStorage } satisfies Refusal;
  localStorage.removeItem(pendingItem);
  return member;
}
