package configfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"quorumlab/protocols/configfile/internal/syntax"
)

// Limits on the files of one call, all together.
const (
	MaxBytes = 1 << 20
	MaxLines = 5000 // not counting blank lines and comments
)

const (
	fewLines      = 20 // up to here, a misspelled key counts as evidence for a system
	manyKeys      = 8  // this many real keys identify a system, whatever else a file has
	manyCommented = 20 // this many real keys in comments make a file a copy of the stock file
)

// A source is a decoded file.
type source struct {
	index int
	name  string
	lines []string
	heads []syntax.Head
}

func (f *source) fail(line int, format string, args ...any) *Error {
	return &Error{Place: Place{f.index, line}, Name: f.name, Message: fmt.Sprintf(format, args...)}
}

// decode returns the files that are not empty.
func decode(files []File) (sources []*source, err error) {
	size, count := 0, 0
	for i, file := range files {
		f := &source{index: i, name: file.Name}
		if size += len(file.Data); size > MaxBytes {
			return nil, f.fail(0, "the configuration is larger than the limit of 1 MB")
		}
		text := file.Text()
		if at := strings.IndexFunc(text, func(r rune) bool { return r < ' ' && !unicode.IsSpace(r) }); at >= 0 {
			return nil, f.fail(1+strings.Count(text[:at], "\n"), "this is binary data, not a text file")
		}
		f.lines = syntax.Lines(text)
		for n, line := range f.lines {
			if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
				if count++; count > MaxLines {
					return nil, f.fail(n+1, "the configuration has more than the limit of %d lines, not counting comments", MaxLines)
				}
			}
		}
		if slices.ContainsFunc(f.lines, func(line string) bool { return strings.TrimSpace(line) != "" }) {
			f.heads = syntax.Heads(f.lines)
			sources = append(sources, f)
		}
	}
	if len(sources) == 0 {
		return nil, &Error{Place: Place{File: -1}, Message: "the configuration is empty"}
	}
	return sources, nil
}

// evidence is what a file has of one system's keys.
type evidence struct {
	system     *system
	lines      map[int]bool // the lines with a real key; true if a model translates it
	candidates int          // the lines or flags that could have one
	commented  int
	banner     bool
}

func (s *system) evidence(f *source) evidence {
	e := evidence{system: s, lines: map[int]bool{}}
	count := func(line int, name string) {
		if e.candidates++; s.real.has(name) {
			e.lines[line] = e.lines[line] || s.translates(name)
		} else if len(f.heads) <= fewLines && len(name) >= 8 && e.candidates <= fewLines && s.translates(s.real.nearest(name)) {
			e.lines[line] = true
		}
	}
	if s.style == syntax.Flag && isCommand(f.lines) {
		for _, it := range syntax.Command(f.lines, s.real.has) {
			count(it.Line, it.Name)
		}
		return e
	}
	for _, h := range f.heads {
		name := h.Key
		if strings.Contains(s.separators, " ") { // only PostgreSQL, which also ignores case
			name = strings.ToLower(name)
		}
		switch fits := strings.IndexByte(s.separators, h.Separator) >= 0; {
		case h.Commented:
			if fits && s.real.has(name) {
				e.commented++
			}
		case h.Indented && s.separators == ":": // nested YAML
		case fits:
			count(h.Line, name)
		default:
			e.candidates++
		}
	}
	e.banner = s.banner != "" && slices.ContainsFunc(f.lines, func(line string) bool { return strings.Contains(line, s.banner) })
	return e
}

func (e *evidence) translated() (n int) {
	for _, translated := range e.lines {
		if translated {
			n++
		}
	}
	return n
}

// score is 0 if the file is not the system's.
func (e *evidence) score() int {
	known := len(e.lines)
	switch {
	case e.candidates == 0 && (e.commented >= 2 || e.banner):
		return 1 + e.commented
	case e.commented >= manyCommented, known >= manyKeys, 2*known > e.candidates, e.translated() > 0:
		return 4*(known+e.translated()) + e.commented
	}
	return 0
}

