package syntax

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

const variablePrefix = "ETCD_"

var (
	flagWord     = regexp.MustCompile(`^(--?)([A-Za-z][-\w]*)(=|$)`)
	anyFlag      = regexp.MustCompile(`(?:^|[-\s"'])-[A-Za-z]`)
	variableWord = regexp.MustCompile(`^(?:Environment=|--env=)?(` + variablePrefix + `[A-Z0-9_]+)(=|:$|$)`)
	etcdImage    = regexp.MustCompile(`^[-\w.:/${}]*/etcd(?:[:@].*)?$|^etcd(?:\.exe)?$`)
)

// FlagOf returns the name of the flag that an ETCD_* variable stands for.
func FlagOf(variable string) (name string, ok bool) {
	name, ok = strings.CutPrefix(variable, variablePrefix)
	return strings.ToLower(strings.ReplaceAll(name, "_", "-")), ok
}

// A word is a shell word, without its quotes.
type word struct {
	text   string
	line   int
	quote  string // its last opening quotation mark
	quoted int    // the offset in text at which that quotation begins
	first  bool   // it begins a line that does not continue another
}

// Command finds etcd's flags and ETCD_* variables in a shell command, an environment file, a systemd unit, a Kubernetes manifest or a
// Compose file. It ignores all other text, including the flags of other programs. A flag with a single dash counts only if isFlag accepts it.
func Command(lines []string, isFlag func(name string) bool) (items []Item) {
	if !slices.ContainsFunc(lines, func(line string) bool {
		return isCode(line) && (strings.Contains(line, variablePrefix) || anyFlag.MatchString(line))
	}) {
		return nil
	}
	words := split(lines)
	// value returns the word at index i if it can be the value of the word before it.
	value := func(i int) (w word, at int, ok bool) {
		if i+1 < len(words) && words[i].text == "-" { // the next item of a YAML list
			i++
		} else if i >= len(words) || words[i].first && words[i].quote == "" {
			return word{}, 0, false
		}
		return words[i], i, !flagWord.MatchString(words[i].text)
	}
	foreign, wrapper := false, false // the flags are another program's, until the end of the line or until etcd is named
	for i := 0; i < len(words); i++ {
		w := words[i]
		if w.first && w.text != "-" {
			foreign, wrapper = false, false
		}
		program := strings.TrimPrefix(w.text, "ExecStart=")
		if m := variableWord.FindStringSubmatch(w.text); m != nil {
			it := Item{Line: w.line, Style: Variable, Key: m[1]}
			it.Name, _ = FlagOf(it.Key)
			switch {
			case m[2] == "=":
				it.Lead, it.Value = m[1]+"=", w.text[len(m[0]):]
				if w.quoted == len(m[0]) {
					it.Quote = w.quote
				}
			case m[2] == ":" && i+1 < len(words) && !words[i+1].first:
				i++
				it.Lead, it.Value, it.Quote = m[1]+": ", words[i].text, words[i].quote
			case i+2 < len(words) && words[i+1].text == "value:":
				i += 2
				it.Line, it.Lead, it.Value, it.Quote = words[i].line, "value: ", words[i].text, words[i].quote
			case i+1 < len(words) && words[i+1].text == "valueFrom:":
				it.Lead, it.Value = m[1]+"=", "$(valueFrom)"
			default:
				continue
			}
			items = append(items, it)
		} else if m := flagWord.FindStringSubmatch(w.text); m != nil {
			it := Item{Line: w.line, Style: Flag, Key: m[1] + m[2], Name: m[2], Lead: m[1] + m[2] + "=", Value: w.text[len(m[0]):], Bare: m[3] == ""}
			if foreign || wrapper || m[1] == "-" && !isFlag(m[2]) {
				continue
			}
			if !it.Bare && w.quoted == len(m[0]) {
				it.Quote = w.quote
			}
			if next, at, ok := value(i + 1); it.Bare && ok {
				it.Lead, it.Value, it.Quote = it.Key+" ", next.text, next.quote
				if i = at; next.line != w.line { // an edit goes on the value's line
					it.Line, it.Lead = next.line, ""
				}
			}
			items = append(items, it)
		} else if base := path.Base(program); base == "docker" || base == "podman" || base == "nerdctl" {
			wrapper = true
		} else if base == "etcdctl" || base == "etcdutl" || strings.HasPrefix(program, "Exec") && strings.Contains(program, "=") {
			foreign = true
		} else if etcdImage.MatchString(program) && (i == 0 || !slices.Contains(takeNames, words[i-1].text)) {
			foreign, wrapper = false, false
		}
	}
	return items
}

// takeNames are Docker's flags whose value is often "etcd" or ends in it.
var takeNames = []string{"--name", "--hostname", "-h", "--network", "--net", "--network-alias", "--user", "-u", "--volume", "-v"}

// split breaks lines into words. A quotation ends with its line unless a backslash continues it, so a stray quote affects one line only.
// A quoted list of flags, as in ETCD_OPTS="--name a", is split too.
func split(lines []string) (words []word) {
	var text []byte
	var current word
	var open byte
	started, continued := false, false
	finish := func() {
		if current.text = string(text); started {
			name, list, _ := strings.Cut(current.text, "=")
			if strings.HasPrefix(list, "--") && (strings.HasSuffix(name, "_OPTS") || strings.HasSuffix(name, "_ARGS")) {
				for _, flag := range strings.Fields(list) {
					words = append(words, word{text: flag, line: current.line})
				}
			} else {
				words = append(words, current)
			}
		}
		text, started = text[:0], false
	}
	for n, line := range lines {
		if !isCode(line) || strings.HasPrefix(strings.TrimSpace(line), ";") {
			continue
		}
		first := !continued
		line, continued = strings.CutSuffix(strings.TrimRight(line, " \t"), `\`)
		if continued {
			line = strings.TrimSuffix(line, `\`) // doubled in a here-document
		}
		for i := 0; i < len(line); i++ {
			c := line[i]
			afterQuote := i > 0 && (line[i-1] == '"' || line[i-1] == '\'')
			if open == 0 && (c == ' ' || c == '\t' || c == '[' && !started || (c == ',' || c == ']') && afterQuote) {
				finish()
				continue
			}
			if c == '#' && !started {
				break
			}
			if !started {
				current, started, first = word{line: n + 1, first: first}, true, false
			}
			switch {
			case c == open:
				open = 0
			case open == 0 && (c == '"' || c == '\''):
				open, current.quote, current.quoted = c, string(c), len(text)
			case c == '\\' && open != '\'' && i+1 < len(line):
				i++
				text = append(text, line[i])
			default:
				text = append(text, c)
			}
		}
		if !continued {
			open = 0
			finish()
		}
	}
	finish()
	return words
}
