// The text of the canvas's inspector. What it says about parts and connections comes from protocols/compose/edit.

export const Words = {
  name: "Name",
  text: "Text",
  note: "Note",
  newRoute: "New route",
  routeExample: "such as read",
  connections: "Connections",
  connect: "Connect…",
  disconnect: "Disconnect",
  also: "Change or add to this connection",
  remove: "Remove",
  moreSettings: "All settings",
  regions: "Regions",
  bugs: "Inject a bug",
  aboutBugs: "These are not real settings. Each one makes the part itself faulty.",
  lookInside: "Look inside",
  startsAt: "Starts at",
  lasts: "Lasts",
  noFixedTime: "Its time depends on the run, so it can be moved only in the text.",
} as const;

export const removeNamed = (name: string): string => `Remove ${name}`;
export const requests = (route: string): string => `${route} requests`;
export const earlier = (step: string): string => `Move up: ${step}`;
export const later = (step: string): string => `Move down: ${step}`;
export const reference = (title: string): string => `${title} reference`;
export const defaultIs = (value: string): string => `default ${value}`;
export const startsAt = (value: string): string => `but the canvas starts it at ${value}`;
export const alsoRemoves = (names: readonly string[]): string => `Disconnecting also removes ${names.join(" and ")}.`;
export const range = (min: string, max: string): string => (min && max ? `${min} to ${max}` : min ? `at least ${min}` : max && `at most ${max}`);
