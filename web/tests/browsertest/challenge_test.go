package browsertest

import (
	"cmp"
	"encoding/json"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	texts "quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// reducedMotionPhone is a phone with reduced motion, because animations only slow these tests down.
var reducedMotionPhone = sight{width: 390, height: 844, theme: "light", safari: true, calm: true}

// A solutionStep is one action of a solution, in the form that challenge-hand.ts takes.
type solutionStep struct {
	At      int64    `json:"at"`
	Verb    string   `json:"verb"`
	Words   []string `json:"words"`
	Does    string   `json:"does,omitempty"` // the command's display name, if its name is not a verb
	Message *message `json:"message,omitempty"`
}

type message struct {
	Kind string `json:"kind"`
	From string `json:"from"`
	To   string `json:"to"`
}

// The presses are derived from each challenge's solution. With -every (make test-ui) the test plays all challenges; otherwise only
// a few that together use every control.
func TestChallengesAreWonByHandOnAPhone(t *testing.T) {
	t.Parallel()
	pages := challengePages(t)
	hand := script(t, "challenge-hand.ts", "hands")
	var plays []challengePlay
	for _, path := range slices.Sorted(maps.Keys(pages)) {
		for _, q := range pages[path].Challenges() {
			play := challengePlay{path, q.Name.Source, "claim()", []string{"claim"}}
			if !q.Impossible {
				ds := solutionSteps(t, pages[path], q)
				play.script, play.controls = "win("+string(marshal(t, ds))+")", controlsUsed(ds)
			}
			plays = append(plays, play)
		}
	}
	if !*every {
		plays = coverControls(plays)
	}
	for _, path := range slices.Sorted(maps.Keys(pages)) {
		wins := map[string]string{}
		for _, play := range plays {
			if play.path == path {
				wins[play.name] = play.script
			}
		}
		if len(wins) == 0 {
			continue
		}
		t.Run(filepath.Base(path), func(t *testing.T) {
			p := open(t, path, reducedMotionPhone)
			p.run(hand + `; window.hands = hands`)
			p.until("the lesson's script has loaded", `document.querySelector('.ql-challenge [data-controls] button')`)
			for name, does := range wins {
				got := get[string](p, `(async () => { try { return await new hands.Hand(`+text(name)+`).`+does+` } catch (e) { return [e.message, e.cause?.message].join(': ') } })()`)
				if !strings.Contains(got, "won") {
					t.Errorf("%s was not won: %s", name, got)
				}
			}
		})
	}
}

// challengePages returns the lessons and interview questions by URL path.
func challengePages(t *testing.T) map[string]*texts.Lesson {
	t.Helper()
	course, err := texts.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	bank, err := interview.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	pages := map[string]*texts.Lesson{}
	for _, l := range course.Lessons() {
		pages["/lessons/"+l.ID] = l
	}
	for _, q := range bank.Questions() {
		pages["/interview/"+q.ID] = q.Parts
	}
	return pages
}

// Without -every, it plays one solution that moves nodes between regions at the very start, and one that moves sliders.
func TestASampleSolutionPlaysToItsGoal(t *testing.T) {
	t.Parallel()
	for path, page := range challengePages(t) {
		id := filepath.Base(path)
		solvable := slices.DeleteFunc(slices.Clone(page.Challenges()), func(q *texts.Challenge) bool { return q.Solve.Source == "" })
		if len(solvable) == 0 || !*every && !slices.Contains([]string{"to-2", "s3", "fencing"}, id) {
			continue
		}
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			p := open(t, path, desktop)
			p.run(lessonHelpers)
			for _, q := range solvable {
				p.playSample(q, challengeOf(t, page, q))
			}
		})
	}
}

