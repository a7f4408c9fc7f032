package sql

import (
	"slices"
	"strings"
	"testing"
)

var (
	accounts = Table{Name: "accounts", Key: "name", Value: "balance"}
	doctors  = Table{Name: "doctors", Key: "name", Value: "on_call", Boolean: true}
	numbered = Table{Name: "test", Key: "id", Value: "value", IntKey: true}
	orders   = Table{Name: "orders", Key: "id", Value: "value", Text: true, Prefix: "orders/"}
)

var valid = []struct {
	table      Table
	text, want string
}{
	{accounts, "begin;", "BEGIN"},
	{accounts, "Start Transaction read only, isolation level repeatable read", "START TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY"},
	{accounts, "set transaction isolation level serializable; -- T1", "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE"},
	{accounts, "set transaction read write", "SET TRANSACTION READ WRITE"},
	{accounts, "set default_transaction_isolation to 'Repeatable Read'", "SET default_transaction_isolation = 'Repeatable Read'"},
	{accounts, "set session characteristics as transaction isolation level serializable", "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE"},
	{accounts, "show transaction isolation level", "SHOW transaction_isolation"},
	{accounts, "abort", "ROLLBACK"},
	{accounts, "end work", "COMMIT"},
}

func TestParseAndPrint(t *testing.T) {
	for _, c := range valid {
		s, err := Parse(c.text, c.table)
		if got := s.SQL(c.table); err.Failed() || got != c.want {
			t.Errorf("%s: got %s (%v), want %s", c.text, got, err, c.want)
		}
		if again, err := Parse(c.want, c.table); err.Failed() || again.SQL(c.table) != c.want {
			t.Errorf("%s parses as %+v (%v), want %+v", c.want, again, err, s)
		}
	}
}

func TestSplit(t *testing.T) {
	got := Split("begin;; -- first; of two\n insert into t values ('a;b', 1) ;\ncommit")
	if want := []string{"begin", "insert into t values ('a;b', 1)", "commit"}; !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestInterpolate(t *testing.T) {
	value := func(name string) (string, bool) { return "-5", name == "x" }
	if got, err := Interpolate("set v = $x-:x where k = ':x'", value); err.Failed() || got != "set v = -5- -5 where k = ':x'" {
		t.Errorf("got %q, %v", got, err)
	}
	if _, err := Interpolate("set v = :y", value); err.Position != 9 || !strings.Contains(err.Message, `"y"`) {
		t.Errorf("got %#v", err)
	}
}
