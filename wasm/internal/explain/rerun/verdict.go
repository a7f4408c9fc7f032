package rerun

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/story"
)

// Says returns what the reruns of a finished search showed, as sentences for the end card. It is empty if there were none, or
// if the fix switches a bug off and leaves nothing wrong.
func (s *Search) Says() string {
	switch {
	case s.Found != nil:
		return s.Found.says
	case s.tried && s.before.Harmed():
		return "Reruns with other settings found no fix."
	}
	return ""
}

// describe says what supports the current trial's fix, and what it leaves wrong or unguaranteed.
func (s *Search) describe() string {
	sentences := s.support()
	after := s.trial.first
	if left := harmsOf(after); len(left) > 0 {
		sentences = append(sentences, "Even then, "+phrase.List(left, "and")+".")
	} else if trouble := after.Trouble(); trouble != "" {
		sentences = append(sentences, "That run is still degraded: "+trouble+".")
	} else if i := slices.IndexFunc(s.trial.samples, func(x sample) bool { return x.harm != "" || x.unclear }); i >= 0 {
		sentences = append(sentences, "Some reruns have "+cmp.Or(s.trial.samples[i].harm, "another problem")+" instead.")
	}
	if lapses := s.before.Lapses; len(lapses) > 0 && s.Found.origin != fromBug {
		if i := slices.Index(after.Waived, lapses[0].Name); i >= 0 {
			if allowed := story.Waiver(s.original.Script, after.Waivers[i]); allowed != "" {
				sentences = append(sentences, "Other faults can still cause the original harm with "+allowed+".")
			}
		}
	}
	return strings.Join(sentences, " ")
}

// support says whether the current trial's fix has proof or evidence.
func (s *Search) support() []string {
	t := &s.trial
	switch {
	case s.Found.origin == fromBug:
		return nil
	case t.bearing == restores:
		return []string{"The fix restores the guarantee."}
	case t.compared == 0:
		return []string{say.Sprintf("The fix held in all %d reruns.", len(t.samples))}
	}
	return []string{say.Sprintf("The fix held in all %d reruns; the old settings failed in %d of %d.",
		len(t.samples), troubled(s.controls[:t.compared]), t.compared)}
}

func harmsOf(f *story.Findings) (clauses []string) {
	for i := range f.Harms {
		if h := &f.Harms[i]; len(h.Found) > 0 {
			clauses = append(clauses, story.HarmTitle(h))
		}
	}
	return clauses
}
