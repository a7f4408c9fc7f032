package grading

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"quorumlab/protocols/analysis/export"
)

// table writes CSV for spreadsheets. Excel needs the byte order mark to recognize UTF-8.
func table(header []string, rows [][]any) string {
	var b strings.Builder
	b.WriteString("\ufeff")
	writeRow(&b, header, field)
	for _, row := range rows {
		writeRow(&b, row, field)
	}
	return b.String()
}

func writeRow[Cell any](b *strings.Builder, row []Cell, format func(any) string) {
	for i, cell := range row {
		if i > 0 {
			b.WriteByte(',')
		}
		b.WriteString(format(cell))
	}
	b.WriteString("\r\n")
}

// field formats a cell, which is a string, an int, or nil if it is blank.
func field(cell any) string {
	switch cell := cell.(type) {
	case string:
		return export.CSVField(cell)
	case int:
		return strconv.Itoa(cell)
	case nil:
		return ""
	}
	panic(fmt.Sprintf("a cell of type %T", cell))
}

// quotedField is like field, with the quotes that Blackboard requires around every cell.
func quotedField(cell any) string {
	f := field(cell)
	if strings.HasPrefix(f, `"`) {
		return f
	}
	return `"` + f + `"`
}

// converted matches what a spreadsheet would turn into a number, an English date or time, a boolean or an error value.
var converted = regexp.MustCompile(`(?i)^\s*(true|false|#[a-z/\d]+[!?]?)\s*$|^(` + dateParts + `)*\p{Nd}(` + dateParts + `)*$`)

const dateParts = `\PL|[etz年月日]|[ap]m?|jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?|oct(ober)?|nov(ember)?|dec(ember)?`

// nameAsText keeps a name such as 007 or May 5 as it is in a spreadsheet. [field] takes care of formulas.
func nameAsText(name string) string {
	if converted.MatchString(name) && !strings.HasPrefix(name, "'") {
		return "'" + name
	}
	return name
}
