// The classes that this browser has a key for. A key leaves it only in a request's body or a private link's fragment.

import { forget } from "../room-client/passes";
import type { ClassKey } from "./model";

export type Role = "teacher" | "student";

export interface Membership extends ClassKey {
  readonly role: Role;
  /** The class's name and code when this browser last saw them. The teacher may have changed either. */
  readonly name: string;
  readonly code: string;
  /** Every code that this browser has seen for the class. remember maintains it. */
  readonly codes?: readonly string[];
}

const prefix = (role: Role): string => `ql-class-${role}-`;

function read(name: string): Membership | undefined {
  try {
    const stored = JSON.parse(localStorage.getItem(name) ?? "null") as Membership | null;
    return stored?.id && stored.key ? stored : undefined;
  } catch {
    return undefined;
  }
}

export const membership = (role: Role, id: string): Membership | undefined => read(prefix(role) + id);

export function memberships(role: Role): Membership[] {
  try {
    return Object.keys(localStorage).filter((name) => name.startsWith(prefix(role))).flatMap((name) => read(name) ?? []);
  } catch {
    return [];
  }
}

/** The teacher's come first. */
export const allMemberships = (): Membership[] => [...memberships("teacher"), ...memberships("student")];

/** Finds a class by a code that it has or had. */
export function membershipByCode(code: string): Membership | undefined {
  return allMemberships().find((member) => member.code === code || member.codes?.includes(code));
}

/** Returns false if the browser stores nothing. */
export function remember(member: Membership): boolean {
  const codes = [...new Set(membership(member.role, member.id)?.codes).add(member.code)];
  try {
    localStorage.setItem(prefix(member.role) + member.id, JSON.stringify({ ...member, codes }));
    return true;
  } catch {
    return false;
  }
}

export function forgetClass(role: Role, id: string): void {
  // A meeting's pass has the key in it, and is stored under the code that the class had then.
  for (const code of membership(role, id)?.codes ?? []) forget(code);
  try {
    localStorage.removeItem(prefix(role) + id);
  } catch {
    // It was never stored.
  }
}

/** The teacher's gradebook, or the student's homework and grades. */
export const classPath = (role: Role, id: string): string => (role === "teacher" ? `/classes/${id}` : `/classes/${id}/home`);

export const privatePath = (role: Role, { id, key }: ClassKey): string => `${classPath(role, id)}#${role}=${key}`;
