// The messages of classes. Those whose Go names the pages use for something else get a longer name.

export type {
  About, Comment, HandIn, Home, Homework, HomeworkStatus, JoinRequest, Meeting, Overview, OwnHomework, Review, Roster, Row, Score, Scoring, Status,
  Student, Submission, Topic, Cell as SavedCell, Column as SavedColumn, Grade as ReleasedGrade, Part as GradePart, Results as MeetingResults,
} from "../../base/bridge/classes";

/** A class's ID, and the key of its teacher or of one student. A private link has both. */
export interface ClassKey {
  readonly id: string;
  readonly key: string;
}
