package exercise

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// An access is what a command does to a part.
type access struct {
	verb       string // one of the constants below, or the command's own name
	table      string // in SQL
	key, value string // for a charge, the key is the order; for a SELECT, the value is the one that it looks for
	lock       string // the name of a lock that is taken or given up
	column     string // what a SQL statement returns: "id", "value", "count" or ""
	delta      int    // what a SQL statement adds to the row's value
	guarded    bool   // a SQL statement has a condition besides its key
}

const (
	reads   = "select"
	inserts = "insert"
	updates = "update"
	deletes = "delete"
	charges = "charge"
	refunds = "refund"
)

// accessOf describes a command, which may be nil.
func accessOf(p *plan.Plan, part *plan.Part, command any) (a access) {
	if command == nil {
		return a
	}
	field := func(name string) string { return fieldOf(command, name) }
	a = access{verb: engine.Hyphens(engine.KindOf(command)), table: field("table"), key: field("key") + field("order"),
		value: field("value") + field("set") + field("job"), lock: field("name")}
	switch a.verb {
	case "sql":
		return sqlAccess(field("text"))
	case "get", "gets", "list", reads:
		a.verb, a.column = reads, "value"
	case "put":
		a.verb = inserts
	}
	if isSQL(part) && a.table == "" {
		a.table, _, _ = strings.Cut(tablesOf(p, part)[0], ":")
	}
	a.delta, _ = strconv.Atoi(field("add"))
	least, _ := strconv.Atoi(field("min"))
	a.guarded = least != 0
	return a
}

func fieldOf(form any, name string) string {
	fields, _ := engine.Describe(form)
	if i := engine.FieldIndex(fields, name); i >= 0 {
		return fields[i].Value
	}
	return ""
}

func isSQL(part *plan.Part) bool { return part.Kind.Transaction != nil }

// tablesOf lists a SQL database's tables as they are declared: orders, stock:integer.
func tablesOf(p *plan.Plan, part *plan.Part) []string {
	return strings.Split(fieldOf(p.Settings.Params[part.Index], "tables"), ",")
}

// sqlAccess reads a statement that the engine has already parsed. Every table has the columns id and value.
func sqlAccess(text string) (a access) {
	words := sqlWords(text)
	after := func(phrase ...string) []string {
		for i := range words {
			if len(words)-i > len(phrase) && slices.Equal(words[i:i+len(phrase)], phrase) {
				return slices.Concat(words[i+len(phrase):], make([]string, 3))
			}
		}
		return make([]string, 3)
	}
	literal := func(word string) string {
		if _, text, ok := strings.Cut(word, "'"); ok {
			return text
		}
		return ""
	}
	a = access{verb: after()[0], table: after("from")[0], key: literal(after("id", "=")[0]), column: after("returning")[0]}
	switch a.verb {
	case reads:
		a.column, a.value = after(reads)[0], literal(after("value", "=")[0])
	case inserts:
		row := after("values")
		a.table, a.key, a.value = after("into")[0], literal(row[0]), literal(row[1])
	case updates:
		a.table, a.value = after(updates)[0], literal(after("set", "value", "=")[0])
	}
	a.guarded = slices.Contains(words, "and")
	if sum := after("set", "value", "="); sum[0] == "value" || sum[0] == a.table+".value" {
		a.delta, _ = strconv.Atoi(sum[1] + sum[2])
	}
	if a.column == "*" {
		a.column = "value"
	}
	return a
}

// sqlWords splits a statement into words in lower case, operators, and literals, which keep their opening quote.
func sqlWords(text string) (words []string) {
	for i, piece := range strings.Split(strings.ReplaceAll(strings.ReplaceAll(text, "‘", "'"), "’", "'"), "'") {
		if i%2 == 1 {
			words = append(words, "'"+piece)
			continue
		}
		for _, sign := range []string{"=", "+", "-"} {
			piece = strings.ReplaceAll(piece, sign, " "+sign+" ")
		}
		words = append(words, strings.FieldsFunc(strings.ToLower(piece), func(r rune) bool { return strings.ContainsRune(" \t(),;", r) })...)
	}
	return words
}

// only reports whether a text has a variable, and no other.
func only(text, variable string) bool {
	n := strings.Count(text, variable)
	return n > 0 && n == strings.Count(text, "$")
}
