package answer_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

var (
	seeds     = flag.Int("seeds", 3, "random visits to each sandbox")
	firstSeed = flag.Int("seed", 1, "the first of them")
	cardsTo   = flag.String("cards", "", "`directory` for each visit's scenario, with its card as a comment")
)

// A finished visit has played on to its end card.
type finished struct {
	*visit
	card *outcome
	fix  fixSearch
	end  engine.Time
	run  *sim.Recording // the same run, headless
}

// With -v, this prints every end card.
func TestCardsAfterRandomClicks(t *testing.T) {
	for _, e := range all.Protocols() {
		t.Run(e.Protocol.Name, func(t *testing.T) {
			t.Parallel()
			for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
				t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) { checkVisit(t, e.Protocol, seed) })
			}
		})
	}
}

func checkVisit(t *testing.T, protocol *engine.Protocol, seed int) {
	v := visitAtRandom(t, protocol, seed)
	s := v.story()
	if s.Outcome == nil || s.Outcome.Kind == "limit" {
		t.Fatalf("the run has no verdict:\n%s", v.text)
	}
	f := &finished{visit: v, card: s.Outcome, end: engine.Time(s.End)}
	if f.card.Fixable {
		f.fix = v.page.fix()
	}
	f.run = replayOf(t, v.recording(), nil, f.end)
	report := f.String()
	t.Log("\n" + report)
	if *cardsTo != "" {
		if err := os.WriteFile(filepath.Join(*cardsTo, fmt.Sprintf("%s-%d.txt", protocol.Name, seed)), []byte(report), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	f.checkWords()
	f.checkCommandLine()
	f.checkCauses()
	f.checkService()
	f.checkFix()
	f.checkRepair() // last, since it changes the run
}

// scenario returns a text that ends when the card shows.
func (f *finished) scenario() string {
	text := regexp.MustCompile(`(?m)^run .*\n?\z`).ReplaceAllString(f.text, "")
	_, r := runText(f.t, text)
	if left := engine.Duration(f.end - r.Recording().Head().Now()); left > 0 {
		text += "run " + left.String() + "\n"
	}
	return text
}

// String returns the scenario, followed by its card as a comment.
func (f *finished) String() string {
	card := (&frame{Counters: f.card.Counters}).scoreboard() + "\n" + f.card.String()
	if f.fix.Fix != nil {
		card += "\nFix: " + f.fix.Fix.Settings
	}
	return f.scenario() + "\n# " + strings.ReplaceAll(strings.TrimSpace(card+"\n"+f.fix.Says), "\n", "\n# ") + "\n"
}

// garbled matches a missing or impossible number or name.
var garbled = regexp.MustCompile(`  | [,.;:](\s|$)|^[ ,.']|\(\)|%!|(^| )%|<nil>|NaN|\bInf\b|(^| )-\d[\d.]* ?(ms|s|us|µs)\b|\b[a-z]0's|\b[nc]0\b| 's\b|\b0 of 0\b`)

func (f *finished) checkWords() {
	t, o, stage := f.t, f.card, f.frameAt(int64(f.end))
	if ownWords := strings.HasSuffix(o.Title, "."); !ownWords && o.Kind != "harm" && o.Kind != "violated" {
		t.Error("the engine has no words for this outcome")
	}
	atMost(t, "the title", o.Title, 90)
	atMost(t, "the label", o.Label, 20)
	if n := len(o.Steps); n < 2 || n > 4+len(f.moves) {
		t.Errorf("%d steps", n)
	}
	texts := []string{o.Label, o.Title, o.Text, f.fix.Says}
	for i, s := range o.Steps {
		if slices.ContainsFunc(s.Pins, func(pin string) bool { return !stage.has(pin) }) {
			t.Errorf("step %d is pinned to %q, which is not on the stage", i+1, s.Pins)
		}
		if s.T > int64(f.end) || i > 0 && (s.T < o.Steps[i-1].T || s.T == o.Steps[i-1].T && s.Text == o.Steps[i-1].Text) {
			t.Errorf("step %d is out of order, or repeated", i+1)
		}
		texts = append(texts, s.Text)
	}
	for _, c := range o.Counters {
		if c.Value == "" || c.Verdict == "broken" && o.Verdict == "good" {
			t.Errorf("the counter %q is empty, or red on a green card", c.Name)
		}
		texts = append(texts, c.Value, c.Note)
	}
	for _, text := range texts {
		if garbled.MatchString(text) {
			t.Errorf("a number or a name is missing: %q", text)
		}
	}
}

func (f *finished) checkCommandLine() {
	card, _ := headless(f.t, f.scenario())
	same := card.Verdict == f.card.Verdict && card.Title == f.card.Title && card.Text == f.card.Text && len(card.Why) == len(f.card.Steps)
	for i := 0; same && i < len(card.Why); i++ {
		same = card.Why[i].Text == f.card.Steps[i].Text && int64(card.Why[i].At) == f.card.Steps[i].T
	}
	if !same {
		f.t.Errorf("the command line says %+v", card)
	}
}

// lasting returns the faults that are in effect in a world, apart from those that its sandbox starts with.
func lasting(w *sim.World) (faults []string) {
	for _, m := range w.Snapshot(nil).Members {
		if m.Down || m.Paused || m.Slow && !strings.Contains(w.Protocol().Sandbox.Scenario, "\nslow "+m.ID.String()) {
			faults = append(faults, m.ID.String())
		}
	}
	for _, l := range w.Links() {
		if l.State == sim.LinkCut {
			faults = append(faults, l.From.String()+"→"+l.To.String())
		}
	}
	return faults
}

// checkRepair requires that the card offers a repair for the faults that last, and that it ends them all.
func (f *finished) checkRepair() {
	faults, repair := lasting(f.run.Head()), f.card.Recover
	switch {
	case len(faults) == 0 || f.run.Head().Ending() != nil:
	case repair == nil:
		f.t.Errorf("no repair is offered for %v", faults)
	default:
		applied := repair.Incident >= 0 && f.press(repair.Incident, int64(f.end)) || repair.Incident < 0 && f.act(int64(f.end), repair.Lines...)
		w := replayOf(f.t, f.recording(), nil, 0).Head()
		if w.Ending() != nil { // a restart can show that an invariant is violated
			return
		}
		if left := lasting(w); !applied || len(left) > 0 {
			f.t.Errorf("%q is refused, or leaves %v", repair.Title, left)
		}
	}
}
