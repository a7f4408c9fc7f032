package roomlog

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// A member is one name of an entry's JSON object, and the field that has its value.
type member struct {
	name  string
	field any
}

// members are all that an entry may have, in the order in which they are written.
func (e *Entry) members() [53]member {
	return [...]member{
		{"t", &e.T}, {"by", &e.By}, {"k", &e.K}, {"is", &e.Is},
		{"b", &e.B}, {"from", &e.From}, {"at", &e.At}, {"upto", &e.Upto}, {"do", &e.Do}, {"hold", &e.Hold}, {"acts", &e.Acts},
		{"num", &e.Num}, {"den", &e.Den}, {"cond", &e.Cond}, {"limit", &e.Limit}, {"again", &e.Again}, {"of", &e.Of},
		{"p", &e.P}, {"u", &e.U}, {"name", &e.Name}, {"like", &e.Like}, {"to", &e.To}, {"can", (*int)(&e.Can)}, {"net", &e.Net}, {"lock", &e.Lock},
		{"node", &e.Node}, {"v", &e.V}, {"build", &e.Build}, {"scenario", &e.Scenario}, {"lesson", &e.Lesson}, {"view", &e.View}, {"rules", &e.Rules},
		{"q", &e.Q}, {"text", &e.Text}, {"options", &e.Options}, {"free", &e.Free}, {"counts", &e.Counts}, {"who", &e.Who}, {"right", &e.Right},
		{"goal", &e.Goal}, {"allow", &e.Allow}, {"anchor", &e.Anchor}, {"page", &e.Page}, {"auto", &e.Auto}, {"spans", &e.Spans},
		{"table", &e.Table}, {"round", &e.Round}, {"shift", &e.Shift}, {"keep", &e.Keep}, {"seed", &e.Seed}, {"seat", &e.Seat},
		{"named", &e.Named}, {"review", &e.Review},
	}
}

// Append writes the entry as JSON, as Parse reads it. What has its zero value is left out.
func (e *Entry) Append(b []byte) []byte {
	b = append(b, '{')
	for _, m := range e.members() {
		was := len(b)
		if was > 1 && b[was-1] != '{' {
			b = append(b, ',')
		}
		b = append(append(append(b, '"'), m.name...), '"', ':')
		value := len(b)
		if b = appendValue(b, m.field); len(b) == value {
			b = b[:was]
		}
	}
	return append(b, '}')
}

// appendValue writes nothing for a zero value.
func appendValue(b []byte, field any) []byte {
	switch v := field.(type) {
	case *int:
		return appendNumber(b, int64(*v))
	case *int64:
		return appendNumber(b, *v)
	case *bool:
		if *v {
			return append(b, "true"...)
		}
	case *string:
		if *v != "" {
			return appendText(b, *v)
		}
	case *[]string:
		return appendList(b, *v, appendText)
	case *[]int:
		return appendList(b, *v, appendInt)
	case *Participants:
		if len(*v) == 1 && (*v)[0] == Everyone {
			return append(b, `"*"`...)
		}
		return appendList(b, *v, appendInt)
	case **sim.Position:
		if at := *v; at != nil {
			b = strconv.AppendInt(append(b, '['), int64(at.At), 10)
			if at.Place != All {
				b = strconv.AppendInt(append(b, ','), int64(at.Place), 10)
			}
			return append(b, ']')
		}
	}
	return b
}

func appendNumber(b []byte, n int64) []byte {
	if n == 0 {
		return b
	}
	return strconv.AppendInt(b, n, 10)
}

func appendInt(b []byte, n int) []byte { return strconv.AppendInt(b, int64(n), 10) }

func appendList[T any](b []byte, list []T, one func([]byte, T) []byte) []byte {
	if len(list) == 0 {
		return b
	}
	b = append(b, '[')
	for i, v := range list {
		if i > 0 {
			b = append(b, ',')
		}
		b = one(b, v)
	}
	return append(b, ']')
}

// Parse reads a list of entries: what a message of the log holds, and a frame to a browser. Members that it does not know
// are passed over. The error says at which byte what was expected. However hostile the text is, Parse takes time and
// memory in proportion to its length.
func Parse(text []byte) ([]Entry, error) {
	r := reader{text: text}
	es := make([]Entry, 0, min(strings.Count(string(text), `"is"`), EntriesMax)) // they are large: growing would copy them often
	err := r.list(EntriesMax, func() error {
		e, err := r.entry()
		es = append(es, e)
		return err
	})
	if err == nil {
		err = r.end()
	}
	if err != nil {
		return nil, say.Errorf("roomlog: byte %d: %w", r.at+1, err)
	}
	return es, nil
}

// ParseEntry reads one entry, or a participant's frame that is to become one: then its T and By are whatever he has written, and
// the server's to set.
func ParseEntry(text []byte) (Entry, error) {
	r := reader{text: text}
	e, err := r.entry()
	if err == nil {
		err = r.end()
	}
	if err != nil {
		return Entry{}, say.Errorf("roomlog: byte %d: %w", r.at+1, err)
	}
	return e, nil
}

func (r *reader) entry() (e Entry, err error) {
	members := e.members()
	var had [len(members)]bool
	err = r.object(func(name string) error {
		for i := range members {
			if members[i].name != name {
				continue
			}
			if had[i] {
				return say.Errorf("duplicate key %s", name)
			}
			had[i] = true
			return r.value(members[i].field)
		}
		return r.skip(0)
	})
	return e, err
}

// value reads what a field takes.
func (r *reader) value(field any) (err error) {
	switch v := field.(type) {
	case *int:
		*v, err = r.small()
	case *int64:
		*v, err = r.number(exactMax)
	case *bool:
		*v, err = r.truth()
	case *string:
		*v, err = r.string()
	case *[]string:
		*v, err = r.strings()
	case *[]int:
		*v, err = r.numbers()
	case *Participants:
		*v, err = r.participants()
	case **sim.Position:
		*v, err = r.position()
	}
	return err
}

// participants are a number, a list of them, or "*".
func (r *reader) participants() (Participants, error) {
	switch r.peek() {
	case '[':
		return r.numbers()
	case '"':
		if s, err := r.string(); err != nil || s != "*" {
			return nil, say.Errorf(`expected a participant, a list of them, or "*"`)
		}
		return Participants{Everyone}, nil
	}
	p, err := r.small()
	return Participants{p}, err
}

// position is a time and, unless all of that moment has happened, how much of it.
func (r *reader) position() (*sim.Position, error) {
	ns, n := [2]int64{0, All}, 0
	err := r.list(len(ns), func() (err error) {
		ns[n], err = r.number(exactMax)
		n++
		return err
	})
	if err == nil && (n == 0 || ns[1] < 0 || ns[1] > All) {
		err = say.Errorf("expected a position, such as [507000] or [507000,2]")
	}
	return &sim.Position{At: engine.Time(ns[0]), Place: int(ns[1])}, err
}
