// What the teacher's panel of a room says.

import { plural, type Put } from "./put";

export enum Words {
  teach = "Teach",
  join = "Join code",
  // who may act
  whoMayAct = "Who can act",
  onlyMe = "Only me",
  onlyTeachers = "Only teachers",
  everyone = "Everyone",
  chosen = "Selected",
  locks = "Restrictions",
  locksHelp = "Only teachers can take these actions. Node owners still control their own inboxes.",
  clients = "Client requests",
  network = "Network",
  nodes = "Crashes, pauses, timers",
  cluster = "Membership and parameters",
  allDrive = "Everyone can control playback",
  nothingLocked = "No restrictions",
  // the plan
  plan = "Class plan",
  itsLesson = "Open lesson",
  nextStep = "Next step",
  play = "Play",
  skip = "Skip to the next part",
  allParts = "All parts",
  noRun = "Can’t load this run here. Open it in the player and press “Invite” there.",
  // predictions
  predict = "Poll",
  askTheRoom = "New poll",
  question = "Question",
  questionExample = "Which node will be the next leader?",
  options = "Options, one per line",
  theNodes = "Nodes",
  yesOrNo = "Yes or no",
  theValues = "Written values",
  yes = "Yes",
  no = "No",
  otherAnswers = "Allow free-text answers",
  ask = "Start poll",
  closeAndShow = "Show results",
  closeAndRun = "Close and play",
  lift = "Reveal the answer",
  revealAndRun = "Reveal and play",
  markAnswer = "Mark the correct answer",
  correctOption = "Correct answer",
  explanation = "Explanation (optional)",
  askAgain = "Ask again",
  earlier = "Results",
  votesHidden = "Answers, hidden until you close the poll",
  namedPolls = "Record names with answers",
  namedHelp = "Results will show who gave which answer. Students are told before they answer.",
  anonymousHelp = "New polls are anonymous. You see the totals and who has answered, but not who chose what.",
  olderPolls = "This room is from an earlier release. Its polls are anonymous, and written answers are shown to everyone when a poll closes.",
  namedPoll = "Named poll",
  anonymousPoll = "Anonymous poll",
  writtenHelp = "Only teachers see these. Show adds an answer to the results that everyone sees, without a name. It can’t be undone.",
  showWritten = "Show",
  shownWritten = "Shown",
  showAllWritten = "Show all",
  // the network's team
  game = "Network vs. clients",
  gameHelp = "break an invariant to win",
  people = "Network team size",
  peopleHelp = "picked at random; the rest play the clients",
  actions = "Network actions",
  actionsHelp = "shared by the team",
  begin = "Start game",
  endGame = "End game",
  clientsTeam = "Clients",
  allHold = "All invariants hold",
  // here
  here = "Participants",
  nobodyYet = "no participants",
  noneHere = "No one has joined yet.",
  showFewer = "Show fewer",
  handUp = "hand raised",
  teaches = "teacher",
  drives = "controls playback",
  acts = "can act",
  catching = "disconnected",
  away = "away",
  roams = "not following",
  finds = "searching for bugs",
  apart = "out of sync",
  sentOut = "removed",
  mayAct = "Can act on the cluster",
  mayDrive = "Can control playback",
  giveNode = "Assign a node",
  noNode = "None",
  name = "Nickname",
  rename = "Rename",
  yourName = "Your nickname",
  handOver = "Make co-teacher",
  takeBack = "Revoke teacher role",
  sendOut = "Remove from room",
  letIn = "Readmit",
  outStill = "This participant no longer receives updates, but could use the join code to watch or rejoin under another name. To prevent that, change the code or lock the room. Everyone else stays connected.",
  lostDevice = "Transfer code",
  lostDeviceHelp = "Get a one-time code that lets this participant continue on another device",
  // the door
  newCode = "Change code",
  newCodeHelp = "The old code stops working. Participants stay connected. Projector views opened with the old code close, except yours.",
  closeDoor = "Lock room",
  closeDoorHelp = "No one else can join. Projector views opened with the join code close, except yours.",
  openDoor = "Unlock with a new code",
  doorClosed = "The room is locked. No one else can join.",
  handOut = "Assign nodes",
  handOutHelp = "Give each unassigned node to a participant who doesn’t have one. Its messages then wait for that owner.",
  bringAll = "Bring everyone here",
  bringHelp = "Move everyone to the point in the run that you’re viewing",
  waitForPeople = "Wait for owners",
  waitHelp = "Pause when a message reaches a node’s inbox, and resume when its owner acts",
  slowMotion = "Slow motion",
  slowHelp = "Slow the run so that node owners have time to handle each message",
  // everyone tries
  everyoneTries = "Challenge from here",
  tries = "Challenge",
  goal = "Goal",
  goalHelp = "an expect condition, such as leader n3 or blocked n2 >= 5s",
  budgets = "Allowed actions",
  budgetsHelp = "such as crash=1 cut=2; unlisted actions aren’t allowed",
  most = "Action limit",
  start = "Start challenge",
  notNow = "Cancel",
  noTries = "No attempts yet.",
  open = "View",
  reached = "solved",
  notChecked = "Reported by their browser; yours is verifying it",
  // the room itself
  thisRoom = "This room",
  parts = "Runs in this room",
  goOn = "Switch to another run",
  goOnHelp = "Pick a run and press “Invite” there. Everyone moves with you, and the join code stays the same.",
  screen = "Open projector view",
  screenHelp = "A read-only view that follows yours.",
  anotherDevice = "Switch device",
  anotherDeviceHelp = "Get a one-time code to teach from another device instead of this one.",
  recovery = "Save recovery file",
  recoveryHelp = "Restores your access if you lose this device. Keep it private: anyone with the file can run this room.",
  saveMoment = "Save run to here",
  momentHelp = "Downloads the run up to this point as a scenario.",
  saveSession = "Save session",
  saveHelp = "Downloads every action as a scenario that you can replay in the player.",
  end = "End",
  endText = "No one will be able to act. You can still replay and save the session.",
  endIt = "End room",
  // of those who teach, from outside
  goIn = "Open",
}

