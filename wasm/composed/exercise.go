package composed

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/engine/say"
	"quorumlab/wasm/bridge"
)

// answerExercise answers `exercise NAME [runs | run I] [secret-bytes=N] [spec-bytes=N]`. The body has the secret, the spec and the design's
// text, in that order. Only the lengths separate them, so no design can pass for a spec. web/src/exercise/grader.ts has the types of the
// responses.
func answerExercise(args []string, text string) ([]byte, error) {
	args, specBytes := cutLength(args, "spec-bytes=")
	args, secretBytes := cutLength(args, "secret-bytes=")
	if secretBytes > len(text) || specBytes > len(text)-secretBytes {
		return nil, say.Errorf("exercise: the body is shorter than the secret and the spec")
	}
	secret, spec, text := text[:secretBytes], text[secretBytes:secretBytes+specBytes], text[secretBytes+specBytes:]
	if len(args) == 0 {
		return nil, say.Errorf("exercise: expected a name")
	}
	e, err := exercise.Open(args[0], spec)
	if err != nil {
		return nil, err
	}
	if len(args) == 1 {
		return pairs("title", e.Title, "brief", listOf(e.Brief, asString), "hints", listOf(e.Hints, asString), "discussion", listOf(e.Discussion, asString),
			"targets", listOf(e.Targets, func(t *exercise.Target) any { return pairs("title", t.Title, "bound", t.Bound) }),
			"start", e.Start(), "reference", e.Reference()).Members(), nil
	}
	s, err := e.Submit(text, exercise.Seed(secret))
	if err != nil {
		return nil, err
	}
	if len(args) == 2 && args[1] == "runs" {
		return pairs("runs", listOf(s.Runs(), asString), "notes", listOf(s.Notes, asString)).Members(), nil
	}
	i, err := strconv.Atoi(args[len(args)-1])
	if len(args) != 3 || args[1] != "run" || err != nil || i < 0 || i >= len(s.Runs()) {
		return nil, say.Errorf("exercise: expected runs, or run and a number from 0 to %d", len(s.Runs())-1)
	}
	return resultOf(e, s.Run(i)).Members(), nil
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

func resultOf(e *exercise.Exercise, r *exercise.Result) bridge.Object {
	return pairs("passed", r.Passed(), "stopped", r.Stopped, "causes", listOf(r.Causes, asString), "text", r.Text, "figures", listOf(r.Figures, func(f exercise.Figure) any {
		return pairs("target", int64(slices.Index(e.Targets, f.Target)), "got", f.Got, "met", f.Met, "margin", f.Margin)
	}))
}
