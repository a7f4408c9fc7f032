package finder

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

var clauseEnd = regexp.MustCompile(`[.,;:?!] |\n`)

// spelled returns a text's normalized words, including stop words, each after one space. A bar separates its clauses.
func spelled(text string) string {
	var b strings.Builder
	for _, clause := range clauseEnd.Split(text, -1) {
		b.WriteString(" " + strings.Join(strings.Fields(normalize(clause)), " ") + " |")
	}
	return b.String()
}

// phraseOf returns a query as [spelled] would, from its first word that counts to its last: "read your writes" for "What is
// read-your-writes?". It returns "" if fewer than two words count.
func phraseOf(query string) string {
	if len(words(query)) < 2 {
		return ""
	}
	all := strings.Fields(normalize(query))
	for stopWords[all[0]] {
		all = all[1:]
	}
	for stopWords[all[len(all)-1]] {
		all = all[:len(all)-1]
	}
	return " " + strings.Join(all, " ")
}

// addPhraseMatches adds the documents that use a phrase and are not matches yet, by how often they use it. They follow the other
// matches, unless those are only partial. The phrase's last word may be incomplete.
func (x *Index) addPhraseMatches(answer *Answer, phrase string, terms []term) {
	if phrase == "" {
		return
	}
	var found []Match
	for i, t := range x.things {
		if score := t.worth * float64(strings.Count(t.text, phrase)); score > 0 {
			found = append(found, Match{i, score, t.fit(terms)})
		}
	}
	slices.SortStableFunc(found, func(a, b Match) int { return cmp.Compare(b.Score, a.Score) })
	first, rest := answer.Matches, found
	if answer.Partial && len(found) > 0 {
		first, rest, answer.Partial = found, answer.Matches, false
	}
	rest = slices.DeleteFunc(rest, func(m Match) bool {
		return slices.ContainsFunc(first, func(other Match) bool { return other.Thing == m.Thing })
	})
	all := append(first, rest...)
	for i := 1; i < len(all); i++ { // the two kinds of score have different scales
		all[i].Score = min(all[i].Score, all[i-1].Score)
	}
	answer.Matches = all
}
