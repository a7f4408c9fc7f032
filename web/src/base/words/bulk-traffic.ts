// Text for bulk traffic, crowds and metrics charts.

import type { Put } from "./put";

export enum Words {
  curves = "Metrics over time",
  answered = "succeeded",
  refused = "rejected",
  givenUp = "outcome unknown",
  open = "pending",
}

export const asked = (n: Put): string => `${n} req/s`;
export const answered = (n: Put): string => `${n} succeed`;
export const refused = (n: Put): string => `${n} rejected`;
export const inUnit = (name: Put, unit: Put): string => `${name}, ${unit}`;
export const curve = (name: Put, last: Put, unit: Put): string => `${name}: ${last}${unit}`;
export const oneByOne = (n: Put, role: Put): string => `Show each ${role} (${n})`;
export const each = (role: Put): string => `Each ${role}`;
export const asOne = (n: Put): string => `Collapse all ${n}`;
