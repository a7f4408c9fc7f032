package classes

// make generate writes these types in TypeScript, with their comments. A slice or map that is not omitted is never nil.

// A Request has the members of every request. The package comment lists those that each verb uses.
type Request struct {
	ID     string `json:"id,omitempty"`
	Key    string `json:"key,omitempty"`
	Code   string `json:"code,omitempty"`
	Access string `json:"access,omitempty"`

	Name     string `json:"name,omitempty"`
	TermEnds int64  `json:"termEnds,omitempty"`
	Deletes  int64  `json:"deletes,omitempty"`
	Open     *bool  `json:"open,omitempty"`

	Student string `json:"student,omitempty"`
	Into    string `json:"into,omitempty"`
	Lost    bool   `json:"lost,omitempty"`
	Since   int64  `json:"since,omitempty"`
	Until   int64  `json:"until,omitempty"`

	Meeting  string `json:"meeting,omitempty"`
	Index    int    `json:"index,omitempty"`
	Column   Column `json:"column,omitzero"`
	Columns  int    `json:"columns,omitempty"`
	Headline string `json:"headline,omitempty"`

	Participants bool `json:"participants,omitempty"` // Results lists them even for a saved meeting, for its replays

	Work     string           `json:"work,omitempty"`
	Due      int64            `json:"due,omitempty"`
	Homework string           `json:"homework,omitempty"`
	Comment  string           `json:"comment,omitempty"`
	SHA256   *string          `json:"sha256,omitempty"` // the comment's submission, or "" for none; by default, the one that counts
	Scores   map[string]Score `json:"scores,omitempty"` // by student
}

// About is what every member of a class can read.
type About struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Code     string `json:"code"`
	Created  int64  `json:"created"`
	TermEnds int64  `json:"termEnds"`
	Deletes  int64  `json:"deletes"` // when everything is deleted
	Now      int64  `json:"now"`
	Live     string `json:"live,omitempty"` // the room ID of the meeting in progress
	News     int    `json:"news,omitempty"` // grows with each new assignment and each release
}

// Created is a new class with its teacher's key.
type Created struct {
	About
	Key string `json:"key"`
}

// A Row is a name that was entered on one device.
type Row struct {
	Student string `json:"student"`
	Name    string `json:"name"`
	Joined  int64  `json:"joined"`
}

// A Student is a row with those that were merged into it.
type Student struct {
	Row
	Merged  []Row    `json:"merged,omitempty"`  // each can be separated again
	Devices []string `json:"devices,omitempty"` // the four digits that each of their devices shows
}

// HandIns lists what one student has handed in.
type HandIns struct {
	Homework []HandIn `json:"homework"`
}

// A HandIn is a student's last submission for one homework.
type HandIn struct {
	Title string `json:"title"` // of the homework
	At    int64  `json:"at"`
}

// A JoinRequest is a row that the teacher has to decide about.
type JoinRequest struct {
	Row
	Digits   string `json:"digits"`             // four digits that the student's screen shows too
	Namesake string `json:"namesake,omitempty"` // the ID of an earlier student with the same name, if there is just one
	Admitted bool   `json:"admitted,omitempty"` // while joining was open; it is listed only because of a namesake
}

// A Roster lists the students in the order in which they joined.
type Roster struct {
	About
	// Open lets students join without asking. It ends with the first meeting that a student attends, unless the teacher has chosen.
	Open       bool          `json:"open"`
	DeletesMax int64         `json:"deletesMax"` // the latest deletion date that the teacher can choose
	Students   []Student     `json:"students"`
	Requests   []JoinRequest `json:"requests"`
}

// An Overview adds the meetings and the homework, oldest first. A meeting that ends without any student is dropped.
type Overview struct {
	Roster
	Meetings []Meeting        `json:"meetings"`
	Homework []HomeworkStatus `json:"homework"`
	Damage   []string         `json:"damage,omitempty"` // a sentence for each kind of loss
}

// A Topic is something that a meeting covered.
type Topic struct {
	Plan  string `json:"plan"` // the ID of the class plan, or ""
	Title string `json:"title"`

	Protocol string `json:"protocol,omitempty"` // of its first run
}

// A Meeting is one room of a class.
type Meeting struct {
	ID       string   `json:"id"` // of its room
	Topics   []Topic  `json:"topics"`
	Started  int64    `json:"started"`
	Ended    int64    `json:"ended,omitempty"`    // not while it is in progress
	Present  []string `json:"present"`            // students; stored as rows, in the order in which they entered
	Saved    bool     `json:"saved"`              // its results no longer depend on its room
	Headline string   `json:"headline,omitempty"` // the most notable result, as a sentence that names no student
}

// A Column is the results of one poll, round or challenge. An anonymous poll has no cells.
type Column struct {
	Kind     string          `json:"kind"`
	Title    string          `json:"title"`
	Summary  string          `json:"summary"`
	Share    float64         `json:"share"`
	Headings []string        `json:"headings"`
	Counts   bool            `json:"counts"` // toward the meeting's total
	Blank    string          `json:"blank"`  // in place of a missing cell
	Cells    map[string]Cell `json:"cells"`  // sent by participant number, stored by row, and returned by student

	// With Scoring, readers compute the summary, the share and the meeting's headline from the cells, so that they follow the roster.
	Scoring *Scoring `json:"scoring,omitempty"`
	// Later has the cells of a merged student's other devices, in the order in which they entered. It is returned only with Scoring.
	Later map[string][]Cell `json:"later,omitempty"`
}

