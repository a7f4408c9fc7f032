// Text for a student's class page.

export enum Words {
  joinsByItself = "When class starts, this page joins it by itself.",
  live = "Class is in progress.",
  returnToClass = "Return to class",
  unreachable = "Can’t reach the server. This page keeps trying.",
  notRemembered = "This browser can’t remember you. To join meetings and hand in work, allow site data or use another browser.",

  waiting = "Waiting for your teacher",
  showDigits = "Your teacher sees these four digits with your request:",
  continues = "This page continues by itself. You can also close it, and enter the class code again later.",
  refused = "Your teacher didn’t admit you",
  refusedNote = "If that was a mistake, talk to your teacher and join again with your full name.",
  revoked = "This browser is no longer in the class",
  revokedNote = "Your teacher has removed you, or moved your work to another device. Open your private link from that device, or join again.",
  joinAgain = "Join again",
  gone = "This class no longer exists",
  goneNote = "It has expired, or your teacher has deleted it.",
  stranger = "Join your class",
  strangerNote = "This browser isn’t in this class. Enter the class code, or open your private link.",
  enterCode = "Enter the class code",
  otherCode = "Enter another code",
  linkFailed = "Your private link didn’t open",
  badLink = "It may be incomplete, or your teacher may have replaced it. Join with the same name, and your teacher can reconnect you to your work.",

  toDo = "To do",
  nothingToDo = "No homework to do.",
  handedIn = "Waiting for a grade",
  notHandedIn = "Not handed in",
  start = "Start",
  continue = "Continue",
  open = "Open",
  lab = "Lab",
  lesson = "Lesson",
  design = "Design exercise",

  grades = "Grades and comments",
  commentOnly = "Comment",
  lateScore = "late",
  new = "New",
  teacher = "Your teacher",
  passed = "Passed: ",
  failed = "Failed: ",
  allChecks = "All checks",
  otherChecks = "All other checks",
  allAnswers = "All answers",
  otherAnswers = "All other answers",
  watch = "Watch the failing run",
  yourCode = "Your code",
  yourAnswers = "Your answers",
  yourDesign = "Your design",
  openHomework = "Open the homework",
  superseded = "This grade is for an earlier version. The grade for the one that counts isn’t released yet.",
  replaced = "You have replaced this version with a newer one.",
  counts = "This version counts.",
  doesNotCount = "This version doesn’t count, but your teacher can see it.",
  onlyLate = "Your teacher decides whether late work counts.",
  earlierComments = "Comments on earlier versions",
  onEarlier = "Your teacher, on an earlier version",
  loading = "Loading…",

  otherDevice = "Work on another device",
  linkNote = "Your private link opens this page. Save it, and don’t share it.",
  signOut = "Sign out",
  signOutNote = "Your submissions, saved drafts and grades stay on the server. To come back, open your private link, or join again and ask your teacher to reconnect you.",
  workNote = "Hidden homework comes back when you sign in here again, and no page shows it to the next person. If you remove it instead, you lose its earlier versions and any changes that the server doesn’t have.",
  workNoteNotAdmitted = "Your homework is only in this browser. If you keep it, the next person will see it. If you remove it, it is lost.",
}

export const due = (kind: string, time: string, past: boolean): string => `${kind} · ${past ? "was due" : "due"} ${time}`;
export const drafted = (time: string): string => `Draft saved ${time}`;
export const changedSince = (time: string): string => `Your changes from ${time} aren’t handed in`;
export const handedIn = (time: string, late: boolean, attempt: number): string =>
  `Handed in ${late ? "late" : "on time"}, ${time}, attempt ${attempt}.`;
export const onVersion = (attempt: number, time: string): string => `Your teacher, on attempt ${attempt} from ${time}`;
export const outOf = (points: number): string => ` of ${points}`;
export const withheld = (time: string): string => `The details and any failing run appear after the deadline, ${time}.`;
export const signedIn = (name: string, digits: string): string => `${name} · device number ${digits}`;
export const signOutTitle = (name: string): string => `Sign out ${name}?`;
export const otherStudent = (name: string, current: string): string =>
  `You opened ${name}’s private link, but ${current} is signed in to this class in this browser.`;
