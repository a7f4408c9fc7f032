package finder

import "unicode/utf8"

// nearest returns the known word closest to w, or "" if none is close. It requires the same first letter, which is rarely mistyped,
// and skips short words, which are too similar to each other.
func (x *Index) nearest(w string) string {
	best, far := "", typosAllowed(w)+1
	for known, s := range x.stemOf {
		if known[0] != w[0] || typosAllowed(known) == 0 {
			continue
		}
		d := distance(w, known, far)
		if d < far || d == far && best != "" && (x.idf[s] < x.idf[x.stemOf[best]] || x.idf[s] == x.idf[x.stemOf[best]] && known < best) {
			best, far = known, d
		}
	}
	return best
}

// typosAllowed returns the maximum edit distance for a word of this length.
func typosAllowed(w string) int {
	switch n := utf8.RuneCountInString(w); {
	case n < 5:
		return 0
	case n < 8:
		return 1
	}
	return 2
}

// substitutionMin is the word length from which a substitution costs 1 edit. In shorter words it costs 2, because it usually makes
// another word: "pasta" is not "pasts".
const substitutionMin = 7

// distance returns the edit distance between two words, counting insertions, deletions, substitutions and adjacent transpositions.
// It returns most+1 at once if the lengths differ by more than most.
func distance(a, b string, most int) int {
	x, y := []rune(a), []rune(b)
	wrong := 1
	if len(x) < substitutionMin {
		wrong = 2
	}
	if d := len(x) - len(y); d > most || -d > most {
		return most + 1
	}
	var before, above []int
	row := make([]int, len(y)+1)
	for j := range row {
		row[j] = j
	}
	for i := range x {
		before, above, row = above, row, make([]int, len(y)+1)
		row[0] = i + 1
		for j := range y {
			row[j+1] = min(above[j+1], row[j]) + 1
			if x[i] == y[j] {
				row[j+1] = min(row[j+1], above[j])
			} else {
				row[j+1] = min(row[j+1], above[j]+wrong)
			}
			if i > 0 && j > 0 && x[i] == y[j-1] && x[i-1] == y[j] {
				row[j+1] = min(row[j+1], before[j-1]+1)
			}
		}
	}
	return row[len(y)]
}
