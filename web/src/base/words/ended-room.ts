// Text for a student's view of an ended room.

import type { Put } from "./put";

export enum Words {
  yours = "Session review",
  ended = "The room has ended",
  endedText = "You can replay the run.",
  marked = "Your actions are marked.",
  theLesson = "Go to the lesson",
  whatYouDid = "Your actions",
  nothingHere = "none in this branch",
  branches = "Branches with your actions",
  keepIt = "Save or share",
  copyLink = "Copy link",
  saveSession = "Save session",
  keepHelp = "The link opens the run at this point. A saved session is a scenario that you can replay in the player.",
}

export const toLesson = (title: Put): string => `Lesson: ${title}`;
export const branch = (n: number): string => `Branch ${n}`;
