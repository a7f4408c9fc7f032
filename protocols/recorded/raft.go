package recorded

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

// raftChecker is the checker whose recordings have Raft's state in their servers' fields.
const raftChecker = "raft"

// The fields of a Raft server. Any of them may be absent.
const (
	roleField     = "role"
	termField     = "term"
	voteField     = "voted for"
	logField      = "log"
	snapshotField = "snapshot"
	commitField   = "commit"
)

func raftFields() []string {
	return []string{roleField, termField, voteField, logField, snapshotField, commitField}
}

func raftStatuses() []engine.Status {
	return []engine.Status{
		{Name: "leader", Shape: engine.Double, Means: "appends requests to the log and replicates them"},
		{Name: "candidate", Shape: engine.Diamond, Means: "requests votes to become leader of its term"},
		{Name: "follower", Shape: engine.Circle, Means: "replicates the leader's log"},
	}
}

// A raftGroup is the servers that replicate one log. Their names are its prefix and a number.
type raftGroup struct {
	prefix  string
	servers []*host
}

// addRaftGroups finds the servers that ever show a field of Raft.
func (r *replay) addRaftGroups() {
	for _, h := range r.hosts {
		h.isRaft = r.Checker == raftChecker && !h.Client && slices.ContainsFunc(raftFields(), func(name string) bool { return h.field(name) != nil })
		if !h.isRaft {
			continue
		}
		prefix := strings.TrimRight(h.Name, "0123456789")
		i := slices.IndexFunc(r.groups, func(g raftGroup) bool { return g.prefix == prefix })
		if i < 0 {
			i, r.groups = len(r.groups), append(r.groups, raftGroup{prefix: prefix})
		}
		r.groups[i].servers = append(r.groups[i].servers, h)
	}
}

// A raftState is a server at one time. While it is down, it has the fields that it had before the crash.
type raftState struct {
	*host
	at   engine.Time
	down bool
}

func (h *host) raftState(now engine.Time) raftState {
	if n := h.crashes.upTo(now); n > h.restarts.upTo(now) {
		return raftState{h, h.crashes[n-1] - 1, true}
	}
	return raftState{h, now, false}
}

// text returns a field's value, or "" if it is not shown.
func (s raftState) text(name string) (value string) {
	if f := s.field(name); f != nil {
		value, _ = s.value(f, s.at)
	}
	return value
}

func (s raftState) role() string {
	if s.down {
		return "crashed"
	}
	return s.text(roleField)
}

func (s raftState) view(v *engine.View) {
	if role := s.text(roleField); slices.ContainsFunc(raftStatuses(), func(status engine.Status) bool { return status.Name == role }) {
		v.Status(role)
	}
	if term := number(s.text(termField)); term >= 0 {
		v.Epoch(int64(term))
	}
}

// String describes the server in a line: "s0: leader, term 7, voted for s0, log 1-3:t1, commit 2".
func (s raftState) String() string {
	parts := []string{s.role()}
	for _, name := range raftFields() {
		if value := s.text(name); name != roleField && value != "" {
			parts = append(parts, name+" "+value)
		}
	}
	return s.Name + ": " + cmp.Or(strings.TrimPrefix(strings.Join(parts, ", "), ", "), "state unknown")
}

// raftNotes describes every server, in a line each.
func (r *replay) raftNotes(now engine.Time) (lines []string) {
	for _, g := range r.groups {
		for _, h := range g.servers {
			lines = append(lines, h.raftState(now).String())
		}
	}
	return lines
}

// drawLogs adds a group's aligned logs. They show the index that the failure is about, once its evidence has begun. Otherwise they show
// their ends, and the first conflict or else the highest commit index.
func (r *replay) drawLogs(scene *engine.Scene, g raftGroup) {
	grid := replog.TermGrid(scene, g.prefix, len(g.servers), tierMax+1)
	grid.Totals = []engine.Chip{{Text: "voted", Note: "for"}, {Text: "commit", Note: "index"}, {Text: "last", Note: "index"}}
	var logs []termLog
	longest, committed := 1, 0
	for _, h := range g.servers {
		s := h.raftState(scene.Now)
		log, _ := parseLog(s.text(logField))
		logs, longest, committed = append(logs, log), max(longest, log.last()), max(committed, number(s.text(commitField)))
	}
	for _, h := range g.servers {
		g.drawLog(grid, h.raftState(scene.Now), longest)
	}
	if index := r.indexAtFault(scene.Now); index > 0 {
		cutLogs(grid, index+entriesPastFault+1)
	} else {
		grid.Keep = cmp.Or(firstConflict(logs), committed)
	}
}

// entriesPastFault is how many entries are shown after the index that a failure is about. With more, a phone would have none before it.
const entriesPastFault = 2

// cutLogs replaces the entries from the index end on with their number.
func cutLogs(grid *engine.Widget, end int) {
	for _, line := range grid.Lines {
		if line.Length > end {
			line.Value(engine.PlainChip, "+%", line.Length-end).At = end
			line.Length = end
		}
		if line.Bar > end {
			line.Bar = -1
		}
	}
}

// drawLog adds a server's line. If its log is not known, it has question marks up to the index longest.
func (g raftGroup) drawLog(grid *engine.Widget, s raftState, longest int) {
	terms, known := parseLog(s.text(logField))
	log := &replog.Log{Snapshot: max(0, number(s.text(snapshotField))), Commit: max(0, number(s.text(commitField)))}
	log.At = func(index int) replog.Entry {
		if term, ok := terms.term(index); ok {
			return replog.Entry{Text: "t" + strconv.Itoa(term), Epoch: term, Committed: index <= log.Commit}
		}
		return replog.Entry{}
	}
	log.Last = max(terms.last(), log.Snapshot)
	last := strconv.Itoa(log.Last)
	if !known {
		log.Last, last = max(log.Last, longest), ""
	}
	line := log.DrawTerms(grid, s.Name)
	line.Role = strings.TrimSpace(joined(s.role(), " t", s.text(termField)))
	if s.down {
		line.Mark = engine.Undone
	} else if s.role() == "leader" {
		line.Epoch = int64(max(0, number(s.text(termField))))
	}
	vote := s.text(voteField)
	if digits, ok := strings.CutPrefix(vote, g.prefix); ok && len(vote) > len("none") {
		vote = "…" + digits
	}
	for _, total := range []string{vote, s.text(commitField), last} {
		line.Cell(cmp.Or(total, "?"))
	}
}

// indexAtFault returns the first N of "index N" or "entry N" in the failure's message. It is 0 before the first citation.
func (r *replay) indexAtFault(now engine.Time) int {
	if cited := r.Explanation.Citations; len(cited) == 0 || now < r.Steps[r.CitedStep(cited[0])].At {
		return 0
	}
	words := strings.Fields(r.verdict.Text)
	for i := 1; i < len(words); i++ {
		if n := number(strings.TrimRight(words[i], ",.;:)")); n > 0 && (words[i-1] == "index" || words[i-1] == "entry") {
			return n
		}
	}
	return 0
}
