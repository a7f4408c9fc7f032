// Code generated from server/internal/coursework/classes by make generate. DO NOT EDIT.
// Times are milliseconds since 1970, by the server's clock.

/** The response to each verb. */
export interface Responses {
  "create": Created;
  "join": Status;
  "status": Status;
  "home": Home;
  "roster": Roster;
  "overview": Overview;
  "change": Roster;
  "new-code": Roster;
  "delete": Record<never, never>;
  "admit": Roster;
  "refuse": Roster;
  "hand-ins": HandIns;
  "merge": Roster;
  "unmerge": Roster;
  "rename": Roster;
  "remove": Roster;
  "idle-joins": Idle;
  "undo-joins": Roster;
  "results": Results;
  "save-column": Record<never, never>;
  "save-meeting": Record<never, never>;
  "assign": Homework;
  "reviews": Readonly<Record<string, Review>>;
  "comment": Record<never, never>;
  "release": Record<never, never>;
}

/** About is what every member of a class can read. */
export interface About {
  readonly id: string;
  readonly name: string;
  readonly code: string;
  readonly created: number;
  readonly termEnds: number;
  /** when everything is deleted */
  readonly deletes: number;
  readonly now: number;
  /** the room ID of the meeting in progress */
  readonly live?: string;
  /** grows with each new assignment and each release */
  readonly news?: number;
}

/** A Cell is one student's result. */
export interface Cell {
  readonly verdict: "right" | "wrong" | "none" | "unknown";
  readonly text: string;
  readonly aside?: string;
  /** one for each of the column's headings */
  readonly values: readonly (string | number | null)[];
  /** of an attempt at a challenge */
  readonly actions?: number;
  readonly round?: "harmful" | "unfinished";
}

/** A Column is the results of one poll, round or challenge. An anonymous poll has no cells. */
export interface Column {
  readonly kind: string;
  readonly title: string;
  readonly summary: string;
  readonly share: number;
  readonly headings: readonly string[];
  /** toward the meeting's total */
  readonly counts: boolean;
  /** in place of a missing cell */
  readonly blank: string;
  /** sent by participant number, stored by row, and returned by student */
  readonly cells: Readonly<Record<string, Cell>>;
  /** With Scoring, readers compute the summary, the share and the meeting's headline from the cells, so that they follow the roster. */
  readonly scoring?: Scoring;
  /** Later has the cells of a merged student's other devices, in the order in which they entered. It is returned only with Scoring. */
  readonly later?: Readonly<Record<string, readonly Cell[]>>;
}

/** A Comment is about one submission, or stands alone. It implies no score. */
export interface Comment {
  /** of the submission, which may have been replaced; "" if it stands alone */
  readonly sha256: string;
  /** of the submission, if known */
  readonly attempt?: number;
  /** the time of the submission, if known */
  readonly handedIn?: number;
  /** the teacher gets the latest text, and the student the released one */
  readonly text: string;
  /** for the teacher: the text that the student sees */
  readonly released?: string;
  /** when it was last released */
  readonly at?: number;
}

/** Created is a new class with its teacher's key. */
export interface Created extends About {
  readonly key: string;
}

/** A Grade is a released Score. Only another release changes it. One without a SHA256 is from an earlier version, and is no score. */
export interface Grade extends Score {
  readonly at: number;
  /** the released comment on the same submission */
  readonly comment?: string;
  /** Parts, Note and Replay are left out until the deadline */
  readonly withheld?: boolean;
}

/** A HandIn is a student's last submission for one homework. */
export interface HandIn {
  /** of the homework */
  readonly title: string;
  readonly at: number;
}

/** HandIns lists what one student has handed in. */
export interface HandIns {
  readonly homework: readonly HandIn[];
}

/** Home is a student's homework and grades. */
export interface Home extends Status {
  readonly homework: readonly OwnHomework[];
}

/** Homework is an assignment of a class. Its requests take the class's keys. */
export interface Homework {
  readonly id: string;
  readonly work: string;
  readonly title: string;
  readonly created: number;
  readonly due: number;
}

/** HomeworkStatus is the teacher's summary of one assignment. */
export interface HomeworkStatus extends Homework {
  readonly handedIn: number;
  /** submissions that count, and have no released grade */
  readonly toReview: number;
  /** the time of the last release */
  readonly released?: number;
  /** changes with the submissions, comments and grades */
  readonly revision: string;
}

/** Idle are the students and requests that undo-joins would remove, in the order in which they joined. */
export interface Idle {
  readonly rows: readonly Row[];
}

/** A JoinRequest is a row that the teacher has to decide about. */
export interface JoinRequest extends Row {
  /** four digits that the student's screen shows too */
  readonly digits: string;
  /** the ID of an earlier student with the same name, if there is just one */
  readonly namesake?: string;
  /** while joining was open; it is listed only because of a namesake */
  readonly admitted?: boolean;
}

/** A Meeting is one room of a class. */
export interface Meeting {
  /** of its room */
  readonly id: string;
  readonly topics: readonly Topic[];
  readonly started: number;
  /** not while it is in progress */
  readonly ended?: number;
  /** students; stored as rows, in the order in which they entered */
  readonly present: readonly string[];
  /** its results no longer depend on its room */
  readonly saved: boolean;
  /** the most notable result, as a sentence that names no student */
  readonly headline?: string;
}

