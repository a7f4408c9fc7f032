package engine

import (
	"reflect"
	"slices"
	"strings"

	"quorumlab/protocols/internal/typed"
)

// Aliases returns the real system's keys for the field, without their units or values.
func (f *Field) Aliases() []string {
	keys := strings.Fields(f.Alias)
	for i := range keys {
		keys[i], _, _ = strings.Cut(keys[i], ":")
	}
	return keys
}

// fractionUnit is the unit of a percentage that the real system writes as a plain number: 0.85 for 85%.
const fractionUnit = "fraction"

// aliasRule returns what follows the colon in the alias that matches key: a unit, or THEIRS=OURS pairs.
func (f *Field) aliasRule(key string) string {
	i := Match(flagName(key), f.Aliases())
	if i < 0 {
		return ""
	}
	_, rule, _ := strings.Cut(strings.Fields(f.Alias)[i], ":")
	return rule
}

// UnitOf returns the unit of a bare number that is given under key, or "" if the key has none.
func (f *Field) UnitOf(key string) string {
	if rule := f.aliasRule(key); !strings.Contains(rule, "=") {
		return rule
	}
	return ""
}

// ValuesOf returns THEIRS=OURS pairs if the real system's key takes other values than the field does, and otherwise nil.
func (f *Field) ValuesOf(key string) []string {
	if rule := f.aliasRule(key); strings.Contains(rule, "=") {
		return strings.Split(rule, ",")
	}
	return nil
}

// flagName removes the dashes of a command-line flag such as --election-timeout.
func flagName(key string) string { return strings.TrimPrefix(key, "--") }

// FieldIndex returns the index of the field that key names, or -1. An exact name wins over an alias or another spelling.
func FieldIndex(fs []Field, key string) int {
	for i := range fs {
		if fs[i].Name == key {
			return i
		}
	}
	for i := range fs {
		if Match(flagName(key), append(fs[i].Aliases(), fs[i].Name)) >= 0 {
			return i
		}
	}
	return -1
}

// Resolve returns a value that was given under key in the field's own spelling: 45s for session.timeout.ms=45000, all for acks=-1.
// A value that needs no translation, or is wrong, is returned as it is.
func (f *Field) Resolve(key, value string) string {
	s, words := typed.ASCII(value), f.OneOf
	if f.Type == "bool" {
		words = []string{"true", "false"}
	}
	if ours, ok := translate(f.ValuesOf(key), s); ok {
		return ours
	}
	if slices.Contains(words, s) {
		return value
	}
	if f.cumulative && strings.Trim(s, ", ") != "" {
		return f.union(s)
	}
	if ours, ok := translate(strings.Fields(f.ValueAlias), s); ok {
		return ours
	}
	if i := Match(s, words); i >= 0 {
		return words[i]
	}
	if unit := f.UnitOf(key); unit != "" && s != "" && strings.Trim(s, "-.0123456789") == "" {
		return withUnit(s, unit)
	}
	return value
}

// translate looks a value up in THEIRS=OURS pairs.
func translate(pairs []string, value string) (ours string, found bool) {
	for _, pair := range pairs {
		if theirs, ours, _ := strings.Cut(pair, "="); Fold(theirs) == Fold(value) {
			return ours, true
		}
	}
	return "", false
}

func withUnit(number, unit string) string {
	if unit == fractionUnit {
		if p, err := ParsePerMillion(number + "%"); err == nil && p <= 100_000 { // a percentage ends at 1000%
			return (100 * p).String()
		}
		return number
	}
	if d, err := ParseDuration(number + unit); err == nil {
		return d.String()
	}
	return number + unit
}

// union returns the value of a cumulative field that covers exactly the items of a comma-separated list. If there is none, it returns
// the first item that is in the way, so that the error names it.
func (f *Field) union(list string) string {
	var others []string
	greatest := -1
	for item := range strings.SplitSeq(list, ",") {
		item = strings.Trim(item, " ")
		if i := Match(item, f.OneOf); i >= 0 {
			greatest = max(greatest, i)
		} else if item != "" {
			others = append(others, item)
		}
	}
	for _, item := range others {
		if within, _ := f.unmodeledValue(item); within == "" || slices.Index(f.OneOf, within) > greatest {
			return item
		}
	}
	return f.OneOf[greatest]
}

// unmodeledValue reports whether the tag unmodeled lists a value, and returns the oneof value that includes it, if any.
func (f *Field) unmodeledValue(value string) (within string, listed bool) {
	for entry := range strings.FieldsSeq(f.unmodeled) {
		if name, within, _ := strings.Cut(entry, "<"); Fold(name) == Fold(value) {
			return within, true
		}
	}
	return "", false
}

// validateAliases rejects an ambiguous key, a unit that doesn't fit its field, and a value alias that maps to no valid value.
// taken lists the other keys that can appear on the same line.
func validateAliases(form any, taken []string, fail func(string, ...any)) {
	if _, ok := form.(Record); ok {
		return // it has no aliases
	}
	fs, _ := Describe(form)
	for i := range fs {
		f := &fs[i]
		others := slices.Clone(taken)
		for j := range fs {
			if j != i {
				others = append(append(others, fs[j].Name), fs[j].Aliases()...)
			}
		}
		v := reflect.New(reflect.TypeOf(form).Field(f.index).Type).Elem()
		pairs := strings.Fields(f.ValueAlias)
		for _, key := range f.Aliases() {
			if k := Match(key, others); k >= 0 {
				fail("%T: %s: the alias %s is ambiguous: %s means something else", form, f.Name, key, others[k])
			}
			if unit := f.UnitOf(key); unit != "" && parseInto(v, withUnit("1", unit)) != nil {
				fail("%T: %s: the alias %s has the unit %s, which does not suit %s", form, f.Name, key, unit, article(f.Type))
			}
			pairs = append(pairs, f.ValuesOf(key)...)
		}
		for _, pair := range pairs {
			_, ours, ok := strings.Cut(pair, "=")
			if !ok || f.parse(v, ours) != nil {
				fail("%T: %s: values: expected THEIRS=OURS with a valid value, not %s", form, f.Name, pair)
			}
		}
	}
}
