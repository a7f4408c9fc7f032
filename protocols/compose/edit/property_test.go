package edit

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// gesturesOf lists, by kind, gestures that the canvas offers for a description. Each must be accepted, unless mayBeRefused says otherwise.
func gesturesOf(v *Description, r *rand.Rand) map[string][]string {
	all := map[string][]string{}
	add := func(gesture string) {
		if verb, _, _ := strings.Cut(gesture, " "); verb != "" {
			all[verb] = append(all[verb], gesture)
		}
	}
	if len(v.Components) < 8 {
		for _, k := range Palette() {
			add(k.Gesture)
		}
	}
	for _, o := range v.Offers {
		add(o.Gesture)
	}
	for _, c := range v.Connections {
		add(c.Remove)
		for _, s := range c.Settings {
			if s.Choices == nil { // a route's name
				add(s.Gesture + " r" + strconv.Itoa(r.IntN(1e6)))
				continue
			}
			add(s.Gesture + " " + s.Choices[r.IntN(len(s.Choices))])
		}
	}
	for _, c := range v.Components {
		add(c.Remove)
		for _, s := range c.Settings {
			add(s.Gesture + " " + strconv.Quote(s.Value))
		}
		add(c.Rename + ` "Box ` + strconv.Itoa(r.IntN(1e6)) + `"`)
		add("place " + c.Name + "=" + strconv.Itoa(r.IntN(2000)-1000) + "," + strconv.Itoa(r.IntN(500)))
		if c.AddRoute != "" {
			add(c.AddRoute + " r" + strconv.Itoa(r.IntN(1e6)))
		}
		for _, s := range c.Placement {
			add(s.Gesture + " " + s.Choices[r.IntN(len(s.Choices))])
		}
		for _, f := range c.Faults {
			add(f.Gesture + " " + c.Name + " " + strconv.Itoa(r.IntN(30)) + "s")
		}
		for _, h := range c.Handlers {
			add(h.Remove)
			for _, s := range h.Statements {
				add(s.Up)
				add(s.Remove)
			}
		}
	}
	for _, l := range v.Loads {
		add(l.Settings[0].Gesture + " " + strconv.Itoa(1+r.IntN(maxRate)))
		add("keys " + strconv.Itoa(l.Line) + " " + []string{`""`, "0", "50"}[r.IntN(3)])
	}
	for _, in := range v.Incidents {
		add(in.Remove)
		if in.Move != "" {
			add(in.Move + " " + strconv.Itoa(r.IntN(12)) + "s " + strconv.Itoa(1+r.IntN(5)) + "s")
		}
	}
	for _, n := range v.Notes {
		add(n.Remove)
		add(n.Rewrite + ` "two\nlines # \"quoted\""`)
	}
	add("tidy")
	add(`title "A \"design\"\nrun 1s"`)
	add(v.Next.Gesture)
	return all
}

func comments(text string) (all []string) {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "# before ") {
			all = append(all, line)
		}
	}
	return all
}

// annotated puts a numbered comment before each line, and another after it.
func annotated(text string) string {
	var b strings.Builder
	for i, line := range strings.Split(strings.TrimSpace(text), "\n") {
		b.WriteString("# before " + strconv.Itoa(i) + "\n" + line + " # after " + strconv.Itoa(i) + "\n")
	}
	return b.String()
}

func auditTime(t *testing.T, text string) string {
	d, err := parse(text)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range d.timeline() {
		if m.startsAudit() && m.exact {
			return formatTime(m.end)
		}
	}
	return ""
}

