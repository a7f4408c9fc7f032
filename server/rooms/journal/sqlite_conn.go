package journal

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/ncruces/go-sqlite3"
)

// rowMax is more than the size of any row. It keeps a damaged length from exhausting a connection's memory.
const rowMax = 4 << 20

// A connection is a session of SQLite that compiles each statement once. It is for one goroutine at a time.
type connection struct {
	*sqlite3.Conn
	statements map[string]*sqlite3.Stmt
}

// How a connection opens its file, as parameters of a SQLite URI.
const (
	readWrite = "mode=rw"
	readOnly  = "mode=ro"     // never moves the WAL into the database, or deletes it
	ignoreWAL = "immutable=1" // creates no file either
)

// connect opens a database that exists. The WAL gets its permissions.
func connect(path, access, pragmas string) (*connection, error) {
	name := strings.ReplaceAll(url.QueryEscape(filepath.ToSlash(path)), "+", "%20")
	if access == readWrite {
		access += "&modeof=" + name
	}
	conn, err := sqlite3.Open("file:" + name + "?" + access)
	if err != nil {
		return nil, explain(err)
	}
	c := &connection{conn, map[string]*sqlite3.Stmt{}}
	conn.Limit(sqlite3.LIMIT_LENGTH, rowMax)
	if err := conn.Exec(pragmas); err != nil {
		c.close()
		return nil, explain(err)
	}
	return c, nil
}

func (c *connection) close() {
	for _, statement := range c.statements {
		statement.Close()
	}
	c.Close()
}

// explain adds the journal's error to one of SQLite's.
func explain(err error) error {
	switch {
	case errors.Is(err, sqlite3.FULL), errors.Is(err, syscall.ENOSPC):
		return ErrStoreFull
	case errors.Is(err, sqlite3.CORRUPT), errors.Is(err, sqlite3.NOTADB), errors.Is(err, sqlite3.IOERR_DATA), errors.Is(err, sqlite3.TOOBIG),
		errors.Is(err, sqlite3.IOERR_SHORT_READ):
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if code, ok := errors.AsType[sqlite3.ExtendedErrorCode](err); ok { // the message alone doesn't say which kind of I/O error it is
		return fmt.Errorf("%w (code %d)", err, code)
	}
	return err
}

func (c *connection) exec(sql string, args ...any) error { return c.query(sql, args, nil, nil) }

func (c *connection) query(sql string, args, columns []any, each func() error) (err error) {
	statement := c.statements[sql]
	if statement == nil {
		statement, _, err = c.Prepare(strings.ReplaceAll(sql, "$", "?")) // SQLite would number $2 by where it first appears
		if err != nil {
			return explain(err)
		}
		c.statements[sql] = statement
	}
	defer statement.Reset()
	for i, arg := range args {
		if err := bind(statement, i+1, arg); err != nil {
			return fmt.Errorf("journal: can't store this value: %v", err)
		}
	}
	for err == nil && statement.Step() {
		scan(statement, columns)
		if each != nil {
			err = each()
		}
	}
	return cmp.Or(err, explain(statement.Err()))
}

func bind(statement *sqlite3.Stmt, i int, arg any) error {
	switch arg := arg.(type) {
	case string:
		return statement.BindText(i, arg)
	case []byte:
		return statement.BindBlob(i, arg)
	}
	return statement.BindInt64(i, arg.(int64))
}

func scan(statement *sqlite3.Stmt, columns []any) {
	for i, column := range columns {
		switch column := column.(type) {
		case *string:
			*column = statement.ColumnText(i)
		case *[]byte:
			*column = statement.ColumnBlob(i, []byte{})
		default:
			*column.(*int64) = statement.ColumnInt64(i)
		}
	}
}

// lock has nothing to wait for, because there is one writer.
func (*connection) lock(string, string) (int64, error) { return time.Now().UnixMicro(), nil }

func (*connection) announce(string, stored) error { return nil }

// commits returns the number of transactions that the database has had.
func (c *connection) commits() (n int64, _ error) {
	stored := int64(format)
	err := c.query(`SELECT format, commits FROM store`, nil, []any{&stored, &n}, nil)
	return n, cmp.Or(err, checkFormat(stored))
}
