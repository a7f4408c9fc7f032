package answerkey

import (
	"encoding/json"
	"flag"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// TestMain seeds the property test. To try other cases, pass -rapid.seed=N, or 0 for a random seed.
func TestMain(m *testing.M) {
	if err := flag.Set("rapid.seed", "1"); err != nil {
		panic(err)
	}
	m.Run()
}

// Package json is the independent answer. The texts are a submission with a few pieces inserted or removed.
func TestASubmissionIsReadAsPackageJSONReadsIt(t *testing.T) {
	pieces := strings.Fields(`{ "version" : 1 , "language" : "de" , "answers" : [ { "id" : "a" , "x" : [ { } ] } , null , [ ] ] }`)
	rapid.Check(t, func(t *rapid.T) {
		var text string
		for _, piece := range pieces {
			switch rapid.IntRange(0, 60).Draw(t, "edit") {
			case 20:
				text += piece + " " + rapid.SampledFrom(append([]string{`,"language":"\ud800"`, "\xff", "true"}, pieces...)).Draw(t, "piece")
			case 21:
			default:
				text += piece + " "
			}
		}
		var want object
		valid := json.Unmarshal([]byte(text), &want) == nil
		got := decodeObject(text)
		if (got != nil) != valid || valid && (member[float64](got, "version") != member[float64](want, "version") ||
			member[string](got, "language") != member[string](want, "language") ||
			len(member[[]any](got, "answers")) != len(member[[]any](want, "answers"))) {
			t.Fatalf("%s: got %v, want %v", text, got, want)
		}
		for i, entry := range member[[]any](got, "answers") {
			answer, _ := entry.(object)
			wanted, _ := member[[]any](want, "answers")[i].(map[string]any)
			if member[string](answer, "id") != member[string](wanted, "id") {
				t.Fatalf("%s: answer %d: got %v, want %v", text, i, answer, wanted)
			}
		}
	})
}
