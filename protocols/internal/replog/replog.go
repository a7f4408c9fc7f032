// Package replog has the stage, the answer and the incidents that the replicated logs share: etcd's Raft, the minimal Raft and
// Multi-Paxos. An engine describes its servers as a [Log] each.
//
// The stage is the picture of a run, the answer is its counters and verdict, and the incidents are the faults that its sandbox offers.
// This package knows no engine's types. An engine fills in an [Engine] with its terms and with functions that read its nodes, and
// takes the two methods for its protocol:
//
//	log := &replog.Engine{Words: replog.Raft(), Log: describeLog, Write: describeWrite, …}
//	engine.Protocol{Stage: log.Stage, Answer: log.Answer, …}
//
// The same code then says "term" and "committed" for Raft, and "ballot" and "chosen" for Multi-Paxos. What a later state doesn't show,
// a server reports in the step in which it happens. For example, a deposed leader calls [Discarded] when it replaces a conflicting
// entry, since its log will have no trace of that entry.
//
// The answer decides from events, and knows no kind of fault. contact.go says who reaches whom, failover.go when a failover starts, and
// writes.go what has become of a request. The other files choose the words.
package replog

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/prose"
)

// NoOp is the text of an entry without a command.
const NoOp = "no-op"

// Words are a protocol's terms.
type Words struct {
	Epoch, Index, Committed, Votes string
	VotedFor                       string // precedes the candidate that a server backs
	At                             string // precedes an index
	Commit                         string // what a leader with a majority can do
	Bar                            string // the end of the committed prefix
	Reproposes                     bool   // a new leader proposes inherited entries again, in its own epoch
}

// Raft returns Raft's terms.
func Raft() Words {
	return Words{Epoch: "term", Index: "index", Committed: "committed", Votes: "votes", At: "at index", Commit: "commit", Bar: "commit index",
		VotedFor: "voted for"}
}

// Paxos returns Multi-Paxos's terms.
func Paxos() Words {
	return Words{Epoch: "ballot", Index: "slot", Committed: "chosen", Votes: "promises", At: "in slot", Commit: "make progress",
		Bar: "chosen up to", VotedFor: "promised", Reproposes: true}
}

// An Engine tells this package how to read a protocol's nodes. Its servers have the role "server", their status is "leader" while they
// lead, and its shape is a diamond while they campaign.
type Engine struct {
	Words
	// Panel names the panel that repeats the logs: see [Log.View].
	Panel string
	// Log describes a server, or returns nil if it has not started.
	Log func(engine.Node) *Log
	// Write returns the text of the entry that a command asks for, or "" if the command is not a write.
	Write func(command any) string
	// Client describes a client. It is nil if the servers take proposals themselves.
	Client func(engine.Node) Client
	// Heartbeat returns the heartbeat interval of servers with these parameters, or 0 if they have no timers.
	Heartbeat func(params any) engine.Duration
	// PreVote and CheckQuorum are the settings that switch these on, or "" if the protocol has neither.
	PreVote, CheckQuorum string
}

// An Entry is one position of a log. The zero value is a gap.
type Entry struct {
	Text      string
	Short     string // replaces a Text that is too long for a chip
	Request   string // tells it from other writes with the same Text, in every log: see [Requested]
	Epoch     int
	Committed bool // as far as this server knows
}

// isFiller reports whether an entry has the value that the disk action makes up when it is given only terms.
func isFiller(e Entry, index int) bool { return e.Text == engine.Sprint("e%=t%", index, e.Epoch) }

// A Log is a server's log, and what the server knows about the others.
type Log struct {
	Snapshot, Last, Commit int // Snapshot is the last index that a snapshot has replaced, or 0
	// At returns an entry from Snapshot to Last. The one at Snapshot has only an Epoch.
	At func(index int) Entry
	// Count counts the voters that are in a set, under the server's configuration.
	Count func(in func(engine.NodeID) bool) Tally
	// Votes is what a candidate has collected.
	Votes Tally
	// Electorates has a candidate's votes by name. A joint configuration has two, the old one first.
	Electorates []Electorate
	// Vote is the server that this one has voted for in its epoch, or 0.
	Vote engine.NodeID
	// Deferred is set while a leader could commit, and a person has chosen to wait.
	Deferred bool
	// Match returns a leader's match index for a server. It is nil for other servers, and if the protocol has none.
	Match func(engine.NodeID) (index int, known bool)
}

