package transactions

import (
	"slices"
	"strings"
	"unicode/utf8"

	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// describes reports whether a line is \d or \dt. They need the catalog, so the server answers them.
func describes(line string) bool {
	name := strings.TrimSuffix(metaName(line), "+")
	return name == `\d` || name == `\dt`
}

// describe returns the output of \d or \dt. Without a name, \d describes every table, where psql would list them.
func describe(line string, tables db.Catalog) string {
	command, name, _ := strings.Cut(plainLine(line), " ")
	if name = strings.Trim(name, ` "`); name != "" {
		tables = slices.DeleteFunc(slices.Clone(tables), func(t sql.Table) bool { return !strings.EqualFold(t.Name, strings.TrimPrefix(name, "public.")) })
	}
	switch {
	case len(tables) == 0 && name != "":
		return `Did not find any relation named "` + name + `".`
	case len(tables) == 0:
		return "Did not find any relations."
	case strings.HasPrefix(command, `\dt`):
		var cells [][]string
		for _, t := range tables {
			cells = append(cells, []string{"public", t.Name, "table", "postgres"})
		}
		order.Sort(len(cells), func(i, j int) bool { return cells[i][1] < cells[j][1] }, func(i, j int) { cells[i], cells[j] = cells[j], cells[i] })
		return titled("List of relations", []string{"Schema", "Name", "Type", "Owner"}, cells) + "\n" + rowsFooter(len(cells))
	}
	var texts []string
	for _, t := range tables {
		texts = append(texts, definition(t))
	}
	return strings.Join(texts, "\n")
}

// definition describes a table. It leaves out psql's column Collation, and Default if that is empty, since a console is narrow.
func definition(t sql.Table) string {
	header, columns := []string{"Column", "Type", "Nullable"}, t.Columns()
	if slices.ContainsFunc(columns, func(c sql.Column) bool { return c.DefaultText != "" }) {
		header = append(header, "Default")
	}
	var cells [][]string
	for _, c := range columns {
		row := []string{c.Name, c.TypeName(), "", c.DefaultText}
		if c.NotNull {
			row[2] = "not null"
		}
		cells = append(cells, row[:len(header)])
	}
	text := titled(`Table "public.`+t.Name+`"`, header, cells)
	if t.HasKey() {
		text += "\nIndexes:\n" + `    "` + t.KeyName() + `" PRIMARY KEY, btree (` + keyHeader(t) + ")"
	}
	if t.Definition != nil && t.Definition.Checks != nil {
		text += "\nCheck constraints:"
		for _, c := range t.Definition.Checks {
			text += "\n" + `    "` + c.Name + `" CHECK (` + plainLine(c.Text) + ")"
		}
	}
	return text
}

// keyHeader lists the columns of a table's primary key.
func keyHeader(t sql.Table) string {
	var names []string
	for _, i := range t.KeyColumns() {
		names = append(names, t.Columns()[i].Name)
	}
	return strings.Join(names, ", ")
}

// titled is a grid of text under a centered title.
func titled(title string, columns []string, cells [][]string) string {
	lines := grid(columns, cells, make([]bool, len(columns)))
	return strings.Repeat(" ", max(0, len(lines[1])-utf8.RuneCountInString(title))/2) + title + "\n" + strings.Join(lines, "\n")
}
