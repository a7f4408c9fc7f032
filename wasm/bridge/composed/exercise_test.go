package composed_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/wasm/bridge/composed"
)

func TestAnExerciseIsGradedRunByRun(t *testing.T) {
	type response struct {
		Reference string
		Targets   []struct{ Title string }
		Runs      []string
		Causes    []string
		Passed    bool
		Figures   []struct {
			Target int
			Met    bool
		}
		Error struct {
			Line int
			Text string
		}
	}
	b := composed.Bridge()
	ask := func(request string) (r response) {
		if err := json.Unmarshal(b.Handle([]byte(request)), &r); err != nil {
			t.Fatal(err)
		}
		return r
	}
	e := ask("exercise rate-limiter")
	generous := strings.Replace(e.Reference, "above 10", "above 20", 1)
	if runs := ask("exercise rate-limiter runs\n" + generous).Runs; len(runs) != 7 {
		t.Fatalf("expected seven runs, not %q", runs)
	}
	r := ask("exercise rate-limiter run 0\n" + generous)
	if f := r.Figures[0]; r.Passed || f.Met || len(r.Causes) == 0 || !strings.HasPrefix(e.Targets[f.Target].Title, "At most") {
		t.Errorf("expected the upper bound to be missed: %+v", r)
	}
	if r := ask("exercise rate-limiter runs\nsystem\npart a nothing"); r.Error.Line != 2 {
		t.Errorf("expected an error on line 2: %+v", r)
	}
	for _, args := range []string{"", "chat", "rate-limiter run", "rate-limiter run 7", "rate-limiter run -1", "rate-limiter walk 0"} {
		if r := ask("exercise " + args + "\n" + generous); r.Error.Text == "" || strings.Contains(r.Error.Text, "internal") {
			t.Errorf("exercise %s: expected a refusal, not %+v", args, r)
		}
	}
}

func TestOnlyTheRequestSetsTheSecretAndTheSpec(t *testing.T) {
	const secret, spec = "zwölf\n", "base rate-limiter\nbudget 179\n"
	design, b := exercise.Find("rate-limiter").Reference(), composed.Bridge()
	ask := func(request string) (r struct {
		Passed bool
		Text   string
		Error  struct{ Text string }
	}) {
		if err := json.Unmarshal(b.Handle([]byte(request)), &r); err != nil {
			t.Fatal(err)
		}
		return r
	}
	line := fmt.Sprintf("exercise mine run 0 secret-bytes=%d spec-bytes=%d\n", len(secret), len(spec))
	r := ask(line + secret + spec + design)
	if r.Passed || !strings.Contains(r.Text, "expect cost <= 179") || !strings.Contains(r.Text, fmt.Sprintf("seed=%d ", exercise.Seed(secret))) {
		t.Errorf("got %+v", r)
	}
	for _, request := range []string{
		line + secret + spec + "p99 off\n" + design,
		"exercise rate-limiter run 0\n" + spec + design,
		line + secret,
		"exercise rate-limiter run 0 spec-bytes=-1\n" + design,
	} {
		if r := ask(request); r.Error.Text == "" || strings.Contains(r.Error.Text, "internal") {
			t.Errorf("%.80q: expected a refusal, not %+v", request, r)
		}
	}
}
