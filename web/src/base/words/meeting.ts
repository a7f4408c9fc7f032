// A class's meetings, and the requests to join a class.

import type { Put } from "./put";

export enum Words {
  requests = "Requests to join",
  admit = "Admit",
  refuse = "Refuse",
  different = "New student",
  noClassYet = "A class keeps its code, students and results all term. If you have one on another computer, open its private link first.",
  newClass = "New class",
  teachOnce = "Teach once, without a class",
  whichClass = "Which class is meeting?",
  classOrRoom = "Bring your class to this page, or use a separate room.",
  separateRoom = "Open a separate room",
  noKey = "This browser doesn’t have that class. Open the class’s private link here, then try again.",
  yourClasses = "Your classes",
  live = "Live",
  toGradebook = "Open the gradebook",
  toHome = "Open your homework and grades",
  leave = "Leave the meeting",
  end = "End meeting",
  endQuestion = "End this meeting?",
  endText = "Students go to their homework, and the results go to the gradebook. A poll is scored only if you have revealed its answer. The class keeps its code. By default, students who join later need your approval.",
  endIt = "End for everyone",
  resultsElsewhere = "Each student’s results are in the teacher’s gradebook.",
  ended = "The meeting has ended",
  thisMeeting = "This meeting",
  otherComputer = "Use another computer",
  otherComputerHelp = "Get a one-time code for a lectern or a projector. It opens only this meeting.",
  projectorHelp = "The class’s code alone doesn’t open the projector. On the teacher’s computer, open Class and press Projector. To project from this one, press “Use another computer” under People there, and enter the code here.",
  oneTimeCode = "One-time code",
  project = "Show the meeting",
  notOneTime = "That isn’t a one-time code for this meeting.",
  notMeeting = "The class isn’t meeting. Start class, then reload this page.",
}

export const asksToJoin = (name: Put): string => `${name} is asking to join`;
export const joinedTwice = (name: Put): string => `${name} may have joined again`;
export const checkDigits = (digits: Put): string => `Their screen shows ${digits}.`;
export const checkNamesake = (digits: Put): string =>
  `That name is already on the roster. Ask whether the new device shows ${digits}.`;
export const checkJoined = (digits: Put): string =>
  `That name is on the roster more than once. Ask whether the new device shows ${digits}, at the foot of their class page or under their avatar in a meeting.`;
export const yourDigits = (digits: Put): string => `If your teacher asks, this device’s number is ${digits}.`;
export const waiting = (n: number): string => `${n} waiting`;
export const teach = (name: Put): string => `Teach ${name}`;
export const projectorOf = (name: Put): string => `Projector for ${name}`;
