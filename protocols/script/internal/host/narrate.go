package host

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/script/internal/value"
)

// changeMax is how many bytes of a value a description shows, and changesMax how many changes.
const changeMax, changesMax = 40, 4

// narrate describes the step and what it changed. If the program printed its own narration or nothing changed, it is only an aside.
func (s *step) narrate(before, after state) {
	what, effects := "", changes(before, after)
	switch e := s.in.Event.(type) {
	case engine.Start:
		if !e.Restart {
			return
		}
		what, effects = "restarts with nothing on disk", nil
		if durable := s.self.class.Durable; len(durable) > 0 {
			what = "restarts with only " + strings.Join(durable, ", ") + " from disk"
		}
	case record.Message:
		what = "receives " + e.Call() + " from " + s.in.From.String()
	case record.Timer:
		what = "runs its " + e.Kind() + " timer"
	case record.Command:
		what = "starts " + e.Call()
	}
	if len(effects) > 0 {
		what += ": " + strings.Join(effects, "; ")
	}
	if s.result != "" {
		what += ". It " + s.result
	}
	_, isMessage := s.in.Event.(record.Message)
	_, isTimer := s.in.Event.(record.Timer)
	s.out.NoteOne(!s.printed && (len(effects) > 0 || s.result != "" || !isMessage && !isTimer), "% %.", s.self.node.id, what)
}

// changes describes the fields that differ: "total 3 → 4".
func changes(before, after state) (all []string) {
	for _, f := range after.fields {
		if was, is := before.get(f.name), after.get(f.name); was != is {
			if len(all) == changesMax {
				return append(all, "…")
			}
			all = append(all, change(f.name, was.Expand(), is.Expand()))
		}
	}
	for _, f := range before.fields {
		if _, ok := after.index(f.name); !ok && len(all) < changesMax {
			all = append(all, f.name+" is deleted")
		}
	}
	return all
}

// change describes a new value. Of a container or a record that only grew or changed in one place, it shows that place.
func change(name string, was, is value.Value) string {
	if was == "" {
		return name + " = " + is.Repr(changeMax)
	}
	old, now := was.Items(), is.Items()
	same := 0
	for same < min(len(old), len(now)) && old[same] == now[same] {
		same++
	}
	wasHead, _ := was.Head()
	head, _ := is.Head()
	onePlace := len(now) == len(old) && same < len(now) && slices.Equal(old[same+1:], now[same+1:])
	switch tag := is.Like(); {
	case tag != was.Like() || head != wasHead:
	case tag == value.Object && head.Shape() == value.Record && onePlace:
		return change(name+"."+is.Fields()[same], old[same], now[same])
	case tag == value.Dict && onePlace && same%2 == 1:
		return change(name+"["+now[same-1].Repr(changeMax)+"]", old[same], now[same])
	case tag == value.Dict && len(now) == len(old)+2 && same%2 == 0 && slices.Equal(old[same:], now[same+2:]):
		return change(name+"["+now[same].Repr(changeMax)+"]", "", now[same+1])
	case (tag == value.List || tag == value.Set) && len(now) == len(old)+1 && slices.Equal(old[same:], now[same+1:]):
		return name + " gains " + now[same].Repr(changeMax)
	}
	return name + " " + was.Repr(changeMax) + " → " + is.Repr(changeMax)
}
