// What the teacher's panel of a room says.

import { plural, type Put } from "./put";

export enum Words {
  teach = "Class",
  join = "Join code",
  qrCode = "QR code",
  locked = "Locked",
  howToJoin = "Students scan the QR code, or choose Join from this site’s menu and enter the code.",
  planTab = "Plan",
  peopleTab = "People",
  allResults = "Open each student’s results",
  resultsHelp = "They cover polls, challenges and rounds of Play a node.",
  anyTime = "Any time, without losing your place",
  assign = "Assign",
  playANode = "Play a node",
  playANodeHelp = "Everyone moves to small tables, where each player makes one node’s decisions.",
  newTablesHelp = "This ends the current tables and forms new ones. Finished rounds stay in Results.",
  challengeNeedsRun = "A challenge starts from a simulated run. Go to one first.",
  // who may act
  whoMayAct = "Who can act",
  onlyMe = "Only me",
  onlyTeachers = "Only teachers",
  everyone = "Everyone",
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
  startClass = "Start class",
  backToPlan = "Back to the plan",
  atTables = "Tables play at their own pace. Open a round’s result to discuss it, and go on when you’re ready.",
  onDetour = "The class is on another run. The plan continues here.",
  lastStep = "This is the plan’s last step.",
  formerCloseAndShow = "Show results",
  formerHandOut = "Assign nodes",
  itsLesson = "Open lesson",
  nextStep = "Next step",
  play = "Play",
  noRun = "This part’s run didn’t load. Check your connection and try again.",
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
  closeAndShow = "Show votes",
  closeAndRun = "Close and play",
  closeAndAnswer = "Close poll and play the answer",
  lift = "Reveal the answer",
  revealAndRun = "Play the answer",
  markAnswer = "Mark the correct answer",
  correctOption = "Correct answer",
  explanation = "Explanation (optional)",
  askAgain = "Ask again",
  earlier = "Results",
  votesHidden = "Answers, hidden until you close the poll",
  namedPolls = "Record names with answers",
  namedHelp = "Results show who gave which answer, in the plan’s polls too. Students are told before they answer.",
  anonymousHelp = "New polls are anonymous. You see the totals and who has answered, but not who chose what.",
  olderPolls = "This room is from an earlier release. Its polls are anonymous, and written answers are shown to everyone when a poll closes.",
  namedPoll = "Names are recorded",
  closedPoll = "Closed poll:",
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
  giveNode = "Controls delivery to",
  noNode = "None",
  name = "Nickname",
  rename = "Rename",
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
  handOut = "Control delivery",
  handOutHelp = "Give each student a node. They decide when it receives each message.",
  waitForPeople = "Wait for owners",
  waitHelp = "Pause when a message reaches a node’s inbox, and resume when its owner acts",
  slowMotion = "Slow motion",
  slowHelp = "Slow the run so that node owners have time to handle each message",
  // everyone tries
  tries = "Challenge",
  goal = "Goal",
  goalHelp = "an expect condition, such as leader n3 or blocked n2 >= 5s",
  budgets = "Allowed actions",
  budgetsHelp = "such as crash=1 cut=2; unlisted actions aren’t allowed",
  most = "Action limit",
  start = "Start challenge",
  notNow = "Cancel",
  noTries = "An attempt appears here after its first action. You can then show it to the class.",
  open = "View",
  reached = "solved",
  notChecked = "Reported by their browser; yours is verifying it",
  // the room itself
  thisRoom = "This room",
  parts = "Runs in this room",
  goOn = "Open any system",
  goOnHelp = "and press “Bring everyone here”.",
  screen = "Projector",
  screenHelp = "A read-only view that follows yours.",
  anotherDevice = "Switch device",
  anotherDeviceHelp = "Get a one-time code to teach from another device instead of this one.",
  recovery = "Save recovery file",
  recoveryHelp = "Restores your access if you lose this device. Keep it private: anyone with the file can run this room.",
  saveMoment = "Save run to here",
  momentHelp = "Downloads the run up to this point as a scenario.",
  saveSession = "Save session",
  saveHelp = "Downloads every action as a scenario that you can replay in the player.",
  end = "End session",
  endText = "No one will be able to act. You can still replay and save the session.",
  endIt = "End room",
  // of those who teach, from outside
  goIn = "Open",
}

export const howManyHere = (here: number, all: number): string => (all ? `${here} of ${plural(all, "1 participant", `${all} participants`)} online` : Words.nobodyYet);
export const endRoom = (code: Put): string => `End room ${code}?`;
export const keptUntil = (time: Put): string => `kept until ${time}`;
export const nextPart = (name: Put): string => `Next: ${name}`;
export const locked = (what: Put): string => `Restricted: ${what}`;
export const voted = (n: Put, all: Put): string => `${n} of ${all} answered`;
export const howMany = (here: number, hands: number): string => `${here}${hands ? ` · ${plural(hands, "1 hand raised", `${hands} hands raised`)}` : ""}`;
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
export const minutes = (n: number): string => `${n} min`;
export const present = (n: number): string => `${n} here`;
export const handsRaised = (n: number): string => plural(n, "1 hand", `${n} hands`);
