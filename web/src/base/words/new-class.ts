// Creating a class, and its private link.

import type { Put } from "./put";

export enum Words {
  newClass = "New class",
  name = "Class name",
  nameHelp = "Anyone who has the class code can see it.",
  termEnds = "Last day of term",
  termEndsHelp = "Up to a year from now. You can change it later.",
  access = "Access key",
  accessHelp = "This site’s administrator has it.",
  create = "Create class",
  creating = "Creating…",
  cancel = "Cancel",
  saveLink = "Save your private link",
  keepPrivate = "Keep it private. Anyone who has it can read and delete your students’ work.",
  notStored = "This browser can’t store the class. Save the link, allow this site to store data, then open the link.",
  proceed = "Continue",
  privateLink = "Private link",
  copyLink = "Copy link",
  copied = "Copied",
  copyByHand = "Copy it from this field:",
  saveFile = "Save as a file",
  openClass = "Open the class",
}

export const whyLink = (name: Put): string =>
  `There are no accounts. This link opens “${name}” on another computer, or on this one if its browser data is cleared.`;
export const fileTitle = (name: Put): string => `Private link for “${name}”`;