func TestGesturesKeepEverythingElse(t *testing.T) {
	texts := []string{Empty(), Empty(), Empty(), handWritten, handWritten}
	files, _ := filepath.Glob("../scenarios/*.txt")
	if len(files) == 0 {
		t.Fatal("found no built-in systems")
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, applyAll(t, string(text), "targets"))
	}
	verbs := strings.Fields("add add connect connect connect connect disconnect remove timeout retry set rate incident remove-incident " +
		"rename place tidy title note route region break break move-incident move-up remove-statement keys rename-route")
	for seed, text := range texts {
		r := rand.New(rand.NewPCG(uint64(seed), 44))
		text = annotated(text)
		for range max(8, 80-12*seed) { // a design that starts empty needs the most
			v, verb := describe(t, text), verbs[r.IntN(len(verbs))]
			offered := gesturesOf(v, r)[verb]
			if offered == nil {
				continue
			}
			gesture := offered[r.IntN(len(offered))]
			result, err := Apply(text, gesture)
			if err != nil && mayBeRefused(verb, err) {
				continue
			} else if err != nil {
				t.Fatalf("seed %d: %s: %v\n%s", seed, gesture, err, text)
			}
			if problem := damage(text, result.Text, verb); problem != "" {
				t.Fatalf("seed %d: %s %s\n%s\nbecame\n%s", seed, gesture, problem, text, result.Text)
			}
			if problem := lostSetup(v, describe(t, result.Text), verb); problem != "" {
				t.Fatalf("seed %d: %s %s\n%s\nbecame\n%s", seed, gesture, problem, text, result.Text)
			}
			if before, after := auditTime(t, text), auditTime(t, result.Text); before != "" && after != "" && before != after {
				t.Fatalf("seed %d: %s moves the audit from %s to %s\n%s", seed, gesture, before, after, result.Text)
			}
			text = result.Text
		}
	}
}

// mayBeRefused reports whether a refusal has a reason that the description can't foresee.
func mayBeRefused(verb string, err error) bool {
	reasons := map[string][]string{"break": {"no time left"}, "move-incident": {"overlap", "must be over", "must last longer"},
		"move-up": {"variable"}, "remove-statement": {"variable"}}
	return slices.ContainsFunc(reasons[verb], func(reason string) bool { return strings.Contains(err.Error(), reason) })
}

// lostSetup says what a gesture has done to the loads, the targets or the run, but should not have.
func lostSetup(before, after *Description, verb string) string {
	if verb == "place" || verb == "tidy" || verb == "note" {
		if before.Run != after.Run {
			return "changes the run"
		}
	}
	removes := verb == "remove" || verb == "remove-statement"
	for i, l := range before.Loads {
		same := func(o Load) bool {
			return (o.Route == l.Route || verb == "rename-route") && o.Start == l.Start && o.End == l.End && (o.Rate == l.Rate || verb == "rate")
		}
		if !slices.ContainsFunc(after.Loads, same) && (!removes || i == 0) {
			return "loses the load " + l.Title
		}
	}
	for _, target := range before.Targets {
		// A target about a box goes with the box, and that about partial effects with the second effect.
		if !strings.Contains(target.Goal, ".") && target.Goal != "partly-applied" &&
			!slices.ContainsFunc(after.Targets, func(o Target) bool { return o.Title == target.Title || verb == "rename-route" && o.Goal == target.Goal }) {
			return "loses the target " + target.Title
		}
	}
	return ""
}

// damage says what a gesture has changed, but should not have.
func damage(before, after, verb string) string {
	had, has := comments(before), comments(after)
	if verb == "move-up" { // the comments inside a block move with it
		slices.Sort(had)
		slices.Sort(has)
	}
	if !slices.Equal(had, has) {
		return "changes the comments"
	}
	var gone []string
	for line := range strings.Lines(before) {
		if !strings.Contains(after, strings.TrimSpace(line)+"\n") && !strings.HasPrefix(line, layoutComment) {
			gone = append(gone, line)
		}
	}
	most, limited := map[string]int{"add": 0, "place": 0, "rate": 1, "set": 2, "incident": 1}[verb]
	if limited && len(gone) > most {
		return "changes the lines " + strings.Join(gone, "")
	}
	for _, line := range gone {
		if limited && !strings.Contains(after, line[commentAt(line):]) {
			return "drops the comment of " + line
		}
	}
	return ""
}
