// Text of the panel that shows which values a run can still decide.

import type { Outlook } from "../bridge/schema";
import { plural } from "./put";

export enum Words {
  title = "Open outcomes",
  close = "Close the outcomes",
  searching = "Searching…",
  failed = "The search could not run. Check your connection, then step to try again.",
  steps = "Pending messages and timers",
  hintActs = "Select a step to take it now. Its label says which values it leaves open.",
  hint = "Each step’s label says which values it leaves open.",
  nothingPending = "No message or timer is pending.",
  timeout = "Timeout",
  ignored = "no effect",
}

/** The label of a step. */
export function leaves({ open, unknown, decided }: Outlook): string {
  const values = open.join(" or ");
  if (decided) return `decides ${values}`;
  if (unknown.length) return `${values && `${values}; `}${unknown.join(", ")} unknown`;
  return open.length > 1 ? values : values ? `only ${values}` : "no value";
}

/** The current state: its name, and what that means. */
export function state({ open, unknown, decided }: Outlook, limit: number): [string, string] {
  const values = open.join(" or "), capped = unknown.length ? ` The search for ${unknown.join(" and ")} stopped at its limit of ${limit.toLocaleString("en")} states.` : "";
  if (decided) return ["Decided", `${values}.`];
  if (open.length > 1) return ["Bivalent", `${values} can still be decided.${capped}`];
  if (capped) return ["Unknown", `${values ? `${values} can still be decided.` : "no deciding run was found."}${capped}`];
  return values ? ["Univalent", `only ${values} can be decided.`] : ["Undecided", "no value can be decided without a new proposal."];
}

export const fairness = (deliveries: number, longest: number): string => `${deliveries} ${plural(deliveries, "delivery", "deliveries")}, longest wait ${longest}`;
export const route = (from: string, to: string): string => `${from} → ${to}`;
export const at = (node: string): string => `at ${node}`;
export const waited = (deliveries: number): string => `waited ${deliveries}`;
export const deliver = (message: string, from: string, to: string, wait: number, outcome: string): string =>
  `Deliver ${message} from ${from} to ${to}, which has waited for ${wait} ${plural(wait, "delivery", "deliveries")}: ${outcome}`;
export const fire = (node: string, outcome: string): string => `Fire the timeout at ${node}: ${outcome}`;
