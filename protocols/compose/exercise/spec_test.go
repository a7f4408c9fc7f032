package exercise_test

import (
	"hash/fnv"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
)

// submitted prepares a design for the exercise that a spec describes.
func submitted(t *testing.T, spec, design string) *exercise.Submission {
	t.Helper()
	e, err := exercise.Open("mine", spec)
	if err != nil {
		t.Fatal(err)
	}
	s, err := e.Submit(design, exercise.DefaultSeed)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestASpecMovesTheLineBetweenPassingAndFailing(t *testing.T) {
	reference := exercise.Find("rate-limiter").Reference() // two servers and two instances cost 180, and a request works for 2 ms
	large := strings.Replace(reference, "instances=2", "instances=3", 1)
	generous := strings.Replace(reference, "above 10", "above 15", 1)
	for _, c := range []struct{ settings, design, missed string }{
		{"", reference, ""},
		{"budget 180", reference, ""},
		{"budget 179", reference, "budget"},
		{"", large, "budget"},
		{"budget 210", large, ""},
		{"p99 2ms", reference, "p99"},
		{"min-rate 11", reference, "min-rate"},
		{"max-burst off", generous, "max-rate"},
		{"max-burst off\nmax-rate 16", generous, ""},
		{"max-burst off\nmax-rate off", generous, ""},
	} {
		var missed []string
		r := submitted(t, "base rate-limiter\n"+c.settings, c.design).Run(0)
		for _, f := range r.Figures {
			if !f.Met {
				missed = append(missed, f.Target.Name)
			}
		}
		if strings.Join(missed, " ") != c.missed || r.Passed() != (c.missed == "") {
			t.Errorf("%q: missed %q, want %q", c.settings, missed, c.missed)
		}
	}
}

func TestATargetsTitleFollowsItsBound(t *testing.T) {
	e, err := exercise.ParseSpec("base ticket-sale\nsold 80")
	if err != nil {
		t.Fatal(err)
	}
	if sold := e.Targets[6]; sold.Title != "At least 80 tickets are sold" || sold.Bound != ">= 80" {
		t.Errorf("got %+v", sold)
	}
}

func TestARunWithoutTargetsIsLeftOut(t *testing.T) {
	design := exercise.Find("ticket-sale").Reference()
	const spec = "base ticket-sale\noversold off\nlost off\nstill-waiting off\n"
	all, fewer, one := submitted(t, "base ticket-sale", design).Runs(), submitted(t, spec, design).Runs(), submitted(t, spec+"sold off", design).Runs()
	if len(all) <= 4 || len(fewer) != 4 || len(one) != 1 || one[0] != "No faults" {
		t.Errorf("got %q, then %q, then %q", all, fewer, one)
	}
}

func TestTheLoadScalesOnlyTheSteadyVisits(t *testing.T) {
	rates := regexp.MustCompile(`every=\S+`)
	for base, want := range map[string]string{
		"checkout":     "every=exp(25ms)",
		"ticket-sale":  "every=exp(500us) every=exp(10ms)", // the rush stays
		"rate-limiter": "every=exp(25ms) every=exp(25ms)",  // and so does the abuser
	} {
		s := submitted(t, "base "+base+"\nload 200%", exercise.Find(base).Reference())
		for _, text := range []string{s.Exercise.Start(), s.Run(0).Text} {
			if got := strings.Join(rates.FindAllString(text, -1), " "); got != want {
				t.Errorf("%s: got %s, want %s", base, got, want)
			}
		}
	}
}

func TestASpecsErrorsNameTheLineAndTheCause(t *testing.T) {
	for spec, want := range map[string]string{
		"budget 5":                         "line 1: budget: expected base first",
		"base chekout":                     `did you mean "checkout"?`,
		"base checkout\nrecovry 5%":        `did you mean "recovery"?`,
		"base checkout\np99 250":           "line 2: p99: expected a value such as 250ms",
		"base checkout\np99 1s since=1s":   "expected a value such as 250ms",
		"base checkout\np99":               "expected a value such as 250ms",
		"base checkout\nrecovery 101%":     "expected a value such as 95%",
		"base checkout\nbudget -1":         "expected a value such as 700",
		"base checkout\nbudget off":        "expected a value such as 700",
		"base checkout\nlost 1":            "either 0 or off",
		"base ticket-sale\noversold 101":   "either 100 or off",
		"base checkout\nload 50%":          "expected 100% to 300%",
		"base checkout\nload 2":            "expected 100% to 300%",
		"base checkout\np99 off\np99 1s":   "line 3: p99: it is set twice",
		"base checkout\nbase rate-limiter": "line 2: base: it is set twice",
	} {
		if _, err := exercise.Open("mine", spec); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", spec, err, want)
		}
	}
}

func TestASecretsSeedIsItsFNVHash(t *testing.T) {
	design := exercise.Find("rate-limiter").Reference()
	for _, secret := range []string{"autumn", "zwölf Wörter"} {
		h := fnv.New32a()
		h.Write([]byte(secret))
		s, err := exercise.Find("rate-limiter").Submit(design, exercise.Seed(secret))
		if err != nil || !strings.Contains(s.Run(0).Text, " seed="+strconv.Itoa(int(h.Sum32()))+" ") {
			t.Errorf("%s: the run does not have the seed %d: %v", secret, h.Sum32(), err)
		}
	}
}
