package guest

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
)

// Line is an entry that the room has just taken in, for a terminal: where the room stands, who, what, and why it has no effect if
// that is so. Whatever people have written, it stays one line and steers nothing.
func Line(r *roomlog.Room, e roomlog.Entry, out roomlog.Outcome) string {
	who := "the room"
	if e.By > 0 {
		who = name(r, e.By)
	}
	mark := " "
	if all := r.Participants(); e.By > 0 && e.By <= len(all) && all[e.By-1].Can&roomlog.CanTeach != 0 {
		mark = "*" // in a column that no name reaches
	}
	line := fmt.Sprintf("%10v %s%-12s  %s", out.At.At, mark, who, what(r, e))
	if out.Reason != "" {
		line += " (no effect: " + out.Say + ")"
	}
	return roomlog.Printable(line)
}

func name(r *roomlog.Room, p int) string {
	if all := r.Participants(); p > 0 && p <= len(all) {
		return all[p-1].Name
	}
	return "participant " + strconv.Itoa(p)
}

// what is an act as its scenario line, and any other entry as its kind with what it is about.
func what(r *roomlog.Room, e roomlog.Entry) string {
	if e.Is == "act" {
		return r.System().Display(e.Do)
	}
	switch e.Is {
	case "tables":
		return fmt.Sprintf("tables of %d for %s", e.Limit, e.Do)
	case "deal":
		if e.Keep > 0 {
			return fmt.Sprintf("table %d: rewind to answer %d", e.Table, e.Keep)
		}
		return fmt.Sprintf("table %d: round %d", e.Table, e.Round+1)
	case "choice":
		return fmt.Sprintf("table %d: %s", e.Table, cmp.Or(e.Do, "let the protocol decide"))
	}
	words := []string{e.Is}
	add := func(given bool, format string, v any) {
		if given {
			words = append(words, fmt.Sprintf(format, v))
		}
	}
	add(e.Is == "show", "%s", roomlog.BranchName(e.B))
	add(e.Is == "incident" || e.Is == "script", "%s", e.Do)
	if e.Scenario != "" { // its name is the protocol's title
		_, cluster, _ := strings.Cut("\n"+e.Scenario, "\ncluster ")
		cluster, _, _ = strings.Cut(cluster, "\n")
		about := cmp.Or(cluster, e.Name)
		add(about != "", "%s", about)
	}
	if e.At != nil {
		add(true, "at %v", e.At.At)
	}
	add(e.Num > 0, "%d", e.Num)
	add(e.Den > 1, "/ %d", e.Den)
	add(e.Auto, "%s", "auto")
	add(e.Cond != "", "%s", e.Cond)
	add(e.Node != "", "%s", r.System().Display(e.Node))
	if e.P > 0 {
		add(true, "%s", name(r, e.P))
	}
	for _, p := range e.To {
		if p == roomlog.Everyone {
			add(true, "%s", "everyone")
		} else {
			add(true, "%s", name(r, p))
		}
	}
	add(e.Name != "" && e.Scenario == "", "%s", e.Name)
	add(e.Can != 0, "%s", rights(e.Can))
	add(e.Net > 0, "with network budget %d", e.Net)
	add(len(e.Lock) > 0, "except %s", strings.Join(e.Lock, ", "))
	add(e.Text != "", "%s", e.Text)
	for i, o := range e.Options {
		if i < len(e.Counts) {
			o += fmt.Sprintf(": %d", e.Counts[i])
		}
		add(true, "[%s]", o)
	}
	add(e.Goal != "", "%s", e.Goal)
	return strings.Join(words, " ")
}

// Rights by the words that people give for them; each includes those before it.
var allRights = []struct {
	word string
	can  roomlog.Can
}{
	{"watch", roomlog.CanWatch},
	{"act", roomlog.CanWatch | roomlog.CanAct},
	{"drive", roomlog.CanWatch | roomlog.CanAct | roomlog.CanDrive},
	{"teach", roomlog.CanWatch | roomlog.CanAct | roomlog.CanDrive | roomlog.CanTeach},
}

func rights(can roomlog.Can) string {
	if can&(roomlog.CanAct|roomlog.CanOwn) == roomlog.CanOwn {
		return rights(can&^roomlog.CanOwn) + " and own"
	}
	can &^= roomlog.CanOwn
	for _, r := range allRights {
		if can == r.can {
			return r.word
		}
	}
	return fmt.Sprintf("rights %d", int(can))
}

// Rights reads one of the words watch, act and drive.
func Rights(word string) (roomlog.Can, error) {
	for _, r := range allRights[:3] {
		if word == r.word {
			return r.can, nil
		}
	}
	return 0, fmt.Errorf("unknown permission %s; use watch, act or drive", engine.Quote(word))
}

// Type does what somebody types: play, pause, end, speed 10 and speed 1/50 are about the room, as are the lines of who teaches
// (teaching.go); anything else is an action in the branch that the room shows, as a scenario line has it.
func (g *Guest) Type(ctx context.Context, line string) (roomlog.Outcome, error) {
	line = strings.TrimSpace(line)
	if err := g.Arrive(ctx); err != nil { // only the log says which branch is shown, and who has which name
		return roomlog.Outcome{}, err
	}
	if did, v := g.sendCodeCommand(line); did || v.Reason != "" {
		return roomlog.Outcome{Void: v}, nil
	}
	e, v := g.parseGrant(line)
	if v.Reason != "" {
		return roomlog.Outcome{Void: v}, nil
	}
	if e.Is == "" {
		var err error
		if e, err = typed(line); err != nil {
			return roomlog.Outcome{}, err
		}
	}
	if e.Is == "act" {
		g.mu.Lock()
		e.B = g.room.Branch()
		if g.room.Version() >= roomlog.PlayingVersion { // as in a browser, a driver who acts before a later act begins a branch
			e.Upto = g.room.Len()
		}
		g.mu.Unlock()
	}
	return g.Do(ctx, e)
}

func typed(line string) (e roomlog.Entry, err error) {
	speed, isSpeed := strings.CutPrefix(line, "speed ")
	switch {
	case line == "play", line == "pause", line == "end":
		return roomlog.Entry{Is: line}, nil
	case !isSpeed:
		return roomlog.Entry{Is: "act", Do: line}, nil
	}
	num, den, isShare := strings.Cut(speed, "/")
	e = roomlog.Entry{Is: "speed", Den: 1}
	if e.Num, err = strconv.Atoi(num); err == nil && isShare {
		e.Den, err = strconv.Atoi(den)
	}
	if err != nil {
		err = fmt.Errorf("invalid speed %s; use a number or fraction, such as 10 or 1/50", engine.Quote(speed))
	}
	return e, err
}
