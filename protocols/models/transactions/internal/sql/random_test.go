package sql

import (
	"flag"
	"fmt"
	"maps"
	"math/rand"
	"slices"
	"strings"
	"testing"
)

var (
	randomCount = flag.Int("random", 3000, "how many random statements of each kind to try")
	randomSeed  = flag.Int64("seed", 1, "the seed of the random statements")
)

// grammar generates statements on the table t. A capital letter after # is a rule: Number, Text, Boolean, Any, and so on.
var grammar = map[byte][]string{
	'Q': {"select #A, #A from t", "select #A", "select id from t where #B", "select id, #A from t order by 2 #D, id limit 3",
		"select #G, #G from t where #B", "select #A, #G from t group by 1 order by 1 #D", "select distinct #A from t order by 1 #D",
		"select ok from t group by ok having #G > #N order by ok", "update t set #C = #A where #B returning *", "delete from t where #B returning id",
		"insert into t (id, #C) values (4, #A) returning *", "select id from t where id in (#N, #N) and #B"},
	'A': {"#N", "#N", "#T", "#B"},
	'C': {"n", "s", "big", "price", "x", "name", "code", "ok"},
	'D': {"", "desc", "nulls first", "desc nulls last"},
	'G': {"count(*)", "count(#A)", "count(distinct #A)", "sum(#N)", "avg(#N)", "min(#A)", "max(#A)", "sum(distinct #N)"},
	'N': {"#n", "#N + #N", "#N - #N", "#N * #N", "#N / #N", "#N % #N", "(#N)", "- #N", "abs(#N)", "round(#N, 1)", "coalesce(#N, #N)", "nullif(#N, #N)",
		"greatest(#N, #N)", "case when #B then #N else #N end", "case #N when #N then #N end", "(#A)::int", "(#N)::numeric(6,2)", "(#N)::smallint", "length(#T)"},
	'n': {"id", "n", "s", "big", "price", "x", "0", "1", "2", "3", "10", "-1", "0.5", "2.50", "0.00007", "99999.999", "1e3", "2147483647", "-9223372036854775808", "null", "'2'"},
	'T': {"#t", "#t", "#T || #A", "upper(#T)", "(#A)::text", "(#A)::varchar(2)", "least(#T, #T)", "case when #B then #T end"},
	't': {"name", "code", "'a'", "'ann'", "''", "'%n'", "'_o%'", "'12'", "null"},
	'B': {"#b", "#N #O #N", "#N #O #N", "#T #O #T", "(#B)", "(#B) #O (#B)", "#B and #B", "#B or #B", "not #B", "#A is null", "#B is not true", "#N in (#N, #N)",
		"#N not in (#N, #N, #N)", "#T in (#T)", "#N between #N and #N", "#T not between #T and #T", "#T like #T", "#T not ilike #T", "#N is distinct from #N"},
	'b': {"ok", "ok", "true", "false", "null", "'t'", "id = 1"},
	'O': {"=", "<>", "<", "<=", ">", ">="},
}

func generate(r *rand.Rand, rule byte, depth int) string {
	if strings.IndexByte("NTB", rule) >= 0 {
		if r.Intn(60) == 0 {
			rule = "NTB"[r.Intn(3)] // probably the wrong type
		}
		if r.Intn(5) < depth {
			rule |= 0x20
		}
		depth += 2
	}
	parts := strings.Split(grammar[rule][r.Intn(len(grammar[rule]))], "#")
	for i, part := range parts[1:] {
		parts[i+1] = generate(r, part[0], depth) + part[1:]
	}
	return strings.Join(parts, "")
}

func words(text string) (all []string) {
	for _, t := range scan(text) {
		all = append(all, text[t.from:t.to])
	}
	return all
}

// mistype drops, adds, replaces or swaps a token.
func mistype(r *rand.Rand, text string, vocabulary []string) string {
	w, other := words(text), vocabulary[r.Intn(len(vocabulary))]
	switch i := 1 + r.Intn(max(1, len(w)-1)); r.Intn(5) {
	case 0:
		w = slices.Delete(w, i, min(i+1, len(w)))
	case 1:
		w = slices.Insert(w, i, other)
	case 2:
		w[i] = other
	case 3:
		w[i], w[min(i+1, len(w)-1)] = w[min(i+1, len(w)-1)], w[i]
	default:
		w = append(w[:i], other)
	}
	return strings.Join(w, " ")
}

// agreement classifies the model's answer.
func agreement(got, want answer) (verdict string, ok bool) {
	sorted := func(a answer) string {
		slices.SortFunc(a.cells, slices.Compare)
		return a.String()
	}
	switch {
	case got.err.Unmodeled():
		return "0A000", true
	case got.String() == want.String() && got.err.Failed():
		return "same error", true
	case got.String() == want.String():
		return "same result", true
	case got.err.Failed() && got.err.Code == want.err.Code:
		return "same SQLSTATE", true
	case sorted(got) == sorted(want):
		return "same rows in another order", true
	}
	return "different", false
}

// Random and mistyped statements never panic. With -postgres, they are compared with the server. About one generated statement in
// 3000 differs: PostgreSQL's plan decides whether a term that overflows or divides by zero is evaluated for a row.
func TestRandomStatements(t *testing.T) {
	var live *server
	if *address != "" {
		live = connect(t)
	}
	var corpus [][]string
	vocabulary := strings.Fields(reserved + " " + needAS)
	for _, r := range slices.Concat(recordings(t, "testdata/modeled.txt", nil, false), recordings(t, "testdata/unmodeled.txt", nil, true)) {
		if last := r.statements[len(r.statements)-1]; scan(last)[0].in("select insert update delete") || strings.HasPrefix(last, "create table u") {
			corpus, vocabulary = append(corpus, r.statements), append(vocabulary, words(last)...)
		}
	}
	r, counts := rand.New(rand.NewSource(*randomSeed)), map[string]int{}
	try := func(kind string, statements ...string) {
		d := newDatabase()
		if got := d.answer(statements); live != nil && !strings.Contains(statements[len(statements)-1], ";") {
			want := live.answer(statements, d.usedIndex)
			verdict, ok := agreement(got, want)
			if counts[kind+": "+verdict]++; !ok {
				t.Errorf("%s\n got %s\nwant %s", strings.Join(statements, "; "), got, want)
			}
		}
	}
	for range *randomCount {
		try("generated", generate(r, 'Q', 0))
		statements := slices.Clone(corpus[r.Intn(len(corpus))])
		statements[len(statements)-1] = mistype(r, statements[len(statements)-1], vocabulary)
		try("mistyped", statements...)
	}
	for _, verdict := range slices.Sorted(maps.Keys(counts)) {
		t.Log(fmt.Sprint(counts[verdict], " ", verdict))
	}
}
