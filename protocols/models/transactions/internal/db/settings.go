package db

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// The timeouts. The caller keeps the time: see Timeout, Expire and CheckDeadlock.
const (
	LockTimeout      = sql.LockTimeout
	StatementTimeout = sql.StatementTimeout
	IdleTimeout      = sql.IdleInTransactionTimeout
	DeadlockTimeout  = sql.DeadlockTimeout
)

// Timeouts has a duration for each timeout. 0 turns it off.
type Timeouts [DeadlockTimeout + 1]engine.Duration

// Settings are what a session has changed with SET. In the zero value, the server's settings apply.
type Settings struct {
	Level      sql.Level
	ReadOnly   bool
	Timeouts   Timeouts
	Overridden [len(Timeouts{})]bool
}

// Scoped are a session's settings, with what is needed to undo them. SET is transactional, and SET LOCAL ends with the transaction.
type Scoped struct {
	Current                 Settings
	AfterCommit, AfterAbort Settings
}

// finish ends a transaction's scope.
func (s *Scoped) finish(committed bool) {
	if s.Current = s.AfterAbort; committed {
		s.Current = s.AfterCommit
	}
	s.AfterCommit, s.AfterAbort = s.Current, s.Current
}

// change applies a SET. Outside a transaction block it commits at once.
func (s *Session) change(local bool, set func(*Settings)) {
	if set(&s.Settings.Current); !local {
		set(&s.Settings.AfterCommit)
	}
	if s.Status == Idle {
		s.Settings.finish(true)
	}
}

// Timeout returns a timeout's value in a session, or 0 if it is off.
func (d *DB) Timeout(session int, timeout sql.Parameter) engine.Duration {
	if s := d.Session(session); s != nil && s.Settings.Current.Overridden[timeout] {
		return s.Settings.Current.Timeouts[timeout]
	}
	return d.Options.Timeouts[timeout]
}

func (d *DB) defaultLevel(s *Session) sql.Level {
	switch {
	case s.Settings.Current.Level != sql.DefaultLevel:
		return s.Settings.Current.Level
	case d.Options.DefaultLevel != sql.DefaultLevel:
		return d.Options.DefaultLevel
	}
	return sql.ReadCommitted
}

// Setting returns a parameter's value in a session, as current_setting does.
func (d *DB) Setting(session int, name string) (string, sql.Error) {
	p, ok := sql.ParameterNamed(name)
	if !ok {
		return "", sql.Unsupported("the parameter " + name)
	}
	return d.show(d.Session(session), p), sql.Error{}
}

func (d *DB) show(s *Session, p sql.Parameter) string {
	level, readOnly := d.defaultLevel(s), s.Settings.Current.ReadOnly
	if t := d.Txn(s.Txn); t != nil && p >= sql.TransactionIsolation {
		level, readOnly = t.Level, t.ReadOnly
	}
	switch p {
	case sql.DefaultIsolation, sql.TransactionIsolation:
		return level.String()
	case sql.DefaultReadOnly, sql.TransactionReadOnly:
		if readOnly {
			return "on"
		}
		return "off"
	case sql.MaxPreparedTransactions:
		return strconv.Itoa(d.Options.MaxPrepared)
	case sql.MaxPredLocksPerPage:
		return strconv.Itoa(d.Options.MaxPredLocksPerPage)
	}
	return ShowDuration(d.Timeout(s.ID, p))
}

// set runs SET and RESET of a parameter, and returns its warning.
func (d *DB) set(s *Session, c *sql.Control) (warning string, err sql.Error) {
	if c.Local && s.Status == Idle {
		warning = "SET LOCAL can only be used in transaction blocks"
	}
	var level sql.Level
	var on, valid bool
	var duration engine.Duration
	switch p := c.Parameter; {
	case p == sql.MaxPreparedTransactions:
		err = sql.Error{Code: "55P02", Message: `parameter "` + p.String() + `" cannot be changed without restarting the server`}
	case p == sql.MaxPredLocksPerPage:
		err = sql.Error{Code: "55P02", Message: `parameter "` + p.String() + `" cannot be changed now`}
	case c.ToDefault && p >= sql.TransactionIsolation:
		err = sql.Unsupported("resetting " + p.String())
	case c.ToDefault:
	case p == sql.DefaultIsolation || p == sql.TransactionIsolation:
		if level, valid = sql.LevelNamed(c.Setting); !valid {
			err = invalidSetting(c, "Available values: serializable, repeatable read, read committed, read uncommitted.")
		}
	case p == sql.DefaultReadOnly || p == sql.TransactionReadOnly:
		if on, valid = parseSwitch(c.Setting); !valid {
			err = sql.Error{Code: invalidParameterValue, Message: `parameter "` + p.String() + `" requires a Boolean value`}
		}
	default:
		duration, err = parseTimeout(c)
	}
	switch {
	case err.Failed():
	case c.Parameter == sql.TransactionIsolation:
		err = d.setModes(d.Txn(s.Txn), &sql.Control{Level: level})
	case c.Parameter == sql.TransactionReadOnly:
		err = d.setModes(d.Txn(s.Txn), &sql.Control{ReadOnly: on, ReadWrite: !on})
	default:
		s.change(c.Local, func(to *Settings) {
			switch c.Parameter {
			case sql.AllParameters:
				*to = Settings{}
			case sql.DefaultIsolation:
				to.Level = level
			case sql.DefaultReadOnly:
				to.ReadOnly = on
			default:
				to.Timeouts[c.Parameter], to.Overridden[c.Parameter] = duration, !c.ToDefault
			}
		})
	}
	return warning, err
}

