package transactions

import (
	"slices"
	"strings"
	"unicode/utf8"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A transcript is the end of what psql has printed, with VERBOSITY set so that errors show their SQLSTATE.
type transcript []engine.ConsoleLine

const maxTranscript = 80 // lines

func (t *transcript) add(line engine.ConsoleLine) {
	for _, text := range strings.Split(line.Text, "\n") {
		if len(*t) == maxTranscript {
			*t = slices.Delete(*t, 0, 1)
		}
		*t = append(*t, engine.ConsoleLine{Prompt: line.Prompt, Text: shorten(plainLine(text), sql.MaxLength+10), Error: line.Error})
		line.Prompt = strings.Replace(line.Prompt, "=", "-", 1)
	}
}

func (t *transcript) print(text string) { t.add(engine.ConsoleLine{Text: text}) }
func (t *transcript) fault(text string) { t.add(engine.ConsoleLine{Text: text, Error: true}) }

func (t *transcript) echo(prompt, line string) {
	t.add(engine.ConsoleLine{Prompt: prompt, Text: terminated(line)})
}

// terminated returns a line as it is typed.
func terminated(line string) string {
	if isMeta(line) {
		return line
	}
	return line + ";"
}

// caretContext is how many characters of a statement are shown on each side of an error's position.
const caretContext = 28

// error prints an error in a statement.
func (t *transcript) error(e sql.Error, statement string) {
	t.fault("ERROR:  " + e.Code + ": " + e.Message)
	if runes := []rune(statement); e.Position > 0 && e.Position <= len(runes)+1 {
		before, after := string(runes[:e.Position-1]), string(runes[e.Position-1:])
		label := say.Sprintf("LINE %d: ", strings.Count(before, "\n")+1)
		after, _, _ = strings.Cut(after, "\n")
		left, right := []rune(plainLine(before[strings.LastIndexByte(before, '\n')+1:])), []rune(after)
		if len(left) > caretContext+3 {
			label, left = label+"...", left[len(left)-caretContext:]
		}
		if len(right) > caretContext+3 {
			after = string(right[:caretContext]) + "..."
		}
		t.fault(label + string(left) + after + "\n" + strings.Repeat(" ", len(label)+len(left)) + "^")
	}
	if e.Detail != "" {
		t.fault("DETAIL:  " + e.Detail)
	}
	if e.Hint != "" {
		t.fault("HINT:  " + e.Hint)
	}
}

// table prints a result.
func (t *transcript) table(r *Rows) {
	t.print(strings.Join(append(grid(r.Columns, r.Cells, r.Numeric), rowsFooter(len(r.Cells))), "\n"))
}

func rowsFooter(n int) string { return "(" + say.Count(n, "row", "rows") + ")" }

// grid lays out rows in psql's aligned format. Numbers are aligned to the right, and NULL is blank.
func grid(columns []string, cells [][]string, numeric []bool) []string {
	lines, rule := make([]string, 1+len(cells)), ""
	for i, name := range columns {
		width := utf8.RuneCountInString(plainLine(name))
		for _, row := range cells {
			width = max(width, utf8.RuneCountInString(plainLine(row[i])))
		}
		pad := func(line int, text string, halves int) {
			room := width - utf8.RuneCountInString(text)
			lines[line] += "| " + strings.Repeat(" ", room*halves/2) + text + strings.Repeat(" ", room-room*halves/2+1)
		}
		pad(0, plainLine(name), 1)
		for j, row := range cells {
			if numeric[i] {
				pad(j+1, plainLine(row[i]), 2)
			} else {
				pad(j+1, plainLine(row[i]), 0)
			}
		}
		rule += "+" + strings.Repeat("-", width+2)
	}
	for i, line := range lines {
		lines[i] = strings.TrimRight(strings.TrimPrefix(line, "|"), " ")
	}
	return slices.Insert(lines, 1, strings.TrimPrefix(rule, "+"))
}