// playSample gives up on a challenge, plays its sample solution, and checks the verdict, the sliders and the goals.
func (p *tab) playSample(q *texts.Challenge, c *challenge.Challenge) {
	p.Helper()
	name := q.Name.Source
	p.run(`window.n = [...document.querySelectorAll('form.ql-challenge')].findIndex(f => f.dataset.challenge === ` + text(name) + `)`)
	p.click(`does(challenge(n), 'It can’t be done')`)
	p.click(`does(challenge(n), 'Play that run')`)
	p.until(name+" plays", `challenge(n).nextElementSibling?.matches('.ql-tried') && (tried(n).conductor?.playing || verdict(n))`)
	p.run(`const {figure} = tried(n), {t, session} = figure.player; figure.keepSpeed(Math.max(figure.player.speed, (session.deadline - t) / 4e6))`)
	p.until(name+" has a verdict", `verdict(n)?.matches('.watched, .missed, .won')`)
	if !get[bool](p, `verdict(n).matches('.watched')`) {
		p.Errorf("%s: the sample solution ends with %q", name, get[string](p, `verdict(n).innerText`))
	}

	want := map[string]string{}
	for _, s := range c.Rules.Settings(c.Start) {
		want[s.Name] = s.Own
		for word := range strings.FieldsSeq(q.Solve.Source) {
			if value, ok := strings.CutPrefix(word, s.Name+"="); ok {
				want[s.Name] = value
			}
		}
		at := get[int](p, `+tried(n).querySelector('[data-set="`+s.Name+`"]').value`)
		if i := slices.Index(s.Values, want[s.Name]); i >= 0 && at != i {
			p.Errorf("%s: the slider of %s is at %s, want %s", name, s.Name, s.Values[at], want[s.Name])
		}
	}
	const shown = `Object.fromEntries([...tried(n).querySelectorAll('[data-set]')].map(s => [s.dataset.set, s.nextElementSibling.value]))`
	if got := get[map[string]string](p, shown); !maps.Equal(got, want) {
		p.Errorf("%s: the sliders show %v, want %v", name, got, want)
	}
	goals := get[[]string](p, `[...challenge(n).querySelectorAll('.ql-goals li')].map(li => li.textContent)`)
	if len(slices.Compact(slices.Sorted(slices.Values(goals)))) != len(c.Rules.Goals) {
		p.Errorf("%s has %d goals, which read %q", name, len(c.Rules.Goals), goals)
	}
}

// controlsUsed lists the controls that a solution uses: its verbs, with commands distinguished only by their number of arguments.
func controlsUsed(ds []solutionStep) (all []string) {
	for _, d := range ds {
		what := d.Verb
		if d.Verb == "command" {
			what += strings.Repeat(" …", max(0, len(d.Words)-2))
		}
		all = append(all, what)
	}
	return all
}

// A challengePlay is how a challenge on a page is won.
type challengePlay struct {
	path, name, script string
	controls           []string
}

// coverControls picks plays that together use every control that any of them uses. It takes the play with the most new controls
// first, and of those the shortest.
func coverControls(plays []challengePlay) (picked []challengePlay) {
	used := map[string]bool{}
	fresh := func(p challengePlay) int {
		return len(slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(p.controls))), func(c string) bool { return used[c] }))
	}
	for {
		best := slices.MaxFunc(plays, func(a, b challengePlay) int { return cmp.Or(fresh(a)-fresh(b), len(b.controls)-len(a.controls)) })
		if fresh(best) == 0 {
			return picked
		}
		picked = append(picked, best)
		for _, c := range best.controls {
			used[c] = true
		}
	}
}

func marshal(t *testing.T, ds []solutionStep) []byte {
	t.Helper()
	b, err := json.Marshal(ds)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func challengeOf(t *testing.T, l *texts.Lesson, q *texts.Challenge) *challenge.Challenge {
	t.Helper()
	f, _ := l.Figure(q.Figure.Source)
	start, err := scenario.Parse(f.Text, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	rules, err := challenge.Parse(start.Cluster.Protocol, q.Rules.Source)
	if err != nil {
		t.Fatal(err)
	}
	c, err := challenge.New(start, rules)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// solutionSteps returns the actions of a challenge's solution.
func solutionSteps(t *testing.T, l *texts.Lesson, q *texts.Challenge) []solutionStep {
	t.Helper()
	c, lines, err := challengeOf(t, l, q).Chosen(q.Solve.Source)
	if err != nil {
		t.Fatal(err)
	}
	acts, err := c.Actions(lines)
	if err != nil {
		t.Fatal(err)
	}
	w, err := c.World()
	if err != nil {
		t.Fatal(err)
	}
	var ds []solutionStep
	for line := range strings.Lines(q.Solve.Source) {
		if words := strings.Fields(line); len(words) > 0 && words[0] == "cluster" {
			for _, word := range words[1:] {
				ds = append(ds, solutionStep{Verb: "cluster", Words: []string{word}})
			}
		}
	}
	for _, a := range acts {
		w.RunTo(a.At)
		named := w.Protocol().System.Display
		words := strings.Fields(named(sim.Line(a.Action)))
		d := solutionStep{At: int64(a.At.At), Verb: words[0], Words: words[1:]}
		if c, ok := a.Action.(sim.Command); ok {
			if doer, ok := c.Event.(engine.Doer); ok {
				d.Does = doer.Does()
			}
		}
		for _, m := range w.InFlight() {
			if len(words) > 1 && named(m.ID.String()) == words[1] {
				d.Message = &message{engine.KindOf(m.Body), named(m.From.String()), named(m.To.String())}
			}
		}
		ds = append(ds, d)
		if err := w.Apply(a.Action); err != nil {
			t.Fatal(err)
		}
	}
	return ds
}
