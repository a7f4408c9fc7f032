package roomlog

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// free is an entry's name as participant p (0: somebody new) will bear it, with single spaces; a void if they can't: names that
// differ in spaces and case alone are one, and so are those that look alike, so that nobody passes for somebody else. Letters with
// their accents come as one character each: the server sees to that.
func (r *Room) free(e *Entry, p int) (string, Void) {
	name := strings.Join(strings.Fields(e.Name), " ")
	switch n := utf8.RuneCountInString(name); {
	case n == 0:
		return "", void(Malformed, "Enter a nickname.")
	case n > NameMax:
		return "", void(Limit, "A nickname can have at most %d characters.", NameMax)
	case !visible(name, r.version), strings.Map(drawn, name) == "":
		return "", void(Malformed, "A nickname can contain only visible characters.")
	}
	if has := r.participant(r.namesake(name, e.Like, p)); has != nil {
		return "", void(Taken, "The nickname %s is taken. Choose a different one.", has.Name)
	}
	return name, Void{}
}

// Namesake is the participant who has the name of an entry, or one that looks like it; 0 for nobody.
func (r *Room) Namesake(e *Entry) int { return r.namesake(e.Name, e.Like, 0) }

// namesake leaves out participant but. Which letters look alike in all scripts takes a table that grows: the server has it, and
// draws the forms like. So the log never means anything else, and no browser needs the table.
func (r *Room) namesake(name string, like []string, but int) int {
	looks := looks(name)
	for i := range r.participants {
		has := &r.participants[i]
		alike := has.looks[0] == looks[0] || has.looks[1] == looks[1]
		for j := range min(len(like), len(has.like)) {
			alike = alike || has.like[j] == like[j]
		}
		if alike && i+1 != but {
			return i + 1
		}
	}
	return 0
}

// looks are two forms of a name. Whose name has a form in common with another's could pass for him.
func looks(name string) [2]string {
	drawn := strings.Map(drawn, name)
	return [2]string{spelt(drawn), strings.Map(twin, drawn)}
}

// alikes are letters that are drawn alike in Latin, Cyrillic and Greek.
var alikes = strings.Fields("AАΑ BВΒ CСϹ EЕΕ HНΗ IІӀΙ JЈ KКΚ MМΜ NΝ OОΟ PРΡ SЅ TТΤ XХΧ YУΥ ZΖ aаα cсϲ dԁ eе hһ iіι jј lӏ oоο pрρ qԛ sѕ vν wԝ xх yу")

// twin is a letter or digit as it looks within Latin.
func twin(c rune) rune {
	switch c {
	case 'l', '1', '|':
		return 'I'
	case '0':
		return 'O'
	}
	return c
}

// drawn is a letter as it looks: of those that are drawn alike the first stands for all. What cannot be seen is nothing.
func drawn(c rune) rune {
	if c == ' ' || strings.ContainsRune(joiners, c) || unicode.In(c, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) {
		return -1
	}
	for _, group := range alikes {
		if c >= unicode.MaxLatin1 && strings.ContainsRune(group, c) {
			return rune(group[0])
		}
	}
	return c
}

// spelt is a text for which case does not count.
func spelt(s string) string {
	return strings.Map(func(c rune) rune {
		least := c
		for f := unicode.SimpleFold(c); f != c; f = unicode.SimpleFold(f) {
			least = min(least, f)
		}
		return least
	}, s)
}
