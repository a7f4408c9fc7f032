package sql

import "strings"

// The control statements, which access no table.
const (
	Begin Kind = iota + 1
	SetTransaction
	SetDefault // SET default_transaction_isolation
	Show       // SHOW transaction_isolation
	Commit
	Rollback
)

func (k Kind) controlName() string {
	return [...]string{"", "BEGIN", "SET", "SET", "SHOW", "COMMIT", "ROLLBACK"}[k]
}

// Control holds the arguments of a control statement.
type Control struct {
	Level               Level // Begin, SetTransaction, SetDefault
	ReadOnly, ReadWrite bool  // Begin, SetTransaction
}

// Locking is the locking clause of a SELECT.
type Locking struct {
	ForUpdate, SkipLocked bool
}

// Locks reports whether there is a locking clause.
func (l Locking) Locks() bool { return l.ForUpdate }

// Clause is the lock's strength, as error messages name it.
func (l Locking) Clause() string { return "FOR UPDATE" }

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
	case p.accept("begin"), p.accept("start", "transaction"):
		s.Kind = Begin
		p.noise()
		p.modes(s)
	case p.accept("commit"), p.accept("end"):
		s.Kind = Commit
		p.noise()
	case p.accept("rollback"), p.accept("abort"):
		s.Kind = Rollback
		p.noise()
	case p.accept("set"):
		p.set(s)
	case p.accept("show"):
		s.Kind = Show
		if !p.accept("transaction", "isolation", "level") {
			p.expect("transaction_isolation")
		}
	default:
		return false
	}
	return true
}

// locking reads a locking clause, if one comes next.
func (p *parser) locking(s *Statement) bool {
	if !p.accept("for") {
		return false
	}
	p.expect("update")
	s.ForUpdate, s.SkipLocked = true, p.accept("skip", "locked")
	return true
}

func (p *parser) noise() {
	if !p.accept("transaction") {
		p.accept("work")
	}
}

func (p *parser) modes(s *Statement) {
	for {
		switch {
		case p.accept("isolation"):
			p.expect("level")
			s.Level = p.level()
		case p.accept("read", "only"):
			s.ReadOnly, s.ReadWrite = true, false
		case p.accept("read", "write"):
			s.ReadOnly, s.ReadWrite = false, true
		default:
			if p.tokens[0].class == word {
				p.expected("ISOLATION LEVEL, READ ONLY or READ WRITE")
			}
			return
		}
		p.accept(",")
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

func (p *parser) set(s *Statement) {
	switch {
	case p.accept("transaction"):
		s.Kind = SetTransaction
		if p.tokens[0].class != word {
			p.expected("ISOLATION LEVEL, READ ONLY or READ WRITE")
		}
		p.modes(s)
		return
	case p.accept("session", "characteristics", "as", "transaction", "isolation", "level"):
		s.Kind, s.Level = SetDefault, p.level()
		return
	case p.accept("default_transaction_isolation"):
		s.Kind = SetDefault
	case p.accept("transaction_isolation"):
		s.Kind = SetTransaction
	default:
		p.expected("TRANSACTION or default_transaction_isolation")
	}
	if !p.accept("to") {
		p.expect("=")
	}
	if level, ok := LevelNamed(p.tokens[0].text); ok && p.tokens[0].class == literal {
		s.Level = level
		p.next()
	} else {
		s.Level = p.level()
	}
}

func (s Statement) controlSQL() string {
	switch s.Kind {
	case Begin:
		return "BEGIN" + s.modes()
	case SetTransaction:
		return "SET TRANSACTION" + s.modes()
	case SetDefault:
		return "SET default_transaction_isolation = '" + s.Level.String() + "'"
	case Show:
		return "SHOW transaction_isolation"
	}
	return s.Kind.String()
}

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
