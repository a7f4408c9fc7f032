package roomtest

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func parseCSV(t *testing.T, file string) [][]string {
	t.Helper()
	text, marked := strings.CutPrefix(file, "\ufeff")
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || !marked || !strings.HasSuffix(file, "\r\n") {
		t.Fatalf("%q is not CSV with a byte order mark and CRLF: %v", file, err)
	}
	return rows
}

func TestResults(t *testing.T) {
	var got struct {
		AliasesAtFirst, AliasesAfterReload, Room, Projected []string
		File, Stored                                        string
	}
	if err := json.Unmarshal(testkit.Node(t, "results.ts"), &got); err != nil {
		t.Fatal(err)
	}

	t.Run("rows are sorted by name, and missing work is blank", func(t *testing.T) {
		const want = `[["Name" "Poll"] ["Ann Lee" "0"] ["Bo" "-1"] ["Éva" "7.5"] ["Jo Ann" "a"] ["JoAnn" "b"] ["Zed" ""]]`
		if rows := fmt.Sprintf("%q", parseCSV(t, got.File)); rows != want {
			t.Errorf("got  %s\nwant %s", rows, want)
		}
	})

	t.Run("aliases are shuffled and stable", func(t *testing.T) {
		var names []string
		for i, row := range got.AliasesAtFirst {
			name, ok := strings.CutPrefix(row, fmt.Sprintf("Student %d=", i+1))
			if names = append(names, name); !ok {
				t.Errorf("row %d is %s", i+1, row)
			}
		}
		if slices.IsSorted(names) {
			t.Errorf("the aliases follow the names: %q", names)
		}
		if want := append(got.AliasesAtFirst, "Student 41=Aaron"); !slices.Equal(got.AliasesAfterReload, want) {
			t.Errorf("after a reload with one more student, the rows are\n%q, want\n%q", got.AliasesAfterReload, want)
		}
		if strings.Contains(strings.ToLower(got.Stored), "aaron") {
			t.Errorf("a name is stored: %s", got.Stored)
		}
	})

	t.Run("a written answer that wasn't shown is hidden with the names, except in the file", func(t *testing.T) {
		if want := `1 of 3 correct | right A ["A",1] | none Written, not shown ["ask Ana",null] | absent`; got.Projected[0] != want {
			t.Errorf("got  %s\nwant %s", got.Projected[0], want)
		}
	})

	t.Run("a room's columns", func(t *testing.T) {
		want := []string{
			`1 of 3 correct | right A ["A",1] | none ask Ana ["ask Ana",null] | absent`,
			`0 of 1 answer correct | none Answered ["Answered",null] | no answer | absent`,
			`Poll 2 was the hardest: “B” got 1 vote. | `,
			`0 of 3 solved | unknown Unchecked [null,2] | wrong Not solved [0,2] | absent`,
			`0 of 3 students solved challenge 1. | 1 solution is not checked yet.`,
			`0 of 2 played safely | wrong n1: bad ["n1","bad","Caused harm"] | none n2: no choice ["n2",null,null] | none n1: wait ["n1","wait",null]`,
			`1 of 2 played safely | none n2: no choice ["n2",null,null] | right n1: good ["n1","good","Safe"] | didn't play`,
			`In “First”, 1 student's choices caused harm. | `,
		}
		if !slices.Equal(got.Room, want) {
			t.Errorf("got\n%s\nwant\n%s", strings.Join(got.Room, "\n"), strings.Join(want, "\n"))
		}
	})
}
