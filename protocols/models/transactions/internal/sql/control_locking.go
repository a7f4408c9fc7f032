package sql

// A LockMode is the strength of a row lock. The zero value is no lock.
type LockMode int

// The row lock modes, weakest first. DELETE and a change of the key take ForUpdate, and any other UPDATE takes ForNoKeyUpdate.
const (
	ForKeyShare LockMode = iota + 1
	ForShare
	ForNoKeyUpdate
	ForUpdate
)

// String is the mode's locking clause.
func (m LockMode) String() string {
	return [...]string{"", "FOR KEY SHARE", "FOR SHARE", "FOR NO KEY UPDATE", "FOR UPDATE"}[m]
}

// Conflicts reports whether two transactions can't hold the modes on one row together.
func (m LockMode) Conflicts(other LockMode) bool { return m+other > 2*ForShare }

// Locking is the locking clause of a SELECT.
type Locking struct {
	Mode               LockMode
	NoWait, SkipLocked bool
}

// Locks reports whether there is a locking clause.
func (l Locking) Locks() bool { return l.Mode != 0 }

// Clause is the lock's strength, as error messages name it.
func (l Locking) Clause() string { return l.Mode.String() }

// locking reads the locking clauses that come next. Of several, the strongest mode counts, and NOWAIT overrides SKIP LOCKED.
func (p *parser) locking(s *Statement) bool {
	if p.accept("for", "read", "only") {
		return false
	}
	found := false
	for p.accept("for") {
		mode := p.lockMode()
		for more := p.accept("of"); more; more = p.accept(",") {
			if at, name := p.tokens[0], p.name(); p.accept(".") {
				p.fail(at, "42601", mode.String()+" must specify unqualified relation names", "")
			} else if name != s.Alias {
				p.fail(at, "42P01", `relation "`+name+`" in `+mode.String()+" clause not found in FROM clause", "")
			}
		}
		if p.accept("skip") {
			p.expect("locked")
			s.SkipLocked = true
		} else if p.accept("nowait") {
			s.NoWait = true
		}
		s.Mode, s.SkipLocked, found = max(s.Mode, mode), s.SkipLocked && !s.NoWait, true
	}
	return found
}

func (p *parser) lockMode() LockMode {
	switch {
	case p.accept("share"):
		return ForShare
	case p.accept("key"):
		p.expect("share")
		return ForKeyShare
	case p.accept("no"):
		p.expect("key", "update")
		return ForNoKeyUpdate
	}
	p.expect("update")
	return ForUpdate
}
