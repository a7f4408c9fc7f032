package answer_test

import (
	"errors"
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
	"quorumlab/wasm/internal/clicktest"
)

var (
	seeds     = flag.Int("seeds", 3, "random visits to each sandbox")
	firstSeed = flag.Int("seed", 1, "the first of them")
	cardsTo   = flag.String("cards", "", "`directory` for each visit's scenario, with its card as a comment")
)

// A mix is a kind of random visit.
type mix struct {
	name      string
	faultsMax int
	basic     bool // every one of its cards must be right
}

var (
	basicMix = mix{"basic", 3, true}
	shortMix = mix{"short", 3, false}
	longMix  = mix{"long", 12, false}
)

// A finished visit has played on to its end card.
type finished struct {
	*page
	name   string
	moves  []clicktest.Move
	card   *outcome
	fix    fixSearch
	end    engine.Time
	run    *sim.Recording // the same run, headless
	oracle *oracle
	flaws  []flaw
}

// visit plays a sandbox at random, and judges its card.
func (m mix) visit(t *testing.T, protocol *engine.Protocol, seed int) *finished {
	f := m.play(t, protocol, seed)
	if f.card.Kind != "limit" {
		f.flaws = f.oracle.flawsOf(f.card, f.fixSettings())
	}
	return f
}

func (m mix) play(t *testing.T, protocol *engine.Protocol, seed int) *finished {
	play := clicktest.Play
	if m.basic {
		play = clicktest.PlayBasic
	}
	v, err := play(protocol, seed, m.faultsMax)
	if err != nil {
		t.Fatal(err)
	}
	f := finish(t, v)
	f.name, f.oracle.exact = fmt.Sprintf("%s-%s-%d", protocol.Name, m.name, seed), m.basic
	return f
}

// finish opens a visit in a page, and waits for its card and its fix.
func finish(t *testing.T, v *clicktest.Visit) *finished {
	p := open(t, v.Protocol, "")
	p.play(v.Text)
	s := p.story()
	if s.Outcome == nil {
		t.Fatalf("the run has no card:\n%s", v.Text)
	}
	f := &finished{page: p, moves: v.Moves, card: s.Outcome, end: engine.Time(s.End)}
	if f.card.Fixable {
		f.fix = p.fix()
	}
	script, r := runText(t, v.Text)
	f.run = replayOf(t, r.Recording(), f.end)
	f.oracle = newOracle(t, v, script, f.run, f.end)
	return f
}

func (f *finished) fixSettings() string {
	if f.fix.Fix == nil {
		return ""
	}
	return f.fix.Fix.Settings
}

// Odd seeds play a few basic faults, and the oracle must find nothing wrong. Even seeds play any actions, for which
// TestRatesOfWrongCards bounds what it finds. With -v, this prints every end card.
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
	var f *finished
	if seed%2 == 1 {
		f = basicMix.visit(t, protocol, seed)
	} else {
		f = shortMix.play(t, protocol, seed)
	}
	t.Log("\n" + f.String())
	f.save()
	if f.card.Kind == "limit" {
		t.Fatal("the run has no verdict")
	}
	for _, found := range f.flaws {
		if found.wrong() {
			t.Error(found)
		}
	}
	f.checkWords()
	f.checkCommandLine()
	f.checkFixKeepsTheClicks()
	f.checkRepair() // last, since it changes the run
}

// save writes the visit to the directory of the flag -cards, if there is one.
func (f *finished) save() {
	if *cardsTo == "" {
		return
	}
	if err := errors.Join(os.MkdirAll(*cardsTo, 0o750), os.WriteFile(filepath.Join(*cardsTo, f.name+".txt"), []byte(f.String()), 0o600)); err != nil {
		f.t.Fatal(err)
	}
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

// String returns the scenario, followed by its card and its flaws as a comment.
func (f *finished) String() string {
	card := (&frame{Counters: f.card.Counters}).scoreboard() + "\n" + f.card.String()
	if f.fix.Fix != nil {
		card += "\nFix: " + f.fix.Fix.Settings
	}
	card = strings.TrimSpace(card + "\n" + f.fix.Says)
	for _, found := range f.flaws {
		card += "\nOracle: " + found.String()
	}
	return f.scenario() + "\n# " + strings.ReplaceAll(card, "\n", "\n# ") + "\n"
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

func (f *finished) checkFixKeepsTheClicks() {
	if settings := f.fixSettings(); settings != "" {
		if dropped := ask[progress](f.page, "vary 1\n%s", settings).Dropped; len(dropped) > 0 {
			f.t.Errorf("the fix %s drops %+v", settings, dropped)
		}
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
		w := replayOf(f.t, f.recording(), 0).Head()
		if w.Ending() != nil { // a restart can show that an invariant is violated
			return
		}
		if left := lasting(w); !applied || len(left) > 0 {
			f.t.Errorf("%q is refused, or leaves %v", repair.Title, left)
		}
	}
}
