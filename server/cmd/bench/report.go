package main

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// printReport prints the rows as a Markdown table, with missed goals in bold as in benchmarks.md.
func printReport(w io.Writer, rows []row) {
	table := [][]string{{"Measurement", "Result", "Goal", "Baseline", "Status"}}
	for _, r := range rows {
		value, goal, baseline := r.format(r.value), "", ""
		var status []string
		if r.failure != "" {
			status = append(status, "FAIL: "+string(r.failure))
		}
		if r.valid() && r.missesGoal() {
			value, status = "**"+value+"**", append(status, "goal missed")
		}
		if r.goal != 0 {
			if goal = r.format(r.goal); r.higherIsBetter {
				goal = "At least " + goal
			}
		}
		if r.hasBaseline {
			baseline = r.format(r.baseline)
		}
		table = append(table, []string{r.name, value, goal, baseline, strings.Join(status, "; ")})
	}
	printTable(w, table)
}

// printTable prints a header and its rows in Markdown, with aligned columns.
func printTable(w io.Writer, table [][]string) {
	widths := make([]int, len(table[0]))
	table = slices.Insert(table, 1, slices.Repeat([]string{"---"}, len(widths)))
	for _, cells := range table {
		for i, cell := range cells {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
		}
	}
	fmt.Fprintln(w)
	for _, cells := range table {
		for i, cell := range cells {
			fmt.Fprintf(w, "| %-*s ", widths[i], cell)
		}
		fmt.Fprintln(w, "|")
	}
}

// format writes a value in the result's unit, with three significant digits or as a whole number.
func (r result) format(value float64) string {
	text := strconv.FormatFloat(rounded(value, 3), 'f', -1, 64)
	if value >= 1000 && !math.IsInf(value, 0) {
		for i := len(text) - 3; i > 0; i -= 3 {
			text = text[:i] + "," + text[i:]
		}
	}
	if r.unit == "" || r.unit == "%" || r.unit == "×" {
		return text + r.unit
	}
	return text + " " + r.unit
}

// rounded rounds to a number of significant digits, but keeps all digits before the decimal point.
func rounded(value float64, digits int) float64 {
	if value == 0 || math.IsNaN(value) {
		return value
	}
	scale := math.Pow(10, max(0, float64(digits-1)-math.Floor(math.Log10(math.Abs(value)))))
	return math.Round(value*scale) / scale
}
