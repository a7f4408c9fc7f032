// The messages of server/internal/coursework/classes. Times are milliseconds since 1970, by the server's clock.

/** A class's ID, and the key of its teacher or of one student. A private link has both. */
export interface ClassKey {
  readonly id: string;
  readonly key: string;
}

/** What every member of a class can read. */
export interface About {
  readonly id: string;
  readonly name: string;
  readonly code: string;
  readonly created: number;
  readonly termEnds: number;
  /** When everything is deleted. */
  readonly deletes: number;
  readonly now: number;
  /** The room ID of the meeting in progress. */
  readonly live?: string;
  /** Grows with each new assignment and each release. */
  readonly news?: number;
}

/** One enrollment: a name that was entered on one device. */
export interface Row {
  readonly student: string;
  readonly name: string;
  readonly joined: number;
}

export interface Student extends Row {
  /** The rows that were merged into this one, each of which can be separated again. */
  readonly merged?: readonly Row[];
}

/** Someone whom the teacher has to decide about. */
export interface JoinRequest extends Row {
  /** Four digits that the student's screen shows too. */
  readonly digits: string;
  /** The ID of an earlier student with the same name. */
  readonly namesake?: string;
  /** They joined while joining was open, so they are on the roster already, and are listed only because of the namesake. */
  readonly admitted?: boolean;
}

export interface Roster extends About {
  /** Students join without asking. This ends with the first meeting that a student attends, unless the teacher has chosen. */
  readonly open: boolean;
  /** The latest deletion date that the teacher can choose. */
  readonly deletesMax: number;
  /** In the order in which they joined. */
  readonly students: readonly Student[];
  readonly requests: readonly JoinRequest[];
}

export interface Topic {
  /** The ID of the class plan, or "". */
  readonly plan: string;
  readonly title: string;
}

export interface Meeting {
  /** Its room's ID. */
  readonly id: string;
  readonly topics: readonly Topic[];
  readonly started: number;
  /** Absent while it is in progress. */
  readonly ended?: number;
  /** The IDs of the students who came. */
  readonly present: readonly string[];
  /** Its results are stored, and no longer depend on its room. Until then, the server keeps the room. */
  readonly saved: boolean;
  /** The most notable result, as a sentence that names no student. */
  readonly headline?: string;
}

export interface Homework {
  /** An assignment's ID. Its requests take the class's keys. */
  readonly id: string;
  readonly work: string;
  readonly title: string;
  readonly created: number;
  readonly due: number;
}

export interface HomeworkStatus extends Homework {
  readonly handedIn: number;
  /** How many students have a submission that counts, and no released grade for it. */
  readonly toReview: number;
  /** When grades were last released. */
  readonly released?: number;
  /** Changes with its submissions, comments and grades. */
  readonly revision: string;
}

/** Meetings and homework are listed oldest first. A meeting that ends without any student is dropped. */
export interface Overview extends Roster {
  readonly meetings: readonly Meeting[];
  readonly homework: readonly HomeworkStatus[];
  /** A sentence for each thing that a storage failure has lost. */
  readonly damage?: readonly string[];
}

export interface SavedCell {
  readonly verdict: "right" | "wrong" | "none" | "unknown";
  readonly text: string;
  readonly aside?: string;
  /** One for each of the column's headings. */
  readonly values: readonly (string | number | null)[];
}

/** One poll's, round's or challenge's results. An anonymous poll has no cells. */
export interface SavedColumn {
  readonly kind: string;
  readonly title: string;
  readonly summary: string;
  readonly share: number;
  readonly headings: readonly string[];
  /** Whether it has right answers by name, and so counts toward a meeting's total. */
  readonly counts: boolean;
  /** What to show for a student who came and has no cell, such as "no answer". */
  readonly blank: string;
  /** By participant number when it is saved, and by student ID when it is read. */
  readonly cells: Readonly<Record<string, SavedCell>>;
}

export interface MeetingResults {
  /** Empty until the meeting is saved. */
  readonly columns: readonly SavedColumn[];
  /** Until then, or on request: the student ID of each participant number. Merged students can have several numbers. */
  readonly participants: Readonly<Record<string, string>>;
}

export interface GradePart {
  readonly title: string;
  readonly passed: boolean;
  readonly points: number;
  readonly of: number;
  readonly text: string;
}

/** A grade as the teacher releases it. */
export interface Score {
  /** The hash of the graded submission, or "" if nothing was handed in. */
  readonly sha256: string;
  readonly points: number;
  readonly of: number;
  readonly parts?: readonly GradePart[];
  readonly note?: string;
  /** A link to the first failing run. The server stores it as text, so check that it leads to this site. */
  readonly replay?: string;
  /** See graderVersion. Older releases didn't store it. */
  readonly gradedWith?: string;
}

export interface ReleasedGrade extends Score {
  readonly at: number;
  readonly comment?: string;
  /** The deadline hasn't passed, so the student doesn't get parts, note and replay yet. */
  readonly withheld?: boolean;
}

/** What the teacher reads about one student's homework. Its grade has no replay. */
export interface Review {
  /** The next release sends it. */
  readonly comment?: string;
  readonly released?: ReleasedGrade;
}

/** Where a student stands. A deleted student, or one whose lost device was replaced, is refused with the code pass. */
export interface Status {
  readonly id: string;
  readonly className: string;
  readonly state: "waiting" | "refused" | "admitted";
  readonly name: string;
  /** Four digits that the teacher sees with their request. */
  readonly digits: string;
  /** These two are present once they are admitted. */
  readonly student?: string;
  readonly about?: About;
}

export interface OwnHomework extends Homework {
  /** When the draft was saved, if it is newer than the submissions. */
  readonly drafted?: number;
  /** When the last on-time and late submissions were handed in. */
  readonly onTime?: number;
  readonly late?: number;
  readonly grade?: ReleasedGrade;
  /** The attempt number of the graded submission. It is absent if a newer one has replaced that. */
  readonly gradedAttempt?: number;
}

export interface Home extends Status {
  readonly homework: readonly OwnHomework[];
}
