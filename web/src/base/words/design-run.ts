// The text of the canvas's playback and timeline.

export const Words = {
  play: "Play",
  pause: "Pause",
  speed: "Playback speed",
  playhead: "Playhead",
  backToDiagram: "Back to the diagram",
  backToDesign: "Back to your design",
  trial: "Trial run: your design is unchanged",
  extraActions: "This run has actions that the design doesn't have.",
  wholeSystem: "The whole system",
  incidents: "Incidents",
  noIncidents: "No incidents yet. Add one to see what breaks.",
  plusIncident: "+ Incident",
  addIncident: "Add an incident",
  where: "Where",
  addBoxFirst: "Add a box first.",
  drain: "drain, then ",
  audit: "audit",
  request: "request",
  whenSent: "when sent",
  incidentKeys: "Arrow keys move it, Shift and arrow keys resize it, and Delete removes it.",
  fixedTimes: "This incident's times depend on the run. Change them in the text.",
  ok: "succeeded",
  slow: "slow",
  refused: "refused",
  failed: "failed",
  harmed: "lost or wrong",
};

export const seconds = (us: number): string => `${(us / 1e6).toFixed(1)} s`;
export const plural = (noun: string): string => `${noun}s`;
export const tick = (us: number): string => `${us / 1e6} s`;
export const times = (speed: number): string => `${speed}×`;
export const inside = (part: string): string => `Inside ${part}`;
export const period = (start: number, end: number): string => (end > start ? `${seconds(start)} to ${seconds(end)}` : seconds(start));
export const incident = (label: string, start: number, end: number): string => `${end < 0 ? `From ${seconds(start)}` : period(start, end)}: ${label}`;
export const barSummary = (at: number, counts: readonly (readonly [number, string])[]): string => `${seconds(at)}: ${counts.map(([n, what]) => `${n} ${what}`).join(", ")}`;
