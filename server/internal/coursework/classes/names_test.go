package classes

import "testing"

func TestAShortNameIsTheGivenNameAndTheFamilyNamesInitial(t *testing.T) {
	for name, want := range map[string]string{
		"Ben Okafor":         "Ben O.",
		"Ben":                "Ben",
		"Ben Okafor 12":      "Ben O.",
		"Ben Okafor, 20417":  "Ben O.",
		"Dubois, Jr.":        "Dubois",
		"Marc Dubois, Jr.":   "Marc D.",
		"Marc Dubois III":    "Marc D.",
		"Dubois Jr., Marc":   "Marc D.",
		"Dubois, Marc, Jr.":  "Marc D.",
		"Lima, Ana":          "Ana L.",
		"Lima,Ana Sofia":     "Ana L.",
		"van der Berg, Anna": "Anna B.",
		"Naosuke Ii":         "Naosuke I.",
		"Jr Smith":           "Jr S.",
		"20417":              "20417",
		",":                  "Student",
	} {
		if got := shortName(name); got != want {
			t.Errorf("%q is shortened to %q, want %q", name, got, want)
		}
	}
}