// identify returns the system of a file, or nil if the file has only comments that identify none. preferred wins a tie.
func identify(f *source, preferred *system) (*system, error) {
	var all []evidence
	var best evidence
	for _, s := range systems {
		e := s.evidence(f)
		if all = append(all, e); e.score() > best.score() || e.score() > 0 && e.score() == best.score() && s == preferred {
			best = e
		}
	}
	first := slices.IndexFunc(f.heads, func(h syntax.Head) bool { return !h.Commented })
	switch {
	case best.system == nil && first < 0:
		return nil, nil
	case best.system == nil || isForeign(f):
		return nil, f.fail(f.heads[max(first, 0)].Line, "%s", unrecognized(f))
	}
	for _, e := range all {
		var own []int
		translated := false
		for line, t := range e.lines {
			if _, shared := best.lines[line]; !shared {
				own, translated = append(own, line), translated || t
			}
		}
		if translated || len(own) >= 3 {
			return nil, f.fail(slices.Min(own), "this line configures %s, but others configure %s; give one system's files at a time", e.system.name, best.system.name)
		}
	}
	return best.system, nil
}

// lookalikes are formats that people may expect to work, with the start of a line that gives each away.
var lookalikes = []struct{ sign, message string }{
	{"[mysqld]", "this is MySQL's configuration, which is not supported"},
	{"{rabbit,", "this is RabbitMQ's Erlang term format (advanced.config), which is not supported; use rabbitmq.conf"},
	{"KAFKA_", "Kafka's settings as environment variables are not supported; write them as properties, such as min.insync.replicas=2"},
}

func lookalike(f *source) string {
	for _, line := range f.lines {
		for _, l := range lookalikes {
			if strings.HasPrefix(strings.TrimLeft(strings.TrimPrefix(strings.TrimSpace(line), "["), " -"), strings.TrimPrefix(l.sign, "[")) {
				return l.message
			}
		}
	}
	return ""
}

// isForeign recognizes my.cnf, which shares keys such as port and max_connections with postgresql.conf.
func isForeign(f *source) bool { return lookalike(f) == lookalikes[0].message }

func unrecognized(f *source) string {
	if message := lookalike(f); message != "" {
		return message
	}
	return "no known settings found; expected Kafka's properties, cassandra.yaml, postgresql.conf, zoo.cfg, rabbitmq.conf, or etcd's flags or YAML"
}

// recognize returns the one system that the files configure, and the first file that shows it.
func recognize(sources []*source, preferred *system) (found *system, in *source, err error) {
	for _, f := range sources {
		s, err := identify(f, cmp.Or(found, preferred))
		switch {
		case err != nil:
			return nil, nil, err
		case found == nil:
			found, in = s, f
		case s != nil && s != found:
			return nil, nil, f.fail(0, "this file configures %s, but an earlier one configures %s; give one system's files at a time", s.name, found.name)
		}
	}
	if found == nil {
		return nil, nil, sources[0].fail(0, "the configuration has only comments")
	}
	return found, in, nil
}

// Detect returns the protocol that suits some files best. Errors are of type [*Error].
func Detect(files []File) (protocol string, err error) {
	sources, err := decode(files)
	if err != nil {
		return "", err
	}
	s, _, err := recognize(sources, nil)
	if err != nil {
		return "", err
	}
	return s.bestModel(sources).protocol, nil
}

// bestModel returns the first model, unless the files give a value to a key that only another one combines.
func (s *system) bestModel(sources []*source) *model {
	for _, m := range s.models[1:] {
		for _, f := range sources {
			items, _ := s.parse(f.lines) // Read reports the error
			if slices.ContainsFunc(items, func(it syntax.Item) bool {
				return it.Value != "" && slices.Contains(m.combined, it.Name) && !s.models[0].translates(it.Name)
			}) {
				return m
			}
		}
	}
	return s.models[0]
}

// isCommand distinguishes etcd's flags and variables from its YAML file.
func isCommand(lines []string) bool {
	return slices.ContainsFunc(syntax.Command(lines, etcdKeys.has), func(it syntax.Item) bool {
		return etcdKeys.has(it.Name) || it.Style == syntax.Variable || strings.Count(it.Name, "-") == 1 && len(lines) <= fewLines && etcdKeys.nearest(it.Name) != ""
	})
}