/** An Overview adds the meetings and the homework, oldest first. A meeting that ends without any student is dropped. */
export interface Overview extends Roster {
  readonly meetings: readonly Meeting[];
  readonly homework: readonly HomeworkStatus[];
  /** a sentence for each kind of loss */
  readonly damage?: readonly string[];
}

/** OwnHomework has the times of a student's draft and submissions, and their grade. */
export interface OwnHomework extends Homework {
  /** only if the draft is newer than the submissions */
  readonly drafted?: number;
  readonly onTime?: number;
  readonly late?: number;
  readonly grade?: Grade;
  /** 0 if a newer submission has replaced the graded one */
  readonly gradedAttempt?: number;
  /** the on-time one, and then the late one; the first is graded */
  readonly submissions?: readonly Submission[];
  /** all that are released */
  readonly comments?: readonly Comment[];
}

/** A Part is one check or question of a Score. */
export interface Part {
  readonly title: string;
  readonly passed: boolean;
  readonly points: number;
  readonly of: number;
  readonly text: string;
}

/** A Request has the members of every request. The package comment lists those that each verb uses. */
export interface Request {
  readonly id?: string;
  readonly key?: string;
  readonly code?: string;
  readonly access?: string;
  readonly name?: string;
  readonly termEnds?: number;
  readonly deletes?: number;
  readonly open?: boolean;
  readonly student?: string;
  readonly into?: string;
  readonly lost?: boolean;
  readonly since?: number;
  readonly until?: number;
  readonly meeting?: string;
  readonly index?: number;
  readonly column?: Column;
  readonly columns?: number;
  readonly headline?: string;
  /** Results lists them even for a saved meeting, for its replays */
  readonly participants?: boolean;
  readonly work?: string;
  readonly due?: number;
  readonly homework?: string;
  readonly comment?: string;
  /** the comment's submission, or "" for none; by default, the one that counts */
  readonly sha256?: string;
  /** by student */
  readonly scores?: Readonly<Record<string, Score>>;
}

/** Results are a meeting's saved columns or, until there are any, the student of each participant number. */
export interface Results {
  readonly columns: readonly Column[];
  /** on request also with the columns; a merged student can have several numbers */
  readonly participants: Readonly<Record<string, string>>;
}

/** A Review is what the teacher has said about one student's homework. */
export interface Review {
  /** the text of the comment on the submission that counts or, without one, on none */
  readonly comment?: string;
  readonly comments?: readonly Comment[];
  /** without its replay */
  readonly released?: Grade;
  readonly hasReplay?: boolean;
}

/** A Roster lists the students in the order in which they joined. */
export interface Roster extends About {
  /** Open lets students join without asking. It ends with the first meeting that a student attends, unless the teacher has chosen. */
  readonly open: boolean;
  /** the latest deletion date that the teacher can choose */
  readonly deletesMax: number;
  readonly students: readonly Student[];
  readonly requests: readonly JoinRequest[];
}

/** A Row is a name that was entered on one device. */
export interface Row {
  readonly student: string;
  readonly name: string;
  readonly joined: number;
}

/** A Score is a grade as the teacher releases it. */
export interface Score {
  /** of the submission; "" if there is none, which releases only comments */
  readonly sha256: string;
  readonly points: number;
  readonly of: number;
  readonly parts?: readonly Part[];
  readonly note?: string;
  /** a link to the first failing run; unchecked text, which may lead to another site */
  readonly replay?: string;
  /** GradedWith identifies the grader and the spec. The gradebook grades the work again if its own differ, or if this is "". */
  readonly gradedWith?: string;
}

/** Scoring is what a column's summary needs besides its cells. */
export interface Scoring {
  readonly of: "poll" | "challenge" | "round";
  /** of the poll, challenge or round, from 1 */
  readonly number: number;
  /** the poll has a correct answer */
  readonly marked?: boolean;
  readonly anonymous?: boolean;
  /** an anonymous poll's totals, once it is counted */
  readonly votes?: readonly Votes[];
}

export type State = "admitted" | "refused" | "waiting";

/** Status is where a student stands. Student and About are set only if they are admitted. */
export interface Status {
  readonly id: string;
  readonly className: string;
  readonly state: State;
  readonly name: string;
  /** four digits that the teacher sees with their request */
  readonly digits: string;
  readonly student?: string;
  readonly about?: About;
}

/** A Student is a row with those that were merged into it. */
export interface Student extends Row {
  /** each can be separated again */
  readonly merged?: readonly Row[];
  /** the four digits that each of their devices shows */
  readonly devices?: readonly string[];
}

/** A Submission is a version that a student has handed in. */
export interface Submission {
  readonly sha256: string;
  readonly attempt: number;
  readonly at: number;
  readonly late: boolean;
}

/** A Topic is something that a meeting covered. */
export interface Topic {
  /** the ID of the class plan, or "" */
  readonly plan: string;
  readonly title: string;
  /** of its first run */
  readonly protocol?: string;
}

/** Votes are the total of one answer to an anonymous poll. */
export interface Votes {
  readonly verdict: "right" | "wrong" | "none";
  /** "" for a written answer */
  readonly option: string;
  readonly count: number;
}
