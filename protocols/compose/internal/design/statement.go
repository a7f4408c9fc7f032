package design

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

func usage(verb string) string {
	switch verb {
	case "part":
		return "part NAME ENGINE [setting=…]"
	case string(On):
		return "on ROUTE [reads=ROUTE], or on PART"
	case string(Call):
		return "call PART COMMAND … [as=NAME]"
	case string(Ask):
		return "ask SERVICE ROUTE [as=NAME]"
	case string(Transaction):
		return "transaction PART, or transaction PART PART … [recovery=true]"
	case string(Guard):
		return verb + " PART"
	}
	return verb + " NAME"
}

type (
	timeForm struct {
		Time engine.Dist `arg:"true" min:"1us" max:"1h"`
	}
	intervalForm struct {
		Interval engine.Dist `arg:"true" min:"1ms" max:"1h"`
	}
	aboveForm struct {
		Threshold int `arg:"true"`
	}
	failForm struct {
		Reason string `arg:"true" optional:"true" max:"60"`
	}
	eachForm struct {
		Limit int `arg:"true" min:"1" max:"1000"`
	}
)

// form parses the rest of a line into a struct that holds the defaults.
func form[F any](l *line, defaults F) (F, error) {
	parsed, err := engine.ParseForm(defaults, l.verb, l.words[1:])
	if err != nil {
		return defaults, Place(l.number, err)
	}
	return parsed.(F), nil
}

// parseStatement reads one line, without the block inside it.
func parseStatement(l *line) (*Statement, error) {
	s := &Statement{Line: l.number, Verb: Verb(l.verb)}
	switch s.Verb {
	case On:
		s.Route = l.option("reads")
		return s, l.names(&s.Target)
	case Transaction:
		return s, s.parseTransaction(l)
	case Guard:
		return s, l.names(&s.Target)
	case Ask, Call:
		return s, s.parseCall(l)
	case Work, Wait, Timeout:
		f, err := form(l, timeForm{})
		s.Time = f.Time
		return s, err
	case Every:
		f, err := form(l, intervalForm{})
		s.Time = f.Interval
		return s, err
	case Retry:
		f, err := form(l, RetryPolicy{MaxBackoff: 10 * engine.Second})
		s.N, s.Policy = f.Attempts, f
		return s, err
	case Above:
		f, err := form(l, aboveForm{})
		s.N = f.Threshold
		return s, err
	case Each:
		if err := s.parseAs(l); err != nil {
			return nil, err
		}
		f, err := form(l, eachForm{})
		s.N = f.Limit
		return s, err
	case Fail:
		f, err := form(l, failForm{})
		s.Reason = f.Reason
		return s, err
	case Parallel, Try, Missing, SingleFlight:
		return s, l.names()
	}
	var verbs []string
	for _, v := range Verbs() {
		verbs = append(verbs, string(v))
	}
	return nil, l.errorf("unknown statement %s%s (statements: %s)", l.words[0], engine.DidYouMean(l.verb, verbs), strings.Join(verbs, ", "))
}

func (s *Statement) parseTransaction(l *line) error {
	recovery := l.option("recovery")
	s.Recovery = recovery.Value == "true"
	names := []*engine.Word{&s.Target}
	if len(l.words) > 2 {
		s.Others = make([]engine.Word, len(l.words)-2)
	}
	for i := range s.Others {
		names = append(names, &s.Others[i])
	}
	switch err := l.names(names...); {
	case err != nil || recovery.Key == "":
		return err
	case !s.Recovery && recovery.Value != "false":
		return ErrorAt(l.number, recovery, "recovery: expected true or false, not %s", engine.Quote(recovery.Value))
	case s.Others == nil:
		return ErrorAt(l.number, recovery, "recovery: only two-phase commit has it; name two or more databases")
	}
	return nil
}

func (s *Statement) parseAs(l *line) error {
	if as := l.option("as"); as.Key != "" {
		if s.As = as.Value; !IsName(s.As) || strings.Contains(s.As, "-") || slices.Contains(BuiltIn(), s.As) {
			return ErrorAt(l.number, as, "as: expected a name of lowercase letters and digits other than %s, not %s", engine.OneOf(BuiltIn()), engine.Quote(s.As))
		}
	}
	return nil
}

func (s *Statement) parseCall(l *line) error {
	if err := s.parseAs(l); err != nil {
		return err
	}
	if s.Verb == Ask {
		return l.names(&s.Target, &s.Route)
	}
	if len(l.words) > 2 {
		s.Command, l.words = l.words[2:], l.words[:2]
	}
	return l.names(&s.Target)
}

// option removes the word with the given key from the line, and returns it.
func (l *line) option(key string) (w engine.Word) {
	if i := slices.IndexFunc(l.words, func(w engine.Word) bool { return w.Key == key }); i > 0 {
		w = l.words[i]
		l.words = slices.Delete(l.words, i, i+1)
	}
	return w
}

// names reads the rest of the line, which must be exactly that many names.
func (l *line) names(into ...*engine.Word) error {
	for i, w := range into {
		if _, err := l.name(i + 1); err != nil {
			return err
		}
		*w = l.words[i+1]
	}
	if extra := l.words[1+len(into):]; len(extra) > 0 {
		return ErrorAt(l.number, extra[0], "%s: unexpected argument %s", l.verb, extra[0])
	}
	return nil
}

// BuiltIn lists the variables that every handler has.
func BuiltIn() []string { return []string{"id", "key", "it", "token"} }

// Expand replaces each $name in text with what value returns for the name.
func Expand(text string, value func(name string) string) (expanded string) {
	for {
		before, rest, found := strings.Cut(text, "$")
		if !found {
			return expanded + text
		}
		text = strings.TrimLeft(rest, "abcdefghijklmnopqrstuvwxyz0123456789")
		expanded += before + value(rest[:len(rest)-len(text)])
	}
}
