package rerun

import (
	"slices"

	"quorumlab/wasm/internal/phrase"
	"quorumlab/wasm/internal/story"
)

// Says returns what the reruns of a finished search showed, as sentences for the end card. It is empty if there were none.
func (s *Search) Says() string {
	switch {
	case s.Found != nil:
		return s.Found.says
	case s.tried && s.before.Harmed():
		return "Reruns with other settings found no fix."
	}
	return ""
}

// describe says that a fix worked in the current trial, and what it left wrong or unguaranteed.
func (s *Search) describe(fix *Fix) string {
	text := "In a rerun with `" + fix.Label + "`, this does not happen"
	if fix.origin == fromBug {
		text = "In a rerun " + fix.Label + ", this does not happen"
	}
	switch {
	case len(s.left) > 0:
		text += ", but " + phrase.List(s.left, "and")
	case s.remains != "":
		text += ". That run is still degraded: " + s.remains
	}
	if lapses := s.before.Lapses; len(lapses) > 0 && fix.origin != fromBug {
		if i, p := slices.Index(s.after.Waived, lapses[0].Name), s.original.Script.Cluster.Protocol; i >= 0 {
			text += ". The invariant “" + story.InvariantTitle(p, lapses[0].Name) + "” is still not guaranteed with " + story.Waiver(p, s.after.Waivers[i])
		}
	}
	return text + "."
}

func harmsOf(f *story.Findings) (clauses []string) {
	for i := range f.Harms {
		if h := &f.Harms[i]; len(h.Found) > 0 {
			clauses = append(clauses, story.HarmTitle(h))
		}
	}
	return clauses
}
