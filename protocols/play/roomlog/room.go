package roomlog

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A Room is what the entries so far mean. Its methods other than Apply change nothing. It is for one goroutine at a time.
type Room struct {
	lookup func(string) *engine.Protocol

	n     int   // entries so far
	bytes int   // of text kept
	e     int64 // room time, µs: what counts of the log's
	t     int64 // the stamp of the last entry
	ended bool

	version int // of the opening, as are the build and the rules
	build   string
	rules   []string
	usual   Rights // of who joins

	segments []segment // of the last keptFor; the last is the clock
	until    Until     // what the clock runs for; its N is 0 when that is nothing
	pace     *Pace     // of the branch shown
	branches []branch

	participants []Participant // p is at p−1
	budgets      []int         // what each grant with a net has left
	owners       []owner       // one a node
	questions    []Question
	challenges   []Challenge
	referred     int // see Referred
	tables       Tables
}

// New is a room without entries. lookup finds a protocol by its name, and answers nil for one that is not here.
func New(lookup func(name string) *engine.Protocol) *Room {
	r := &Room{lookup: lookup, branches: []branch{{parent: -1}}}
	r.segments = []segment{{num: 1, den: 1, stop: r.last()}}
	return r
}

// An Outcome is what became of an entry, and where the room stands with it.
type Outcome struct {
	N int // the entry's place in the log, from 1
	Void
	Branch int
	At     sim.Position // of an act: where it is done
}

// A kind is what an entry may be: who may write it, and what it does.
type kind struct {
	is    string
	needs Can
	do    func(*Room, *Entry) Void
}

var kinds = [...]kind{
	{"open", server, (*Room).begin},
	{"beat", server, func(*Room, *Entry) Void { return Void{} }},
	{"scenario", CanTeach, (*Room).goOn},
	{"end", CanTeach, (*Room).end},

	{"play", CanDrive, (*Room).play},
	{"pause", CanDrive, (*Room).pause},
	{"speed", CanDrive, (*Room).speed},
	{"seek", CanDrive, (*Room).seek},
	{"until", CanDrive, (*Room).runUntil},
	{"stop", CanDrive, (*Room).found},
	{"branch", CanDrive, (*Room).fork},
	{"show", CanDrive, (*Room).show},
	{"act", CanWatch, (*Room).act},

	{"incident", CanDrive, (*Room).incident},
	{"revise", CanDrive, (*Room).revise},
	{"annotate", CanDrive, (*Room).annotate},
	{"script", CanDrive, (*Room).command},
	{"pace", CanDrive, (*Room).setPace},

	{"join", server, (*Room).join},
	{"name", CanWatch, (*Room).rename},
	{"away", server, (*Room).away},
	{"back", server, (*Room).back},
	{"grant", CanTeach, (*Room).grant},
	{"own", CanWatch, (*Room).own},
	{"forget", server, (*Room).forget},

	{"ask", CanTeach, (*Room).ask},
	{"close", CanTeach, (*Room).close},
	{"reveal", server, (*Room).reveal},
	{"publish", CanTeach, (*Room).publish},
	{"answer", CanTeach, (*Room).answer},
	{"refer", CanTeach, (*Room).refer},
	{"challenge", CanTeach, (*Room).challenge},

	{"tables", CanDrive, (*Room).split},
	{"deal", CanWatch, (*Room).deal},
	{"choice", CanWatch, (*Room).choose},
}

// playingKinds are unknown before PlayingVersion.
var playingKinds = []string{"incident", "revise", "annotate", "script", "pace", "tables", "deal", "choice", "publish"}

// Apply takes the log's next entry in. Room time goes on whatever becomes of it.
func (r *Room) Apply(e Entry) Outcome {
	r.tick(e.T)
	r.n++
	v := r.judge(&e)
	if v.Reason == "" {
		r.bytes += e.size()
	} else {
		v.Say = r.System().Display(v.Say)
	}
	return Outcome{r.n, v, r.clock().branch, r.now()}
}

// Try tells what would become of an entry if it were the next, and changes nothing. So a server refuses early what the log would
// find void.
func (r *Room) Try(e Entry) Outcome {
	e, v := r.Check(e)
	if v.Reason != "" {
		return Outcome{r.n + 1, v, r.Branch(), r.now()}
	}
	c := *r // what is only ever appended to may be shared
	c.segments, c.branches = slices.Clone(r.segments), slices.Clone(r.branches)
	c.participants, c.budgets, c.owners = slices.Clone(r.participants), slices.Clone(r.budgets), slices.Clone(r.owners)
	c.questions, c.tables.All = slices.Clone(r.questions), slices.Clone(r.tables.All)
	return c.Apply(e)
}

func (r *Room) judge(e *Entry) Void {
	if v := r.counted(e); v.Reason != "" {
		return v
	}
	i := slices.IndexFunc(kinds[:], func(k kind) bool { return k.is == e.Is })
	switch {
	case i < 0, !r.playing() && slices.Contains(playingKinds, e.Is):
		return void(Malformed, "This version does not support log entries of type %s.", engine.Quote(e.Is))
	case r.version == 0 && e.Is != "open":
		return void(Stale, "The room is not open yet.")
	case r.ended && e.Is != "forget":
		return void(Stale, "The room has ended.")
	case (r.n > EntriesMax || r.bytes+e.size() > BytesMax) && e.Is != "end" && e.Is != "forget":
		return void(Limit, "This room's log is full. Create a new room from here.")
	case r.rights(e.By)&kinds[i].needs == 0:
		return lacking(kinds[i].needs)
	}
	return kinds[i].do(r, e)
}

// counted refuses what its author had said before: once a later counter is in the log, an earlier one has no effect any more.
func (r *Room) counted(e *Entry) Void {
	if e.By == 0 {
		return Void{}
	}
	p := r.participant(e.By)
	if p == nil {
		return void(NoRight, "There is no participant %d in this room.", e.By)
	}
	if e.K <= p.K {
		return void(Duplicate, "This entry was already received.")
	}
	p.K = e.K
	return Void{}
}

func (r *Room) end(*Entry) Void {
	r.halt(r.now())
	r.ended = true
	return Void{}
}

// Ended tells whether the room is over.
func (r *Room) Ended() bool { return r.ended }

// Scenario is the cluster of a branch with its disks, in which nobody has acted. It is nil before the room is open, and where
// [Room.Playing] fails.
func (r *Room) Scenario(branch int) *scenario.Script {
	if _, err := r.Playing(branch); err != nil {
		return nil
	}
	return r.branches[branch].source.cluster
}

// Version is the one by which the log is read, which its opening says.
func (r *Room) Version() int { return r.version }

// Build names the engines that the room was opened with.
func (r *Room) Build() string { return r.build }

// Rules are those of the opening: Adopt, Freeze.
func (r *Room) Rules() []string { return slices.Clip(r.rules) }

// Crowded tells whether the log has come to nine tenths of what it takes.
func (r *Room) Crowded() bool { return r.n > EntriesMax/10*9 || r.bytes > BytesMax/10*9 }

// Bytes is how much of [BytesMax] the log has used.
func (r *Room) Bytes() int { return r.bytes }

// Len is how many entries the room has seen.
func (r *Room) Len() int { return r.n }
