package reference

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// reword rewords every field for display. JSON output uses [Declared], which keeps the declared values.
func (r *Protocol) reword() {
	lists := [][]Field{r.Params, r.Mistakes, r.World}
	forms := slices.Concat(r.Goals, r.Measures, r.Shared)
	for _, role := range r.Roles {
		forms = append(forms, role.Commands...)
	}
	for _, f := range forms {
		lists = append(lists, f.Fields)
	}
	for _, fs := range lists {
		for i := range fs {
			fs[i].rewordValues()
			fs[i].rewordAliases()
		}
	}
}

// rewordValues gives the type its usual name and the bounds a readable unit.
func (f *Field) rewordValues() {
	switch {
	case f.Type == "share":
		f.Type = "percentage"
		if f.Max == "100%" && (f.Min == "" || f.Min == "0%") {
			f.Min, f.Max = "", ""
		}
	case f.Type == "time" || f.Type == "duration":
		for _, value := range []*string{&f.Min, &f.Max, &f.Default} {
			if d, err := engine.ParseDuration(*value); err == nil && strings.HasSuffix(*value, "000ms") {
				*value = d.String()
			}
		}
	case f.Type == "string":
		f.boundsIn("byte")
	case strings.HasPrefix(f.Type, "list of "):
		f.Type = strings.Replace(f.Type, "share", "percentage", 1)
		f.boundsIn("value")
	}
}

// boundsIn appends the unit of a length to the last bound.
func (f *Field) boundsIn(unit string) {
	last := &f.Max
	if f.Max == "" {
		last = &f.Min
	}
	switch *last {
	case "":
	case "1":
		*last += " " + unit
	default:
		*last += " " + unit + "s"
	}
}

// rewordAliases lists a bug's aliases in its description. An alias that repeats the field's name only declares the unit of a bare
// number, so it becomes a sentence of the help.
func (f *Field) rewordAliases() {
	if f.Mistake != "" && len(f.Aliases) > 0 {
		f.Mistake += " (alias " + strings.Join(f.Aliases, " or ") + ")"
	}
	i := slices.Index(f.Aliases, f.Name)
	if i < 0 {
		return
	}
	if unit := f.Units[i]; unit != "" {
		f.Help = strings.TrimPrefix(f.Help+". A bare number means "+unit, ". ")
	}
	f.Aliases, f.Units = slices.Delete(f.Aliases, i, i+1), slices.Delete(f.Units, i, i+1)
}
