package composed

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/engine/say"
	"quorumlab/wasm/internal/schema"
)

func (*designer) Exercise(r *schema.Request) (*schema.ExerciseResponse, error) {
	args, specBytes := cutLength(r.Args, "spec-bytes=")
	args, secretBytes := cutLength(args, "secret-bytes=")
	if secretBytes > len(r.Body) || specBytes > len(r.Body)-secretBytes {
		return nil, say.Errorf("exercise: the body is shorter than the secret and the spec")
	}
	secret, spec, text := r.Body[:secretBytes], r.Body[secretBytes:secretBytes+specBytes], r.Body[secretBytes+specBytes:]
	if len(args) == 0 {
		return nil, say.Errorf("exercise: expected a name")
	}
	e, err := exercise.Open(args[0], spec)
	if err != nil {
		return nil, err
	}
	if len(args) == 1 {
		return &schema.ExerciseResponse{Exercise: exerciseOf(e)}, nil
	}
	s, err := e.Submit(text, exercise.Seed(secret))
	if err != nil {
		return nil, err
	}
	if len(args) == 2 && args[1] == "runs" {
		return &schema.ExerciseResponse{Runs: &schema.ExerciseRuns{Runs: s.Runs(), Notes: s.Notes}}, nil
	}
	i, err := strconv.Atoi(args[len(args)-1])
	if len(args) != 3 || args[1] != "run" || err != nil || i < 0 || i >= len(s.Runs()) {
		return nil, say.Errorf("exercise: expected runs, or run and a number from 0 to %d", len(s.Runs())-1)
	}
	return &schema.ExerciseResponse{Result: resultOf(e, s.Run(i))}, nil
}

// cutLength removes the last argument if it is a key and a length, and returns that length or 0.
func cutLength(args []string, key string) ([]string, int) {
	if last := len(args) - 1; last > 0 && strings.HasPrefix(args[last], key) {
		if n, err := strconv.Atoi(args[last][len(key):]); err == nil && n >= 0 {
			return args[:last], n
		}
	}
	return args, 0
}

func exerciseOf(e *exercise.Exercise) *schema.Exercise {
	targets := schema.Map(e.Targets, func(t *exercise.Target) schema.ExerciseTarget {
		return schema.ExerciseTarget{Title: t.Title, Bound: t.Bound}
	})
	return &schema.Exercise{Title: e.Title, Brief: e.Brief, Hints: e.Hints, Discussion: e.Discussion, Targets: targets,
		Start: e.Start(), Reference: e.Reference()}
}

func resultOf(e *exercise.Exercise, r *exercise.Result) *schema.ExerciseResult {
	figures := schema.Map(r.Figures, func(f exercise.Figure) schema.ExerciseFigure {
		return schema.ExerciseFigure{Target: slices.Index(e.Targets, f.Target), Got: f.Got, Met: f.Met, Margin: f.Margin}
	})
	return &schema.ExerciseResult{Passed: r.Passed(), Stopped: r.Stopped, Causes: r.Causes, Text: r.Text, Figures: figures}
}
