package sql

import "slices"

// A Parameter is a run-time setting that the model has.
type Parameter int

// The parameters. AllParameters is the argument of RESET ALL.
const (
	AllParameters Parameter = iota
	LockTimeout
	StatementTimeout
	IdleInTransactionTimeout
	DeadlockTimeout
	DefaultIsolation
	DefaultReadOnly
	TransactionIsolation
	TransactionReadOnly
	MaxPreparedTransactions
	MaxPredLocksPerPage
)

var parameterNames = [...]string{"ALL", "lock_timeout", "statement_timeout", "idle_in_transaction_session_timeout", "deadlock_timeout",
	"default_transaction_isolation", "default_transaction_read_only", "transaction_isolation", "transaction_read_only",
	"max_prepared_transactions", "max_pred_locks_per_page"}

// String is the parameter's name.
func (p Parameter) String() string { return parameterNames[p] }

// ParameterNamed finds a parameter by name, in any case.
func ParameterNamed(name string) (Parameter, bool) {
	i := slices.Index(parameterNames[:], lower(name))
	return Parameter(max(i, 0)), i > 0
}

// parameter reads a parameter's name. Any other name may be one of PostgreSQL's, so it is refused as unsupported.
func (p *parser) parameter(command string) Parameter {
	at := p.tokens[0]
	if at.class != word && at.class != identifier {
		p.expected("a parameter")
	}
	p.next()
	parameter, ok := ParameterNamed(at.text)
	if !ok || p.accept(".") {
		p.unsupported(at, command+" "+p.source[at.from:at.to])
	}
	return parameter
}

func (p *parser) shownParameter(command string) Parameter {
	if p.accept("transaction", "isolation", "level") {
		return TransactionIsolation
	}
	return p.parameter(command)
}

func (p *parser) set(s *Statement) {
	if s.Local = p.accept("local"); !s.Local && p.tokens[0].text == "session" && p.tokens[1].text != "characteristics" {
		p.next()
	}
	switch at := p.tokens[0]; {
	case p.accept("transaction", "snapshot"):
		p.unsupported(at, "SET TRANSACTION SNAPSHOT")
	case p.accept("transaction"):
		s.Kind = SetTransaction
	case p.accept("session", "characteristics"):
		s.Kind = SetDefault
		p.expect("as", "transaction")
	default:
		s.Kind, s.Parameter = Set, p.parameter("SET")
		p.setting(s)
		return
	}
	if p.statementEnds() {
		p.expected("ISOLATION LEVEL, READ ONLY or READ WRITE")
	}
	p.modes(s)
}

// setting reads what follows the name in SET.
func (p *parser) setting(s *Statement) {
	if at := p.tokens[0]; p.accept("from", "current") {
		p.unsupported(at, "SET FROM CURRENT")
	} else if !p.accept("to") {
		p.expect("=")
	}
	if s.ToDefault = p.accept("default"); s.ToDefault {
		return
	}
	signed := p.accept("-")
	if signed {
		s.Setting = "-"
	}
	signed = signed || p.accept("+")
	switch at := p.tokens[0]; {
	case at.class == word && (at.text == "read" || at.text == "repeatable") && p.tokens[1].class == word: // PostgreSQL needs quotes here
		s.Setting = p.level().String()
	case at.class == end || at.class >= variable || signed && at.class != number || at.in(reserved) && !at.in("true false on "+functionNames):
		p.expected("a value")
	case at.class == number && p.tokens[1].class == word && p.tokens[1].from == at.to:
		p.fail(at, "42601", `trailing junk after numeric literal at or near "`+p.source[at.from:p.tokens[1].to]+`"`, "")
	default:
		s.Setting += at.text
		p.next()
	}
	if at := p.tokens[0]; p.accept(",") {
		p.unsupported(at, "a list of values")
	}
}
