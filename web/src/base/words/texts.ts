// What the scenario's text, links and the map of keys say.

import type { Put } from "./put";

export enum Words {
  scenario = "Scenario",
  scenarioText = "Scenario text",
  scenarioFile = "Scenario file",
  undoMyEdits = "Undo my edits",
  draftOffered = "Your last edit of this scenario is saved in this browser.",
  showDraft = "Show my edit",
  noScenario = "Not saved: a text is saved only while it has a cluster or system line.",
  close = "Close",
  drawerHelp = "this run as text: edit it, or paste another",
  runFromStart = "Run from the start",
  openRecording = "Open the recording",
  openAFile = "Open a file",
  copy = "Copy",
  paste = "Paste",
  theEngineReadsIt = "Loading the scenario…",
  noText = "The clipboard has no text.",
  noClipboard = "Can’t read the clipboard. Paste with the keyboard instead.",
  copied = "Copied.",
  selected = "The text is selected. Copy it with the keyboard.",
  help = "Legend and shortcuts",
  keys = "Keyboard shortcuts",
  keysHelp = "active while the figure has focus",
  singleLetters = "Enable single-key shortcuts",
  remembered = "Saved in this browser.",
  cantCompress = "This browser can’t compress a link.",
  runTooLong = "This run is too long for a link.",
  otherVersion = "This link was created by a different version of this site.",
  otherRun = "This link is from another version of Quorumlab, and its run differs here.",
  linkTooLong = "This link exceeds the maximum length.",
  cantDecompress = "This browser can’t read a compressed link.",
  notWhole = "This link is incomplete or damaged.",
  runOfLinkTooLong = "The run in this link exceeds the size limit.",
  ownShown = "Showing the page’s default run instead.",
  askAgain = "It may have been truncated, so ask the sender for it again. Showing the page’s default run instead.",
  sendText = "Ask the sender for the scenario as a file. Showing the page’s default run instead.",
  linkToThisMoment = "Link to this moment",
  copyByKeyboard = "Copy it with the keyboard.",
  linkIs = "Link to this moment.",
  alsoInAddress = " It is also in the address bar.",
}

export const tooLarge = (size: Put): string => `That file is too large. The limit for a scenario is ${size} KiB.`;
export const recordingTooLarge = (size: Put): string => `That recording is too large. The limit is ${size} MiB.`;
export const excerpt = (first: Put, last: Put, total: Put): string => `This text is too long to edit here. Showing lines ${first}–${last} of ${total}.`;
export const onLine = (line: Put): string => `Line ${line}: `;
export const notAsMade = (event: Put, hashes: Put): string => `This link was modified: the trace hash at event ${event} is ${hashes}. Showing the scenario it contains.`;
export const hashes = (is: Put, was: Put): string => `${is} instead of ${was}`;
