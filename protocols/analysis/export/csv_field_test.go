package export_test

import (
	"encoding/json"
	"os"
	"testing"

	"quorumlab/protocols/analysis/export"
)

func TestCSVFieldsHaveNoFormulas(t *testing.T) {
	data, err := os.ReadFile("testdata/spreadsheet-cells.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases struct {
		Texts []struct{ Text, Field string }
	}
	if err := json.Unmarshal(data, &cases); err != nil || len(cases.Texts) == 0 {
		t.Fatalf("no cases: %v", err)
	}
	for _, c := range cases.Texts {
		if got := export.CSVField(c.Text); got != c.Field {
			t.Errorf("%q is written as %q, want %q", c.Text, got, c.Field)
		}
	}
}
