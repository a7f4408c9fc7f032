package roomtest

import (
	"cmp"
	"encoding/json"
	"os"
	"strconv"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTextStaysTextAndNumbersStayNumbersInDownloadedTables(t *testing.T) {
	data, err := os.ReadFile("../../../protocols/analysis/export/testdata/spreadsheet-cells.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases struct {
		Numbers []int
		Texts   []struct{ Text, Field, Name string }
	}
	if err := json.Unmarshal(data, &cases); err != nil || len(cases.Texts) == 0 || len(cases.Numbers) == 0 {
		t.Fatalf("no cases: %v", err)
	}

	type rows struct{ Results, Experiment string }
	const afterValue = ",0,0,,,,-1\n" // in an experiment's row
	var values []any
	var want []rows
	for _, n := range cases.Numbers {
		values = append(values, n)
		want = append(want, rows{"Ann," + strconv.Itoa(n) + "\r\n", strconv.Itoa(n) + afterValue})
	}
	for _, c := range cases.Texts {
		name, setting := cmp.Or(c.Name, c.Field), c.Field
		if n, err := strconv.Atoi(c.Text); err == nil && c.Text[0] != '+' { // a setting that looks like a number is one
			setting = strconv.Itoa(n)
		}
		values = append(values, c.Text)
		want = append(want, rows{name + "," + name + "\r\n", setting + afterValue})
	}

	argument, _ := json.Marshal(values)
	var got []rows
	if err := json.Unmarshal(testkit.Node(t, "spreadsheets.ts", string(argument)), &got); err != nil || len(got) != len(want) {
		t.Fatalf("got %d rows for %d values: %v", len(got), len(want), err)
	}
	for i, value := range values {
		if got[i] != want[i] {
			t.Errorf("%#v is written as %q, want %q", value, got[i], want[i])
		}
	}
}
