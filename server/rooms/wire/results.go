package wire

// Results is the response to POST /rooms/results: what the server stores about students beside a room's log.
type Results struct {
	N        int             `json:"n"` // entries in the log
	Ended    bool            `json:"ended,omitempty"`
	People   []Person        `json:"people"` // without students whose data was deleted
	Polls    []PollResults   `json:"polls"`
	Attempts []AttemptResult `json:"attempts"` // by challenge, then by participant
}

// A Person is a participant in Results.
type Person struct {
	P       int    `json:"p"`
	Name    string `json:"name"`
	Teaches bool   `json:"teaches,omitempty"`
	Removed bool   `json:"removed,omitempty"`
}

// PollResults are the answers to poll Q that a teacher may read.
type PollResults struct {
	Q       int             `json:"q"`
	Named   bool            `json:"named,omitempty"`
	Answers []NamedAnswer   `json:"answers,omitempty"` // only if Named
	Written []WrittenAnswer `json:"written,omitempty"` // only for a counted poll with review; in alphabetical order
}

// A NamedAnswer is participant P's answer: an option's text, or a written answer.
type NamedAnswer struct {
	P int    `json:"p"`
	X string `json:"x"`
}

// A WrittenAnswer is an answer that is none of a poll's options. Answers that differ only in case count as one.
type WrittenAnswer struct {
	Text  string `json:"text"`
	Count int    `json:"count"`
}

// An AttemptResult is a participant's latest attempt at challenge C, with their earlier solutions. All are that participant's own claims.
type AttemptResult struct {
	C int `json:"c"`
	Attempt
	Tries int `json:"tries"`
}

// An AttemptRequest is the body of POST /rooms/attempt, whose response is a [Tried].
type AttemptRequest struct {
	Pass
	C      int    `json:"c"`
	P      int    `json:"p"`
	Digest string `json:"digest,omitempty"` // "" for the latest attempt
}

// A ForgetRequest is the body of POST /rooms/forget.
type ForgetRequest struct {
	Pass
	P int `json:"p"`
}