// Scoring is what a column's summary needs besides its cells.
type Scoring struct {
	Of        string  `json:"of" oneof:"poll challenge round"`
	Number    int     `json:"number"`           // of the poll, challenge or round, from 1
	Marked    bool    `json:"marked,omitempty"` // the poll has a correct answer
	Anonymous bool    `json:"anonymous,omitempty"`
	Votes     []Votes `json:"votes,omitempty"` // an anonymous poll's totals, once it is counted
}

// Votes are the total of one answer to an anonymous poll.
type Votes struct {
	Verdict string `json:"verdict" oneof:"right wrong none"`
	Option  string `json:"option"` // "" for a written answer
	Count   int    `json:"count"`
}

// A Cell is one student's result.
type Cell struct {
	Verdict string `json:"verdict" oneof:"right wrong none unknown"`
	Text    string `json:"text"`
	Aside   string `json:"aside,omitempty"`
	Values  []any  `json:"values" oneof:"string number null"` // one for each of the column's headings
	Actions int    `json:"actions,omitempty"`                 // of an attempt at a challenge
	Round   string `json:"round,omitempty" oneof:"harmful unfinished"`
}

// Results are a meeting's saved columns or, until there are any, the student of each participant number.
type Results struct {
	Columns      []Column       `json:"columns"`
	Participants map[int]string `json:"participants"` // on request also with the columns; a merged student can have several numbers
}

// Homework is an assignment of a class. Its requests take the class's keys.
type Homework struct {
	ID      string `json:"id"`
	Work    string `json:"work"`
	Title   string `json:"title"`
	Created int64  `json:"created"`
	Due     int64  `json:"due"`
}

// HomeworkStatus is the teacher's summary of one assignment.
type HomeworkStatus struct {
	Homework
	HandedIn int    `json:"handedIn"`
	ToReview int    `json:"toReview"`           // submissions that count, and have no released grade
	Released int64  `json:"released,omitempty"` // the time of the last release
	Revision string `json:"revision"`           // changes with the submissions, comments and grades
}

// A Score is a grade as the teacher releases it.
type Score struct {
	SHA256 string  `json:"sha256"` // of the submission; "" if there is none, which releases only comments
	Points float64 `json:"points"`
	Of     float64 `json:"of"`
	Parts  []Part  `json:"parts,omitempty"`
	Note   string  `json:"note,omitempty"`
	Replay string  `json:"replay,omitempty"` // a link to the first failing run; unchecked text, which may lead to another site

	// GradedWith identifies the grader and the spec. The gradebook grades the work again if its own differ, or if this is "".
	GradedWith string `json:"gradedWith,omitempty"`
}

// A Part is one check or question of a Score.
type Part struct {
	Title  string  `json:"title"`
	Passed bool    `json:"passed"`
	Points float64 `json:"points"`
	Of     float64 `json:"of"`
	Text   string  `json:"text"`
}

// A Grade is a released Score. Only another release changes it. One without a SHA256 is from an earlier version, and is no score.
type Grade struct {
	Score
	At       int64  `json:"at"`
	Comment  string `json:"comment,omitempty"`  // the released comment on the same submission
	Withheld bool   `json:"withheld,omitempty"` // Parts, Note and Replay are left out until the deadline
}

// A Comment is about one submission, or stands alone. It implies no score.
type Comment struct {
	SHA256   string `json:"sha256"`             // of the submission, which may have been replaced; "" if it stands alone
	Attempt  int    `json:"attempt,omitempty"`  // of the submission, if known
	HandedIn int64  `json:"handedIn,omitempty"` // the time of the submission, if known
	Text     string `json:"text"`               // the teacher gets the latest text, and the student the released one
	Released string `json:"released,omitempty"` // for the teacher: the text that the student sees
	At       int64  `json:"at,omitempty"`       // when it was last released
}

// A Review is what the teacher has said about one student's homework.
type Review struct {
	Comment   string    `json:"comment,omitempty"` // the text of the comment on the submission that counts or, without one, on none
	Comments  []Comment `json:"comments,omitempty"`
	Released  *Grade    `json:"released,omitempty"` // without its replay
	HasReplay bool      `json:"hasReplay,omitempty"`
}

// A State says whether a row is in the class.
type State string

// The states.
const (
	Waiting  State = "waiting"
	Refused  State = "refused"
	Admitted State = "admitted"
)

// Status is where a student stands. Student and About are set only if they are admitted.
type Status struct {
	ID        string `json:"id"`
	ClassName string `json:"className"`
	State     State  `json:"state"`
	Name      string `json:"name"`
	Digits    string `json:"digits"` // four digits that the teacher sees with their request
	Student   string `json:"student,omitempty"`
	About     *About `json:"about,omitempty"`
}

// Home is a student's homework and grades.
type Home struct {
	Status
	Homework []OwnHomework `json:"homework"`
}

// OwnHomework has the times of a student's draft and submissions, and their grade.
type OwnHomework struct {
	Homework
	Drafted       int64  `json:"drafted,omitempty"` // only if the draft is newer than the submissions
	OnTime        int64  `json:"onTime,omitempty"`
	Late          int64  `json:"late,omitempty"`
	Grade         *Grade `json:"grade,omitempty"`
	GradedAttempt int    `json:"gradedAttempt,omitempty"` // 0 if a newer submission has replaced the graded one

	Submissions []Submission `json:"submissions,omitempty"` // the on-time one, and then the late one; the first is graded
	Comments    []Comment    `json:"comments,omitempty"`    // all that are released
}

// A Submission is a version that a student has handed in.
type Submission struct {
	SHA256  string `json:"sha256"`
	Attempt int    `json:"attempt"`
	At      int64  `json:"at"`
	Late    bool   `json:"late"`
}
