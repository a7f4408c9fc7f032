// The Invite dialog, the avatars in the title row, and joining a room on a page.

import { plural, type Put } from "./put";

export enum Words {
  invite = "Invite people to this page",
  about = "Anyone with the link sees this run live, and can play, pause and cause incidents.",
  aboutWatching = "Anyone with the link sees this run live.",
  aboutTables = "Anyone with the link can play a node with you.",
  opening = "Opening a room…",
  link = "Invite link",
  copy = "Copy",
  copied = "Copied",
  locked = "The room is locked, so no one else can join.",
  withoutRoom = "Share without inviting",
  copyLink = "Copy replay link",
  copyLinkHelp = "Copy a link that replays the run up to this moment",
  embed = "Embed",
  export = "Export",
  close = "Close",
  tryAgain = "Try again",
  host = "Host",
  people = "People in this room",
  yourName = "Your name",
  rename = "Rename",
  leave = "Leave the room",
  leaveHelp = "The others carry on. The same link brings you back.",
  bring = "Bring everyone here",
  backToRoom = "Back to the room",
  dismiss = "Dismiss",
  seeEnded = "See the room",
  ended = "This room has ended.",
  endedHere = "This room has ended. To open a new one, press your avatar and leave, then press Invite.",
  expired = "This room has expired.",
  removed = "You were removed from this room.",
  noRoom = "No room has this code. It may have expired, so ask for a new link.",
  onYourOwn = "You can still use this page on your own.",
}

export const you = (name: Put): string => `${name} (you)`;
export const yourAvatar = (name: Put): string => `${name} (you): rename or leave`;
export const more = (n: number): string => plural(n, "1 more person", `${n} more people`);
export const joined = (name: Put): string => `${name} joined.`;
export const leftRoom = (code: Put): string => `This page isn’t shared with room ${code}. Only you see it.`;
export const waiting = (code: Put, n: number): string =>
  n ? plural(n, `1 person is still in your room, ${code}.`, `${n} people are still in your room, ${code}.`) : `Your room, ${code}, is still open.`;
