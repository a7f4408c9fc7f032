package program

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
)

func TestThePackagesThatServeRequestsDoNotImportTheEvaluator(t *testing.T) {
	evaluator := []string{"quorumlab/protocols/script", "quorumlab/protocols/script/internal/interp", "go.starlark.net/starlark"}
	control := "quorumlab/server/cli" // imports all three, so a renamed package can't make the test pass
	packages := []string{control, "quorumlab/server/routes", "quorumlab/protocols/script/declare"}
	for name := range strings.FieldsSeq("rooms rooms/journal rooms/wire internal/pages internal/content/shelf lesson catalog internal/pages/preview assets internal/content/labs") {
		packages = append(packages, "quorumlab/server/"+name)
	}
	testinput.Packages(t, packages...)
	out, err := exec.Command("go", append([]string{"list", "-f", `{{.ImportPath}} {{join .Deps " "}}`}, packages...)...).Output()
	if err != nil || strings.Count(string(out), "\n") != len(packages) {
		t.Fatalf("got %v, %s", err, out)
	}
	for line := range strings.Lines(string(out)) {
		words := strings.Fields(line)
		for _, p := range evaluator {
			if imports := slices.Contains(words[1:], p); imports != (words[0] == control) {
				t.Errorf("%s imports %s: %v", words[0], p, imports)
			}
		}
	}
}
