package engine

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine/say"
)

// Fold normalizes a name for comparison: lower case, without the dots, underscores and hyphens between words. tickTime, tick_time
// and tick-time fold to the same string. A number keeps its sign and decimal point.
func Fold(s string) string {
	letter := func(i int) bool { return s[i]|0x20 >= 'a' && s[i]|0x20 <= 'z' }
	b := make([]byte, 0, len(s))
	for i := range len(s) {
		switch c := s[i]; {
		case letter(i):
			b = append(b, c|0x20)
		case (c == '.' || c == '_' || c == '-') && i > 0 && i < len(s)-1 && (letter(i-1) || letter(i+1)):
		default:
			b = append(b, c)
		}
	}
	return string(b)
}

// Match returns the index of the name that equals word, or else of the first that equals it after Fold; -1 if there is none.
func Match(word string, names []string) int {
	if i := slices.Index(names, word); i >= 0 || len(names) == 0 {
		return i
	}
	word = Fold(word)
	return slices.IndexFunc(names, func(name string) bool { return Fold(name) == word })
}

// Nearest returns the name that word most likely misspells or abbreviates, or "" if none is close. It is too generous for settings
// and their values: see [Protocol.UnknownSetting].
func Nearest(word string, names []string) (nearest string) {
	word = Fold(word)
	typos := min(len(word)/3, 3)
	best := 1 << 30
	for _, name := range names {
		folded := Fold(name)
		score, gap := best, max(len(word)-len(folded), len(folded)-len(word))
		if min(len(word), len(folded)) >= 4 && (strings.Contains(folded, word) || strings.Contains(word, folded)) {
			score = typos + gap // ranks after any typo
		}
		if gap <= typos {
			if d := editDistance(word, folded); d <= typos {
				score = d
			}
		}
		if score < best {
			nearest, best = name, score
		}
	}
	return nearest
}

// misspelled returns the name that differs from word by a single typo, or "". Anything more distant may be a real system's key or value
// with another meaning: lock_timeout is not deadlock_timeout. For the same reason, a digit is never a typo: 4xx is not 5xx.
func misspelled(word string, names []string) string {
	word = Fold(flagName(word))
	for _, name := range names {
		folded := Fold(name)
		if gap := len(word) - len(folded); len(word) >= 3 && gap >= -1 && gap <= 1 && onlyDigits(word) == onlyDigits(folded) && editDistance(word, folded) <= 1 {
			return name
		}
	}
	return ""
}

func onlyDigits(s string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, s)
}

// editDistance counts the insertions, deletions, substitutions and swaps of adjacent bytes that turn a into b.
func editDistance(a, b string) int {
	var twoUp, up []int
	for i := range len(a) + 1 {
		row := make([]int, len(b)+1)
		for j := range row {
			switch {
			case i == 0 || j == 0:
				row[j] = i + j
			case a[i-1] == b[j-1]:
				row[j] = up[j-1]
			default:
				row[j] = 1 + min(up[j-1], up[j], row[j-1])
				if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
					row[j] = min(row[j], 1+twoUp[j-2])
				}
			}
		}
		twoUp, up = up, row
	}
	return up[len(b)]
}

// DidYouMean returns the end of an error message that suggests the nearest name, or "" if none is close.
func DidYouMean(word string, names []string) string { return suggest(Nearest(word, names)) }

func suggest(name string) string {
	if name == "" {
		return ""
	}
	return `; did you mean "` + name + `"?`
}

// listMax is the maximum number of names that an error message lists.
const listMax = 12

// Unknown returns the error for a word that is none of names; what says what they are, such as "goal". It suggests the nearest
// name or alias, and lists the names only if they are few.
func Unknown(what, word string, names []string, aliases ...string) error {
	return unknown(what, word, names, DidYouMean(word, append(slices.Clip(names), aliases...)))
}

func unknown(what, word string, names []string, hint string) error {
	if len(names) <= listMax {
		return say.Errorf("expected %s, not %s%s", OneOf(names), Quote(word), hint)
	}
	if hint == "" {
		hint = say.Sprintf("; expected one of %s, … (%d in all)", strings.Join(names[:listMax/2], ", "), len(names))
	}
	return say.Errorf("unknown %s %s%s", what, string(appendQuoted(nil, word)), hint)
}

// pick returns the index of the name that matches the first word.
func pick(what string, names []string, words []Word) (int, error) {
	if len(words) == 0 {
		return 0, say.Errorf("expected %s", OneOf(names))
	}
	w := words[0]
	if w.Key != "" {
		return 0, say.Errorf("column %d: %w", w.Column, Unknown(what, w.Key+"="+w.Value, names))
	}
	i := Match(w.Value, names)
	if i < 0 {
		return 0, say.Errorf("column %d: %w", w.Column, Unknown(what, w.Value, names))
	}
	return i, nil
}
