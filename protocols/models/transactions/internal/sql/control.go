package sql

import "strings"

// The control statements, which access no table.
const (
	Begin Kind = iota + 1
	SetTransaction
	SetDefault // SET SESSION CHARACTERISTICS
	Show
	Commit
	Rollback
	Set
	Reset
	Savepoint
	Release
	RollbackTo
	Prepare // PREPARE TRANSACTION
	CommitPrepared
	RollbackPrepared
)

func (k Kind) controlName() string {
	return [...]string{"", "BEGIN", "SET", "SET", "SHOW", "COMMIT", "ROLLBACK", "SET", "RESET", "SAVEPOINT", "RELEASE SAVEPOINT",
		"ROLLBACK TO SAVEPOINT", "PREPARE TRANSACTION", "COMMIT PREPARED", "ROLLBACK PREPARED"}[k]
}

// Control holds the arguments of a control statement.
type Control struct {
	Level               Level // Begin, SetTransaction, SetDefault
	ReadOnly, ReadWrite bool  // Begin, SetTransaction, SetDefault
	Start               bool  // Begin is spelled START TRANSACTION
	Chain               bool  // Commit, Rollback

	Name string // a savepoint, or a prepared transaction's global identifier

	Parameter Parameter // Set, Reset, Show
	Setting   string    // Set: the value as written, which is checked when the statement runs
	ToDefault bool      // Set, Reset
	Local     bool      // Set, SetDefault
}

// A Level is an isolation level.
type Level int

// The isolation levels, weakest first.
const (
	DefaultLevel Level = iota // the statement names none
	ReadUncommitted
	ReadCommitted
	RepeatableRead
	Serializable
)

// String is the level as SHOW transaction_isolation prints it.
func (l Level) String() string {
	return [...]string{"default", "read uncommitted", "read committed", "repeatable read", "serializable"}[l]
}

// LevelNamed finds a level by name, in any case, with a space, hyphen or underscore between its words.
func LevelNamed(name string) (Level, bool) {
	name = strings.ReplaceAll(strings.ReplaceAll(lower(name), "-", " "), "_", " ")
	for l := ReadUncommitted; l <= Serializable; l++ {
		if l.String() == name {
			return l, true
		}
	}
	return DefaultLevel, false
}

// control reads a control statement, if one comes next.
func (p *parser) control(s *Statement) bool {
	switch {
	case p.accept("begin"):
		s.Kind = Begin
		p.noise()
		p.modes(s)
	case p.accept("start"):
		s.Kind, s.Start = Begin, true
		p.expect("transaction")
		p.modes(s)
	case p.accept("commit", "prepared"):
		s.Kind, s.Name = CommitPrepared, p.gid()
	case p.accept("rollback", "prepared"):
		s.Kind, s.Name = RollbackPrepared, p.gid()
	case p.accept("prepare", "transaction"):
		s.Kind, s.Name = Prepare, p.gid()
	case p.accept("commit"), p.accept("end"):
		p.noise()
		s.Kind, s.Chain = Commit, p.chain()
	case p.accept("abort"):
		p.noise()
		s.Kind, s.Chain = Rollback, p.chain()
	case p.accept("rollback"):
		if p.noise(); p.accept("to") {
			s.Kind, s.Name = RollbackTo, p.savepoint()
		} else {
			s.Kind, s.Chain = Rollback, p.chain()
		}
	case p.accept("savepoint"):
		s.Kind, s.Name = Savepoint, p.name()
	case p.accept("release"):
		s.Kind, s.Name = Release, p.savepoint()
	case p.accept("set"):
		p.set(s)
	case p.accept("reset"):
		if s.Kind, s.ToDefault = Reset, true; !p.accept("all") {
			s.Parameter = p.shownParameter("RESET")
		}
	case p.accept("show"):
		s.Kind, s.Parameter = Show, p.shownParameter("SHOW")
	default:
		return false
	}
	return true
}

func (p *parser) noise() {
	if !p.accept("transaction") {
		p.accept("work")
	}
}

func (p *parser) chain() bool {
	if !p.accept("and") {
		return false
	}
	no := p.accept("no")
	p.expect("chain")
	return !no
}

// savepoint reads a name after the optional word SAVEPOINT, which is itself a valid name.
func (p *parser) savepoint() string {
	if p.accept("savepoint") && p.statementEnds() {
		return "savepoint"
	}
	return p.name()
}

func (p *parser) statementEnds() bool {
	t := p.tokens[0]
	return t.class == end || t.class == symbol && t.text == ";"
}

func (p *parser) gid() string {
	t := p.tokens[0]
	if t.class != literal {
		p.expected("an identifier in single quotes")
	}
	p.next()
	return t.text
}

func (p *parser) modes(s *Statement) {
	for more := !p.statementEnds(); more && !p.err.Failed(); more = p.accept(",") || !p.statementEnds() {
		switch at := p.tokens[0]; {
		case p.accept("isolation"):
			p.expect("level")
			s.Level = p.level()
		case p.accept("read", "only"):
			s.ReadOnly, s.ReadWrite = true, false
		case p.accept("read"):
			p.expect("write")
			s.ReadOnly, s.ReadWrite = false, true
		case p.accept("not", "deferrable") && s.Kind != SetTransaction: // the default
		case at.class == word && (at.text == "deferrable" || at.text == "not"):
			p.unsupported(at, "DEFERRABLE")
		default:
			p.expected("ISOLATION LEVEL, READ ONLY or READ WRITE")
		}
	}
}

func (p *parser) level() Level {
	switch {
	case p.accept("read", "uncommitted"):
		return ReadUncommitted
	case p.accept("read", "committed"):
		return ReadCommitted
	case p.accept("repeatable", "read"):
		return RepeatableRead
	case !p.accept("serializable"):
		p.expected("READ UNCOMMITTED, READ COMMITTED, REPEATABLE READ or SERIALIZABLE")
	}
	return Serializable
}

func (s Statement) controlSQL() string {
	text := s.Kind.String()
	if s.Local {
		text += " LOCAL"
	}
	switch {
	case s.Start:
		return "START TRANSACTION" + s.modes()
	case s.Kind == Begin:
		return text + s.modes()
	case s.Kind == SetTransaction:
		return text + " TRANSACTION" + s.modes()
	case s.Kind == SetDefault:
		return text + " SESSION CHARACTERISTICS AS TRANSACTION" + s.modes()
	case s.Kind == Show || s.Kind == Reset:
		return text + " " + s.Parameter.String()
	case s.Kind == Set && s.ToDefault:
		return text + " " + s.Parameter.String() + " = DEFAULT"
	case s.Kind == Set:
		return text + " " + s.Parameter.String() + " = " + QuoteLiteral(s.Setting)
	case s.Kind >= Prepare:
		return text + " " + QuoteLiteral(s.Name)
	case s.Kind >= Savepoint:
		return text + " " + s.Name
	case s.Chain:
		return text + " AND CHAIN"
	}
	return text
}

// QuoteLiteral writes text as a string constant.
func QuoteLiteral(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }

func (s Statement) modes() (text string) {
	if s.Level != DefaultLevel {
		text = " ISOLATION LEVEL " + upper(s.Level.String())
	}
	if s.ReadOnly {
		text += " READ ONLY"
	}
	if s.ReadWrite {
		text += " READ WRITE"
	}
	return text
}