// setModes changes a transaction's level and access mode. Without a transaction it does nothing.
func (d *DB) setModes(t *Txn, c *sql.Control) sql.Error {
	if t == nil {
		return sql.Error{}
	}
	newLevel, writable := c.Level != sql.DefaultLevel && c.Level != t.Level, c.ReadWrite && t.ReadOnly
	switch {
	case newLevel && t.Command > 0:
		return sql.Error{Code: activeTransaction, Message: "SET TRANSACTION ISOLATION LEVEL must be called before any query"}
	case newLevel && len(t.Savepoints) > 0:
		return sql.Error{Code: activeTransaction, Message: "SET TRANSACTION ISOLATION LEVEL must not be called in a subtransaction"}
	case writable && len(t.Savepoints) > 0:
		return sql.Error{Code: activeTransaction, Message: "cannot set transaction read-write mode inside a read-only transaction"}
	case writable && t.Command > 0:
		return sql.Error{Code: activeTransaction, Message: "transaction read-write mode must be set before any query"}
	case newLevel:
		d.setLevel(t, c.Level)
	}
	t.ReadOnly = c.ReadOnly || t.ReadOnly && !c.ReadWrite
	return sql.Error{}
}

func invalidSetting(c *sql.Control, hint string) sql.Error {
	return sql.Error{Code: invalidParameterValue, Message: `invalid value for parameter "` + c.Parameter.String() + `": "` + c.Setting + `"`, Hint: hint}
}

// parseSwitch reads a Boolean setting. Any unique prefix of a word will do.
func parseSwitch(text string) (on, valid bool) {
	for i, word := range [...]string{"false", "true", "no", "yes", "off", "on", "0", "1"} {
		if n := len(text); n > 0 && n <= len(word) && text != "o" && text != "O" && engine.Fold(text) == word[:n] {
			return i%2 == 1, true
		}
	}
	return false, false
}

type timeUnit struct {
	name string
	size engine.Duration
}

var timeUnits = [...]timeUnit{{"d", 24 * engine.Hour}, {"h", engine.Hour}, {"min", engine.Minute}, {"s", engine.Second},
	{"ms", engine.Millisecond}, {"us", engine.Microsecond}}

// ShowDuration prints a timeout as SHOW does, in the largest unit that divides it.
func ShowDuration(d engine.Duration) string {
	if d == 0 {
		return "0"
	}
	u := timeUnits[slices.IndexFunc(timeUnits[:], func(u timeUnit) bool { return d%u.size == 0 })]
	return strconv.FormatInt(int64(d/u.size), 10) + u.name
}

// parseTimeout reads a number and a unit, which is milliseconds by default. As in PostgreSQL, a fraction is rounded to the next smaller
// unit, and then to milliseconds.
func parseTimeout(c *sql.Control) (engine.Duration, sql.Error) {
	const digits, most = "0123456789", 1<<31 - 1
	text, negative := strings.CutPrefix(strings.TrimPrefix(strings.TrimSpace(c.Setting), "+"), "-")
	unit := strings.TrimLeft(text, digits+".")
	whole, fraction, _ := strings.Cut(text[:len(text)-len(unit)], ".")
	n, err := strconv.ParseInt(whole+fraction, 10, 64)
	u := slices.IndexFunc(timeUnits[:], func(u timeUnit) bool { return u.name == strings.TrimSpace(unit) })
	switch {
	case whole+fraction == "":
		return 0, invalidSetting(c, "")
	case err != nil || len(whole) > 12 || len(fraction) > 4 || len(whole) > 1 && whole[0] == '0' || strings.IndexAny(unit, "eExX") == 0:
		return 0, sql.Unsupported("this form of number") // such as octal, hexadecimal or an exponent
	case u < 0 && unit != "":
		return 0, invalidSetting(c, `Valid units for this parameter are "us", "ms", "s", "min", "h", and "d".`)
	}
	size, grain, scale := int64(engine.Millisecond), int64(engine.Millisecond), int64(1)
	if u >= 0 {
		size, grain = int64(timeUnits[u].size), int64(timeUnits[min(u+1, len(timeUnits)-1)].size)
	}
	for range fraction {
		scale *= 10
	}
	ms := int64(most + 1)
	if n/scale <= most*int64(engine.Millisecond)/size {
		ms = roundToEven(roundToEven(n*(size/grain), scale)*grain, int64(engine.Millisecond))
	}
	if ms > most {
		return 0, invalidSetting(c, "Value exceeds integer range.")
	}
	least := int64(0)
	if c.Parameter == DeadlockTimeout {
		least = 1
	}
	if negative {
		ms = -ms
	}
	if ms < least {
		return 0, sql.Error{Code: invalidParameterValue,
			Message: say.Sprintf(`%d ms is outside the valid range for parameter "%s" (%d .. %d)`, ms, c.Parameter.String(), least, most)}
	}
	return engine.Duration(ms) * engine.Millisecond, sql.Error{}
}

// roundToEven divides, and rounds a tie to the even quotient.
func roundToEven(n, divisor int64) int64 {
	q, twice := n/divisor, 2*(n%divisor)
	if twice > divisor || twice == divisor && q%2 == 1 {
		q++
	}
	return q
}
