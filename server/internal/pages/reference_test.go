package pages

import "testing"

func TestSentenceKeepsTheCaseOfIdentifiers(t *testing.T) {
	for phrase, want := range map[string]string{
		"":                   "",
		"keeps the log":      "Keeps the log.",
		"has a period.":      "Has a period.",
		"n1 votes twice":     "n1 votes twice.",
		"acks=all is unsafe": "acks=all is unsafe.",
		"gRPC retries":       "gRPC retries.",
		"“quoted” start":     "“quoted” start.",
	} {
		if got := sentence(phrase); got != want {
			t.Errorf("%q: got %q, want %q", phrase, got, want)
		}
	}
}