export const howManyHere = (here: number, all: number): string => (all ? `${here} of ${plural(all, "1 participant", `${all} participants`)} online` : Words.nobodyYet);
export const endRoom = (code: Put): string => `End room ${code}?`;
export const keptUntil = (time: Put): string => `kept until ${time}`;
export const partOf = (part: Put, all: Put): string => `part ${part} of ${all}`;
export const partNamed = (part: Put, all: Put, name: Put): string => `Part ${part} of ${all}: ${name}`;
export const nextPart = (name: Put): string => `Next: ${name}`;
export const drivers = (n: number): string => `${n} selected`;
export const locked = (what: Put): string => `Restricted: ${what}`;
export const voted = (n: Put, all: Put): string => `${n} of ${all} answered`;
export const howMany = (here: number, hands: number): string => `${here}${hands ? ` · ${plural(hands, "1 hand raised", `${hands} hands raised`)}` : ""}`;
export const allInStep = (n: number): string => `${n} online, in sync`;
export const someHere = (n: Put, all: Put): string => `${n} of ${all} online`;
export const has = (node: Put): string => `owns ${node}`;
export const looksAt = (node: Put): string => `viewing ${node}`;
export const team = (name: Put, n: Put): string => `${name} (${n})`;
export const holdOf = (n: Put, all: Put): string => `Invariants holding: ${n} of ${all}`;
export const reachedBy = (n: Put, all: Put): string => `${n} of ${all} solved`;
export const readWritten = (n: number): string => plural(n, "Read 1 written answer", `Read ${n} written answers`);
export const showWritten = (text: Put): string => `Show “${text}”`;
export const sameAnswers = (n: number): string => plural(n, "1 student", `${n} students`);
export const openTryOf = (name: Put): string => `View ${name}’s attempt`;
export const codeIsNow = (code: Put): string => `The new join code is ${code}. The old one no longer works.`;
export const typeThere = (time: Put): string => `Enter this code on the other device’s join page. It works once and expires at ${time}.`;
export const whoIsNext = (status: Put): string => `Which node will be the next ${status}?`;
