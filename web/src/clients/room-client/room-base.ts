// The part of a room that needs no figure. Run pages and tables both have it, so the Class drawer and polls work on either.

import type { Room } from "./model";

type Connection = "watch" | "code" | "classId" | "open" | "line" | "current" | "length" | "keeps" | "sent" | "unsent" | "dismissUnsent"
  | "resume" | "leave" | "door" | "end" | "sessions";
type Participants = "me" | "people" | "may" | "usual" | "rules" | "moved" | "own" | "grant" | "sendOut" | "name" | "hand" | "move";
type Runs = "clock" | "parts" | "part" | "lesson" | "referral" | "challenges" | "play" | "show" | "refer";
type Polls = "questions" | "polledSinceJoining" | "namesPolls" | "ask" | "publish" | "vote" | "close" | "lift";

export type RoomBase = Pick<Room, Connection | Participants | Runs | Polls> & Partial<Pick<Room, "view">>;
