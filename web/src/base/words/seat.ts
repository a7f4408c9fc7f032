// What a seat in a room says: a student's phone, with his node, the run, what is asked, and the network.

import { plural, type Put } from "./put";

export enum Words {
  node = "Node",
  predict = "Poll",
  network = "Network",
  // his node
  inbox = "Your inbox",
  emptyInbox = "No incoming messages.",
  deliver = "Deliver",
  delay = "Delay",
  drop = "Drop",
  held = "held",
  fireNow = "Fire now",
  letItTick = "Tick",
  isDue = "due now",
  notNow = "Your teacher has taken control. Your node is running automatically.",
  byItself = "Your node is running automatically, so messages are delivered as they arrive.",
  takeInHand = "Take control",
  letItRun = "Run automatically",
  giveBack = "Give up node",
  engines = "You decide which messages arrive and when. A message that waits too long is delivered automatically. The protocol decides how your node responds.",
  down = "Your node has crashed. Any state that wasn’t on disk is lost.",
  restart = "Restart node",
  // watching
  raiseHand = "Raise hand",
  tryIt = "Start challenge",
  goOn = "Continue",
  kept = "saved",
  notKept = "not saved yet",
  // predictions
  changeIt = "You can change your answer until the poll closes.",
  namedPoll = "Your teacher will see your name with this answer.",
  anonymousPoll = "This poll is anonymous. Your teacher sees that you answered, but not which answer is yours.",
  writtenReviewed = "Your teacher reads written answers, and may show them to the class without names.",
  writtenPublic = "When the poll closes, everyone sees the written answers, without names.",
  nameForTeacher = "Your name, as your teacher knows it",
  saveName = "Save name",
  writtenAnswer = "Your answer",
  namedChallenge = "Your teacher will see your name with your attempt.",
  sending = "Sending your answer…",
  willSend = "Your answer isn’t sent yet. It will be sent when you reconnect, if the poll is still open.",
  otherAnswer = "Other answer",
  youSaid = "You answered",
  answer = "Submit",
  // the network
  youHold = "You control the network",
  youServe = "You control the clients",
  serveText = "Get their requests through, whatever the network does.",
  command = "Send a command",
  youAct = "You can act on the cluster",
  youLook = "You’re watching",
  holdText = "Stop the clients’ requests from succeeding. Tap a node, link or message.",
  actText = "Tap a node, link or message, then choose an action.",
  lookText = "Your teacher controls the cluster, or has given control to others.",
  actionsLeft = "Network actions",
  clients = "Client requests",
  nodes = "Crashes",
  cluster = "Membership",
  locked = "restricted",
  nothingChosen = "Nothing selected.",
  allHold = "All invariants hold",
  breakOne = "break one to win",
}

export const youAre = (node: Put): string => `You control delivery to ${node}`;
export const waitFor = (n: number): string => plural(n, "1 message waiting", `${n} messages waiting`);
export const from = (node: Put): string => ` from ${node}`;
export const fromNode = (what: Put, kind: Put, node: Put): string => `${what} ${kind} from ${node}`;
export const sentAt = (time: Put): string => `sent at ${time}`;
export const landsIn = (time: Put): string => `arrives in ${time}`;
export const leftOf = (time: Put): string => `${time} left`;
export const logOf = (entries: Put, committed: Put): string => `log: ${entries} (${committed} committed)`;
export const answerSaved = (answer: Put): string => `Your answer “${answer}” is saved.`;
export const missed = (answer: Put): string => `The poll closed before your answer “${answer}” arrived, so it wasn’t counted.`;
export const asDid = (n: Put, all: Put): string => `${n} of ${all} chose this`;
export const chosen = (what: Put): string => `Selected: ${what}`;
export const linkOf = (from: Put, to: Put): string => `the link from ${from} to ${to}`;
export const messageOf = (kind: Put, from: Put, to: Put): string => `${kind} from ${from} to ${to}`;
export const lockedBy = (name: Put): string => `restricted by ${name}`;
export const dropOn = (kind: Put): string => `Drop ${kind}`;
