package lesson

import "strings"

// Attributes are what the element is told of a figure of the lesson id.
func (f *Figure) Attributes(id string) map[string]string {
	name := "lesson/" + id + "/" + f.Name.Source
	a := map[string]string{"scenario": name, "controls": "lesson", "more": "/play/" + name}
	set := func(key, value string) {
		if value != "" {
			a[key] = value
		}
	}
	set("at", f.From.Source)
	set("stop", f.Stop.Source)
	set("speed", f.Speed.Source)
	set("window", f.Window.Source)
	set("branch", f.Branch.Source)
	set("compare", words(f.Compare))
	if f.Against.Source != "" {
		a["against"] = "lesson/" + id + "/" + f.Against.Source
	}
	set("view", words(f.View))
	set("spans", words(f.Spans))
	set("clocks", f.Clocks.Source)
	a["tools"] = words(f.Tools) // empty: none
	if f.Counters != nil {
		a["data-counters"] = Lines(f.Counters).String()
	}
	set("data-hide", Lines(f.Hide).String())
	if f.Framed() {
		a["data-layout"] = "framed"
	}
	if c := f.Curtain; c != nil {
		a["curtain"], a["among"] = c.Client.Source, words(c.Among)
	}
	return a
}

// ReadOff are those of a view that every run has, since they are read off it: its traces, its logs, its answers.
func ReadOff(view []Text) (read []string) {
	for _, v := range view {
		if strings.HasPrefix(v.Source, "trace") || v.Source == "joined-logs" || v.Source == "answers" {
			read = append(read, v.Source)
		}
	}
	return read
}

// words are texts as an attribute holds several.
func words(ts []Text) string {
	ws := make([]string, len(ts))
	for i, t := range ts {
		ws[i] = t.Source
	}
	return strings.Join(ws, " ")
}