// A Tally is a count of voters.
type Tally struct {
	Text     string // "2 of 5"
	Need     string // "3"
	Majority bool
}

// A Client is what a client is doing.
type Client struct {
	Request string        // the open one, or ""
	Server  engine.NodeID // where it last sent a request
	Read    string        // the result of its last read, or ""
}

// A server is a member with its log.
type server struct {
	engine.Member
	*Log
}

func (s *server) leads() bool     { return !s.Down && s.Status.Name == "leader" }
func (s *server) campaigns() bool { return !s.Down && s.Status.Shape == engine.Diamond }

// entry returns the entry at an index, or a gap if the log does not have it.
func (s *server) entry(index int) Entry {
	if index <= s.Snapshot || index > s.Last {
		return Entry{}
	}
	return s.At(index)
}

// searchDepth is how many entries at the end of a log are searched for a write.
const searchDepth = 128

// find returns the last index at which the log has a request, or 0.
func (s *server) find(request string) int {
	for i := s.Last; request != "" && i > max(s.Snapshot, s.Last-searchDepth); i-- {
		if s.At(i).Request == request {
			return i
		}
	}
	return 0
}

// A cluster is the servers of a snapshot.
type cluster struct {
	*Engine
	servers []*server
	leaders []*server // in the order of their epochs
}

func (e *Engine) read(s *engine.Snapshot) *cluster {
	c := &cluster{Engine: e}
	for _, id := range s.OfRole("server") {
		log := e.Log(s.Nodes[slices.Index(s.IDs, id)])
		if log == nil {
			log = &Log{Count: func(func(engine.NodeID) bool) Tally { return Tally{} }}
		}
		x := &server{s.Member(id), log}
		if c.servers = append(c.servers, x); x.leads() {
			at := len(c.leaders)
			for at > 0 && c.leaders[at-1].Epoch > x.Epoch {
				at--
			}
			c.leaders = slices.Insert(c.leaders, at, x)
		}
	}
	return c
}

// server returns the server with an ID, or nil if it has been removed.
func (c *cluster) server(id engine.NodeID) *server {
	if i := slices.IndexFunc(c.servers, func(s *server) bool { return s.ID == id }); i >= 0 {
		return c.servers[i]
	}
	return nil
}

