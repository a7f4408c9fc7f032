// The Share menu.

export enum Words {
  share = "Share",
  link = "Link to this moment",
  linkHelp = "Copy a URL that replays this run",
  embed = "Embed",
  embedHelp = "HTML for your own page or slides",
  mermaid = "Mermaid",
  mermaidHelp = "A sequence diagram, as a text file",
  copyMermaid = "Copy Mermaid",
  copyMermaidHelp = "Paste it into Markdown, as on GitHub",
  omitHeartbeats = "Omit heartbeats and polling from Mermaid",
  shiviz = "ShiViz log",
  shivizHelp = "Explore events by their vector clocks",
  otlp = "OTLP JSON",
  otlpHelp = "OpenTelemetry spans that start now",
  perfetto = "Perfetto trace",
  perfettoHelp = "A timeline for ui.perfetto.dev",
  csv = "CSV",
  csvHelp = "The events, for a spreadsheet",
  stageSvg = "Cluster picture as SVG",
  stageSvgHelp = "This moment, sharp at any size",
  stagePng = "Cluster picture as PNG",
  stagePngHelp = "This moment, for slides and chat",
  spacetimeSvg = "Space-time diagram as SVG",
  spacetimeSvgHelp = "Messages over time, sharp at any size",
  spacetimePng = "Space-time diagram as PNG",
  spacetimePngHelp = "Messages over time, for slides and chat",
  oneFile = "One HTML file",
  oneFileHelp = "The run and the player, to open offline",
  range = "Time range",
  from = "From",
  to = "To",
  start = "start",
  end = "end",
  emptyRange = "“To” must be later than “From”.",
  hidden = "Not available until the answer is revealed.",
  noRun = "There is no run to share yet.",
  copied = "Copied the diagram as a Markdown code block.",
  copyRefused = "The browser blocked the clipboard. Save the Mermaid file instead.",
  partMissing = "Part of this page failed to load. Reload the page.",
}

export const rangeHelp = (now: string): string => `Limits the exports below, as in 300 ms or 2.5 s. The playhead is at ${now}.`;
export const badTime = (field: string, typed: string): string => `“${field}” must be a time with a unit, such as 300 ms or 2.5 s, not “${typed}”.`;
export const pastTheEnd = (end: string): string => `“From” must be earlier than the end of the run, ${end}.`;
export const startOfRange = (limit: string, range: string): string => `${limit} This export has only the start of the range: ${range}.`;
export const preparing = (what: string): string => `Preparing ${what}…`;
export const saved = (file: string): string => `Saved ${file}.`;
export const failed = (why: string): string => `The export failed: ${why}`;

/** limit: the engine's sentence about the tool's limit. */
export const visiblePart = (limit: string, range: string): string => `${limit} This export has only the visible part: ${range}.`;
export const startOfVisiblePart = (limit: string, range: string): string => `${limit} This export has only the start of the visible part: ${range}.`;
