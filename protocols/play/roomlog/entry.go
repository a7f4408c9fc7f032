package roomlog

import "quorumlab/protocols/sim"

// What a log may have. What goes beyond is void, and says which limit it has met.
const (
	EntriesMax      = 50_000  // of a room
	BytesMax        = 4 << 20 // of text that a room keeps
	ParticipantsMax = 500
	OwnedMax        = 64   // nodes that have an owner
	BranchesMax     = 64   // of a room; from PlayingVersion on, of one scenario
	RunsMax         = 2000 // branches of a room from PlayingVersion on, counting revised scenarios too
	ActsMax         = 500  // that a branch brings along
	LineMax         = 1 << 10
	NameMax         = 32 // characters
	QuestionsMax    = 200
	QuestionMax     = 200 // characters, of a question and of each option
	OptionsMax      = 20
	ChallengesMax   = 100
)

// Version is the log version of the second release. Its value is fixed.
const Version = 3

// LatestVersion is the version of a new log that does not ask for one. Every released reader can read it.
const LatestVersion = 4

// PlayingVersion is the newest version, in which scenarios play. A log of an earlier version keeps its meaning.
const PlayingVersion = 5

// Rules of an opening.
const (
	Adopt  = "adopt"  // whoever may act may take a node that nobody has
	Freeze = "freeze" // at more than FreezeSpeed an act stops the room, at what its author saw
)

// An Entry is one item of a room's log. Which fields a kind has stands in the package's table; the others are ignored.
type Entry struct {
	T  int64  // µs since 1970, as the log has stamped it: it may go back, and leap
	By int    // the author, a participant; 0 is the server
	K  int64  // the author's own counter, strictly rising from 1; the server has none
	Is string // the kind

	At    *sim.Position // nil: not given
	B     int           // the branch that the author sees, or wants to show
	From  int           // the branch to fork from
	Upto  int           // the last entry that the author knew
	Do    string        // an action, as a scenario line has it; of tables, a protocol; of a choice, an option
	Hold  bool          // the room stops at the act
	Acts  []string      // lines of a scenario
	Num   int           // so many µs of virtual time pass
	Den   int           // in so many of room time
	Cond  string        // a goal, as `run until=` takes it
	Limit int           // of an until: µs of virtual time; of a challenge: actions; of tables: seats
	Again bool          // an until begins anew when an owner has acted
	Auto  bool          // the pace sets the speed
	Spans []int         // of a pace, in pairs: µs of virtual time, and the ms that they take
	Of    int           // the entry that this one is about: the until of a stop, the tables or deal that its author knew

	P    int    // a participant
	U    string // what the server knows a participant by, a UUID
	Name string
	Like []string // forms of the name, which the server adds: whose names share one of them look alike
	To   Participants
	Can  Can
	Net  int      // how many actions on the network; 0: as Can and Lock say
	Lock []string // classes of actions
	Node string

	V        int // of an opening: the Version by which the log is read; 0 is 1
	Build    string
	Scenario string   // its text
	Lesson   string   // the id of the lesson that the scenario belongs to; "": none
	Page     string   // the path of the page that shows the scenario; "": the room's own
	Anchor   string   // of a refer: the ID of an element on the lesson's page
	View     []string // what the lesson shows of it besides
	Rules    []string

	Q       int    // the number of a question
	Text    string // what it asks
	Options []string
	Free    bool   // other answers than the options count too; of tables: the author plays, even as a teacher
	Named   bool   // teachers see who gave which answer
	Review  bool   // written answers stay out of the log until a teacher publishes them
	Counts  []int  // how many chose each option
	Who     []int  // the participants who answered; of a revise, the author of each action line
	Right   string // the option that the run has shown to be right

	Goal  string // what an expect line takes after its first word
	Allow string // budgets, such as crash=1 cut=2

	Table int // from 1
	Round int // from 0
	Shift int // how many seats the table's members move on
	Keep  int // how many answers a rewind keeps
	Seed  int64
	Seat  int // from 0
}

// Participants are some of a room, by their numbers, or Everyone.
type Participants []int

// Everyone stands in Participants for all who are in the room, and who join it later.
const Everyone = 0

// size is about how many bytes the fold may keep of what an entry lists and says.
func (e *Entry) size() int {
	n := 8 * (len(e.Counts) + len(e.Who) + len(e.Spans))
	for _, s := range [...]string{e.Do, e.Cond, e.U, e.Name, e.Node, e.Build, e.Scenario, e.Lesson, e.Page, e.Anchor, e.Text, e.Right, e.Goal, e.Allow} {
		n += len(s)
	}
	for _, list := range [...][]string{e.Acts, e.Options, e.Lock, e.Rules, e.Like, e.View} {
		for _, s := range list {
			n += len(s)
		}
	}
	return n
}