// where returns the IDs of the servers that match.
func (c *cluster) where(match func(*server) bool) (ids []engine.NodeID) {
	for _, s := range c.servers {
		if match(s) {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// count counts some servers under the configuration of one of them.
func (s *server) count(ids []engine.NodeID) Tally {
	return s.Count(func(id engine.NodeID) bool { return slices.Contains(ids, id) })
}

// countsVote reports whether a node is a voter in a server's configuration.
func (s *server) countsVote(id engine.NodeID) bool {
	return s.count([]engine.NodeID{id}) != s.count(nil)
}

// holders returns the servers that have a leader's entry.
func (c *cluster) holders(leader *server, index int) []engine.NodeID {
	want := leader.entry(index)
	return c.where(func(s *server) bool {
		e := s.entry(index)
		return index <= s.Snapshot || e.Text == want.Text && (e.Epoch == want.Epoch || e.Committed)
	})
}

// list names servers for a sentence: "n1, n2 and n4", or "6 servers".
func list(ids []engine.NodeID) string {
	if len(ids) > 3 {
		return say.Count(len(ids), "server", "servers")
	}
	return prose.Nodes(ids)
}

// verb returns the form of a verb that agrees with [list].
func verb(ids []engine.NodeID, singular, plural string) string {
	if len(ids) == 1 {
		return singular
	}
	return plural
}

// The topics of what servers remember.
const (
	topicCommit  = "log-commit"
	topicDiscard = "log-discard"
	topicHalt    = "log-halt"
	topicRequest = "log-request"
	topicVoters  = "log-voters"
)

// Requested records that an operation is sent to a server or proposed, for the first time or again. Its entries will have this request,
// which must be a single word.
func Requested(out *engine.Out, op engine.OpID, request string) {
	out.Remember(topicRequest, request, int64(op))
}

// Reconfigured records that a server applies the membership change at an index, and how many voters there are from then on.
func Reconfigured(out *engine.Out, index int, change string, voters int) {
	out.Remember(topicVoters, strconv.Itoa(voters)+" "+change, int64(index))
}

// Halted records that a server stops, because it has lost entries that it had acknowledged.
func Halted(out *engine.Out) { out.Remember(topicHalt, "", 0) }

// Committed records that a leader has committed its log up to an entry.
func Committed(out *engine.Out, index int, text string) {
	out.Remember(topicCommit, text, int64(index))
}

// chapterText is the length of the longest entry that a chapter's title names.
const chapterText = 12

// Discarded records that a server replaces the entries from first to last with conflicting ones. It keeps the first that has a command,
// and the number of later ones that do.
func Discarded(out *engine.Out, id engine.NodeID, first, last int, at func(int) Entry) {
	for i := first; i <= last && out.Explains(); i++ {
		if e := at(i); e.hasCommand() {
			if isFiller(e, i) {
				e.Text = "entry " + strconv.Itoa(i)
			}
			more := countCommands(i+1, last, at)
			out.Remember(topicDiscard, strconv.Itoa(more)+" "+strconv.Itoa(e.Epoch)+" "+e.Request+" "+e.Text, int64(i))
			if len(e.Text) <= chapterText {
				out.Chapter("% discards %", id, e.Text)
			}
			return
		}
	}
}

func (e Entry) hasCommand() bool { return e.Text != NoOp && e.Text != "" }

func countCommands(first, last int, at func(int) Entry) (n int) {
	for i := first; i <= last; i++ {
		if at(i).hasCommand() {
			n++
		}
	}
	return n
}

// cutNumber splits a text into its leading number and what follows the space after it.
func cutNumber(text string) (n int, rest string) {
	digits, rest, _ := strings.Cut(text, " ")
	n, _ = strconv.Atoi(digits)
	return n, rest
}

// A discard is an entry that one or more servers have discarded.
type discard struct {
	Entry
	index   int
	first   engine.Moment
	servers []engine.NodeID
	more    int  // the most later commands that one of the servers discarded with it
	uneven  bool // another of them discarded fewer
}

// lastDiscard returns the entry that was discarded last, or nil.
func lastDiscard(past engine.Past) *discard {
	all := past.Remembered(topicDiscard)
	if len(all) == 0 {
		return nil
	}
	last := all[len(all)-1]
	lastMore, lastEntry := cutNumber(last.Text)
	d := &discard{index: int(last.N), more: lastMore}
	d.Epoch, d.Text = cutNumber(lastEntry)
	d.Request, d.Text, _ = strings.Cut(d.Text, " ")
	for _, m := range all {
		more, entry := cutNumber(m.Text)
		if entry != lastEntry || m.N != last.N || slices.Contains(d.servers, m.Node) {
			continue
		}
		d.uneven = d.uneven || more != lastMore
		d.more = max(d.more, more)
		if !d.first.Happened() {
			d.first = m
		}
		at := 0
		for at < len(d.servers) && d.servers[at] < m.Node {
			at++
		}
		d.servers = slices.Insert(d.servers, at, m.Node)
	}
	return d
}

// lost reports whether an entry's write is among the acknowledged ones that the audit has found to be lost.
func lost(s *engine.Snapshot, e Entry) bool {
	return slices.ContainsFunc(s.Lost, func(h engine.Harm) bool { return h.Op == opOf(s.Past, e) })
}
