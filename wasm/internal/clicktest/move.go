package clicktest

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// A Move is one click. Each has a time of its own.
type Move struct {
	At       engine.Time
	Ended    engine.Time // when it was repaired or ended by itself; 0 while it lasts, and for a command or another change for good
	Lines    []string    // its actions
	Repair   bool
	Incident string // the title of its button, if it is one
	Chapter  string // the title of the incident's chapter

	undo []string // the lines that it takes to end it
}

// Verb returns the first word of a menu's action, or "incident".
func (m Move) Verb() string {
	if m.Incident != "" {
		return "incident"
	}
	return strings.Fields(m.Lines[0])[0]
}

func (m Move) String() string { return "at " + m.At.String() + " " + strings.Join(m.Lines, "; ") }

// withMove appends a move, and notes which moves it ends.
func withMove(moves []Move, m Move) []Move {
	moves = append(moves, m)
	own := &moves[len(moves)-1]
	for _, line := range m.Lines {
		for i := range moves {
			moves[i].endBy(line, m.At)
		}
		if undo := undoOf(line); undo != "" && !m.Repair {
			own.undo, own.Ended = append(own.undo, undo), 0
		} else if d, ends := durationOf(line); ends && len(own.undo) == 0 {
			own.Ended = m.At + engine.Time(d)
		}
	}
	return moves
}

// endBy notes what a line repairs of a move.
func (m *Move) endBy(line string, at engine.Time) {
	if len(m.undo) == 0 {
		return
	}
	words := append(strings.Fields(line), "")
	m.undo = slices.DeleteFunc(slices.Clone(m.undo), func(undo string) bool {
		everything := words[1] == "" && strings.HasPrefix(undo, line+" ")
		crashesPaused := (words[0] == "crash" || words[0] == "lose") && undo == "resume "+words[1]
		return undo == line || everything || crashesPaused
	})
	if len(m.undo) == 0 {
		m.Ended = at
	}
}

// undoOf returns the line with which the menus end an action, or "" if they have none.
func undoOf(line string) string {
	words := append(strings.Fields(line), "", "")
	verb, a, b := words[0], words[1], words[2]
	switch {
	case verb == "crash", verb == "lose":
		return "restart " + a
	case verb == "pause" && valueOf(line, "for") == "":
		return "resume " + a
	case verb == "slow" && valueOf(line, "speed") != "100%":
		return "slow " + a + " speed=100%"
	case verb == "skew":
		return "skew " + a + clockRepair(line)
	case verb == "manual" && b == "on":
		return "manual " + a + " off"
	case verb == "isolate", verb == "partition":
		return "heal"
	case verb == "cut":
		return "heal " + min(a, b) + " " + max(a, b)
	case verb == "link":
		return "link " + min(a, b) + " " + max(a, b) + " both=true"
	case verb == "hold":
		return "release" + strings.TrimPrefix(line, verb)
	}
	return ""
}

// clockRepair returns the words that take back a skew.
func clockRepair(line string) (words string) {
	if valueOf(line, "rate") != "" {
		words = " rate=100%"
	}
	if offset, err := engine.ParseDuration(valueOf(line, "offset")); err == nil {
		words += " offset=" + (-offset).String()
	}
	return words
}

// durationOf returns how long an action lasts, if it ends by itself.
func durationOf(line string) (d engine.Duration, ends bool) {
	switch strings.Fields(line)[0] {
	case "drop", "duplicate", "deliver", "fire", "reseed":
		return 0, true
	case "pause", "delay":
		d, err := engine.ParseDuration(valueOf(line, "for") + valueOf(line, "by"))
		return d, err == nil
	}
	return 0, false
}

func valueOf(line, key string) string {
	_, rest, _ := strings.Cut(line, " "+key+"=")
	value, _, _ := strings.Cut(rest, " ")
	return value
}
