package syntax

import (
	"regexp"
	"strconv"
	"strings"
)

// The tokens of PostgreSQL's guc-file.l.
const (
	pgLetter = `A-Za-z_\x{80}-\x{10FFFF}`
	pgID     = `[` + pgLetter + `][0-9` + pgLetter + `]*`
)

var (
	pgLead      = regexp.MustCompile(`^(` + pgID + `(?:\.` + pgID + `)?)[ \t]*(=?)[ \t]*`)
	pgQualified = regexp.MustCompile(`^` + pgID + `\.` + pgID + `$`)
	pgString    = regexp.MustCompile(`^'((?:[^'\\]|\\.|'')*)'[ \t]*(?:#.*)?$`)
	pgUnquoted  = regexp.MustCompile(`^([` + pgLetter + `][-._:/0-9` + pgLetter + `]*|[-+]?[0-9]+[A-Za-z]*|[-+]?0x[0-9A-Fa-f]+[A-Za-z]*|` +
		`[-+]?[0-9]*\.[0-9]*(?:[Ee][-+]?[0-9]+)?)[ \t]*(?:#.*)?$`)
	pgEscape = regexp.MustCompile(`''|\\(?:[0-7]{1,3}|.)`)
)

// Postgres reads postgresql.conf. Include directives are returned as ordinary items.
func Postgres(lines []string) (items []Item) {
	for i, line := range lines {
		if isCode(line) {
			items = append(items, pgSetting(i+1, strings.TrimSpace(line)))
		}
	}
	return items
}

func pgSetting(number int, line string) Item {
	it := Item{Line: number, Style: Spaced}
	lead := pgLead.FindStringSubmatch(line)
	if lead == nil {
		it.Problem = "Syntax error: expected name = value."
		return it
	}
	it.Lead, it.Key, it.Name, it.Bare = lead[0], lead[1], strings.ToLower(lead[1]), lead[2] == ""
	rest := line[len(it.Lead):]
	if m := pgString.FindStringSubmatch(rest); m != nil {
		it.Value, it.Quote = pgEscape.ReplaceAllStringFunc(m[1], pgUnescape), "'"
		return it
	}
	if m := pgUnquoted.FindStringSubmatch(rest); m != nil && !pgQualified.MatchString(m[1]) {
		it.Value = m[1]
		return it
	}
	it.Lead = it.Key + " = "
	switch {
	case rest == "" || rest[0] == '#':
		it.Problem = "Syntax error: the value is missing."
	case rest[0] == '\'':
		it.Problem = "Syntax error: the closing quote is missing, or more than a comment follows it."
	default:
		it.Problem = "Syntax error: a value that is not a single word or number needs single quotes."
	}
	return it
}

func pgUnescape(escape string) string {
	rest := escape[1:]
	if code, err := strconv.ParseUint(rest, 8, 16); err == nil {
		return string([]byte{byte(code)})
	}
	if control := strings.Index("bfnrt", rest); control >= 0 {
		return "\b\f\n\r\t"[control : control+1]
	}
	return rest
}
