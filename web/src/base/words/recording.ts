// The player for recordings.

export enum Words {
  details = "Details of the run",
  events = "Events",
  hosts = "Hosts",
  serverLogs = "The servers’ terms, roles and logs",
  stack = "Full error",
  search = "Search messages and logs",
  show = "Events to show",
  program = "Hide TCP and control",
  everything = "All events",
  logs = "Logs only",
  causes = "Causes only",
  host = "Host",
  allHosts = "All hosts",
  noMatch = "No events match.",
  noSelection = "Select an event in the diagram to list its causes.",
  noKnownCause = "no known cause, usually a timer",
  isCause = "A cause of the selected event",
  toFailure = "Go to the failure",
  citedHosts = "Show fewer hosts",
  showText = "Show the text, or open another",
  starts = "starts",
  receives = "receives",
  sends = "sends",
  resends = "resends",
  lost = "lost",
  logsVerb = "logs",
  shows = "shows",
  operation = "records",
  fault = "fault",
  fails = "fails",
  wakes = "wakes",
  help = "This is a recording of your test, so it can’t be changed. Each line of the diagram is a host, and each arrow a message. "
    + "Select an event to see its causes in blue, or step with ← and →.",
}

export const allHosts = (hosts: number): string => `Show all ${hosts} hosts`;
export const readLesson = (name: string): string => `Read “${name.replaceAll("-", " ")}”`;
export const from = (host: string): string => `from ${host}`;
export const to = (host: string): string => `to ${host}`;
export const firstSent = (peer: string, time: string): string => `${peer}, TCP retransmission, first sent at ${time}`;
export const count = (events: string): string => `${events} ${events === "1" ? "match" : "matches"}`;
export const earlier = (events: string): string => `Show earlier events (${events})`;
export const later = (events: string): string => `Show later events (${events})`;
