package tracing_test

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/tracing"
)

func TestLogsSortByLocalClocksSoSkewReordersLines(t *testing.T) {
	const run = "command c1 buy\nrun until=idle\n"
	read := func(text string) (lines []string) {
		log, err := tracing.Log(runScenario(t, text))
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range log {
			word, _, _ := strings.Cut(strings.TrimPrefix(l.Text, l.Node.String()+" "), " ")
			lines = append(lines, fmt.Sprintf("%v %v %s", l.At, l.Node, word))
		}
		return lines
	}
	honest := read("cluster saga latency=10ms\n" + run)
	want := []string{"0ms c1 orders", "10ms n1 creates", "20ms n2 charges", "30ms n1 n2", "40ms n3 reserves", "50ms n1 n3", "60ms n4 ships", "70ms n1 n4", "70ms n1 marks", "80ms c1 learns"}
	if fmt.Sprint(honest) != fmt.Sprint(want) {
		t.Errorf("with accurate clocks: got %q, want %q", honest, want)
	}
	skewed := read("cluster saga latency=10ms\nskew n2 offset=-30ms\nskew n4 rate=200%\n" + run)
	want = []string{"-10ms n2 charges", "0ms c1 orders", "10ms n1 creates", "30ms n1 n2", "40ms n3 reserves", "50ms n1 n3", "70ms n1 n4", "70ms n1 marks", "80ms c1 learns", "120ms n4 ships"}
	if fmt.Sprint(skewed) != fmt.Sprint(want) {
		t.Errorf("with skewed clocks: got %q, want %q", skewed, want)
	}
}
