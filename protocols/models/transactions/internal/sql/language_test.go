package sql

import (
	"slices"
	"strings"
	"testing"
)

func mustParse(t testing.TB, text string, tables ...Table) Statement {
	t.Helper()
	s, err := Parse(text, tables...)
	if err.Failed() {
		t.Fatalf("%s: %v", text, err)
	}
	return s
}

func TestWhichConditionsUseTheIndex(t *testing.T) {
	pairs := mustParse(t, "create table pairs (a int, b text, primary key (a, b))").Schema
	keyless := mustParse(t, "create table keyless (id int)").Schema
	for _, c := range []struct {
		text, keys string
		filters    bool
	}{
		{"test where id = 1", "1", false},
		{"test where 1 + 1 = id and true", "2", false},
		{"test where value > 0 and (id in (10, '9', 10, null) and value < 9)", "9 10", true},
		{"test where id = 1.0", "", true},
		{"test where id = 1 or id = 2", "", true},
		{"test where id >= 1", "", true},
		{"test where id not in (1, 2)", "", true},
		{"test where id = value", "", true},
		{"test order by id", "", false},
		{"orders where id = ‘Zoë’", "orders/Zoë", false},
		{"pairs where b = 'x|y' and a in (10, 9)", `pairs/9|x\!y pairs/10|x\!y`, false},
		{"pairs where a = 1", "", true},
		{"keyless where id = 1", "", true},
	} {
		w := mustParse(t, "select *\r\nfrom\u00a0"+c.text, numbered, orders, pairs, keyless).Where
		if keys := strings.Join(w.Keys, " "); keys != c.keys || w.Filters() != c.filters || w.Never {
			t.Errorf("%s: got the keys %q, Filters %t and Never %t", c.text, keys, w.Filters(), w.Never)
		}
	}
	if w := mustParse(t, "delete from test where id = null", numbered).Where; !w.Never || w.Covers("1") {
		t.Errorf("a condition that is NULL scans the table: %+v", w)
	}
}

// The anomaly checker asks whether a write would have changed a statement's outcome.
func TestARowThatMakesTheConditionFailMatches(t *testing.T) {
	w := mustParse(t, "select * from test where 10 / value = 1", numbered).Where
	if ok, err := w.Test(Row{Key: "1"}); ok || err.Code != "22012" || !w.Matches("1", 0, "") || w.Matches("1", 2, "") {
		t.Errorf("got %t, %v", ok, err)
	}
}

func TestLimits(t *testing.T) {
	nested := func(n int, before, after string) string {
		return "select " + strings.Repeat(before, n) + "on_call" + strings.Repeat(after, n) + " from doctors"
	}
	for text, limit := range map[string]string{
		strings.Repeat("(", 1<<20):                        "a statement of more than 2000 bytes",
		nested(900, "(", ")"):                             "an expression of more than 100 levels",
		nested(400, "not ", ""):                           "an expression of more than 100 levels",
		nested(900, "", "+1"):                             "an expression of more than 100 levels",
		nested(45, "(", " between true and true)"):        "a statement of more than 4000 terms",
		nested(45, "(", " in (on_call, on_call))"):        "a statement of more than 4000 terms",
		"select 1e99999999999999999999":                   "a number of more than 200 digits",
		"select 1e150 * 1e150":                            "a number of more than 200 digits",
		"select round(1, 2147483647)":                     "a number of more than 200 digits",
		"create table u (" + strings.Repeat("a int,", 17): "a table of more than 16 columns",
	} {
		if _, err := Parse(text, doctors); !err.Unmodeled() || !strings.HasPrefix(err.Message, limit) {
			t.Errorf("%.40s: got %v, want %s", text, err, limit)
		}
	}
}

func TestARefusalNamesTheConstructAndItsPosition(t *testing.T) {
	_, err := Check("select 'é' from accounts join doctors using (name)")
	if want := (Error{Code: "0A000", Message: "a join is not supported by this model", Position: 26}); err != want {
		t.Errorf("got %#v", err)
	}
}

func TestNamesSurviveAnErrorInBinding(t *testing.T) {
	s, err := Parse("insert into a select * from b")
	if err.Code != "42P01" || s.Kind != Insert || !slices.Equal(s.Names, []string{"a", "b"}) {
		t.Errorf("got %v, %v and %v", s.Kind, s.Names, err)
	}
}

func TestAPresetTableCanHaveAnyName(t *testing.T) {
	for _, name := range []string{"order", "user", "pg_jobs", "id_seq"} {
		table := Table{Name: name, Key: "id", Value: "value"}
		mustParse(t, "select * from "+name+" order by id", table)
		mustParse(t, "insert into "+name+" values ('a', 1) on conflict (id) do update set value = "+name+".value + 1", table)
	}
}

func BenchmarkParse(b *testing.B) {
	for b.Loop() {
		mustParse(b, "SELECT value FROM orders WHERE id = 'k17'", orders)
		mustParse(b, "UPDATE accounts SET balance = balance - 1 WHERE name = 'alice'", accounts)
		mustParse(b, "INSERT INTO orders VALUES ('k17', 'paid') ON CONFLICT DO NOTHING", orders)
	}
}
