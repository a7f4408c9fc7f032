package finder

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/kljensen/snowball/english"
	"golang.org/x/text/unicode/norm"
)

// stopWords are ignored in queries and documents.
var stopWords = set(`
	a about actually again all also always am an and any anybody anyone are as at be because been being but by can cannot
	cant could did didnt different do does doesnt doing dont each else ever every everybody everyone explain for from get
	gets getting got had happen happened happening happens has have having he help her here his how i id if ill im in
	into is isnt it its itself ive just let like make makes me mean means much my need never now of on one or our out
	please she should show so some somebody someone something still tell than that thats the their them then there these
	they thing things this those to too us very was we were what whats when where whether which while who whom whose why
	will with without wont work works would you your
	between define definition difference meaning versus vs
`)

// IsStopWord reports whether queries ignore a lowercase word, such as "what" or "the".
func IsStopWord(word string) bool { return stopWords[word] }

func set(list string) map[string]bool {
	all := map[string]bool{}
	for _, w := range strings.Fields(list) {
		all[w] = true
	}
	return all
}

// normalize lowercases text, removes accents and apostrophes, and replaces other punctuation with spaces.
func normalize(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Mn, r), r == '\'', r == '’':
			return -1
		case unicode.IsLetter(r), unicode.IsDigit(r):
			return unicode.ToLower(r)
		}
		return ' '
	}, norm.NFKD.String(text))
}

// words returns the words of a text in order, without stop words and single letters.
func words(text string) []string {
	var said []string
	for _, w := range strings.Fields(normalize(text)) {
		if !stopWords[w] && (len(w) > 1 || unicode.IsDigit(rune(w[0]))) {
			said = append(said, w)
		}
	}
	return said
}

var compound = regexp.MustCompile(`[\pL\d]+(?:-[\pL\d]+)+|[A-Z]?[a-z]+(?:[A-Z][a-z]+)+`)

// compounds returns other spellings of the hyphenated and camel-case words in a text: "twophase" for "two-phase", and "read" and
// "index" for "ReadIndex".
func compounds(text string) []string {
	var found []string
	for _, w := range compound.FindAllString(text, -1) {
		found = append(found, strings.ReplaceAll(normalize(w), " ", ""))
		for _, part := range parts.FindAllString(w, -1) {
			found = append(found, words(part)...)
		}
	}
	return found
}

var parts = regexp.MustCompile(`[A-Z]?[a-z]+`)

func stem(w string) string {
	if w == "embed" { // the stemmer takes it for a past tense, unlike "embeds" and "embedding"
		return w
	}
	return english.Stem(w, true)
}
