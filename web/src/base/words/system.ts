// Text of a system's results, a request's path, and the buttons that open a part.

export enum Words {
  results = "Results",
  wholeRun = "over the whole run",
  computing = "Computing the run…",
  availability = "Availability",
  latency = "Latency",
  cost = "Cost",
  costUnit = "of all machines, in no particular unit",
  inFlight = "In flight",
  noResponse = "counted as failed once overdue",
  none = "–",
  requestId = "Request ID",
  example = "o17",
  follow = "Follow",
  following = "Replaying the run…",
  back = "Back to the results",
  steps = "Steps. Select one to go to its moment.",
  parts = "Open a part",
  wholeSystem = "Whole system",
}

const titles: Readonly<Record<string, string>> = {
  lost: "Lost", duplicated: "Duplicated", stale: "Stale reads", applied: "Failed, but took effect", waiting: "Still waiting", unchecked: "Not audited", failed: "Failed",
  "dropped-writes": "Confirmed, but not stored", "double-booked": "Keys confirmed twice", overwritten: "Keys overwritten",
  partial: "Partly applied", "empty-reads": "Reads that found nothing", refused: "Refused",
};

export const countTitle = (name: string): string => titles[name] ?? name;
export const upTo = (moment: string): string => `up to ${moment}`;
export const confirmed = (some: string, all: string): string => `${some} of ${all} confirmed`;
export const served = (some: string, all: string): string => `${some} of ${all} confirmed or refused`;
export const availabilityOf = (route: string): string => `Availability of ${route}`;
export const outageOf = (route: string): string => `Outage of ${route}`;
export const outageNote = (failed: string, all: string, start: string): string => `${failed} of ${all} failed, starting at ${start}`;
export const latency = (p50: string, p99: string): string => `p50 ${p50}, p99 ${p99}`;
export const followOne = (count: string, route: string): string => {
  const noun = count === "stale" ? "read" : route === "" || route === "request" ? "request" : `${route} request`;
  const others: Readonly<Record<string, string>> = {
    "dropped-writes": "Follow a write that was not stored", "double-booked": "Follow a double booking", "empty-reads": "Follow a read that found nothing",
    partial: "Follow a partly applied request",
  };
  if (others[count]) return others[count];
  return count === "applied" ? `Follow a failed ${noun} that took effect` : `Follow a ${count} ${noun}`;
};
export const followId = (id: string): string => `Follow ${id}`;
export const showAll = (count: string): string => `Show all ${count}`;
export const pathOf = (id: string): string => `Path of ${id}`;
export const omitted = (count: string): string => `${count} more steps`;
export const openPart = (name: string, kind: string): string => `Open ${name} (${kind})`;
