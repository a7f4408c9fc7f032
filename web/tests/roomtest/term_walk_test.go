package roomtest

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/script"
	"quorumlab/protocols/script/lab"
	"quorumlab/server/assets/manifest"
)

var (
	terms     = flag.Int("terms", 2, "the number of seeds for the walk of a term, up to 30")
	firstTerm = flag.Int("first-term", 1, "the first of those seeds")
	termMoves = flag.Int("term-moves", 150, "the number of random moves in each term")
)

const termLab = "echo-with-retries"

// A termSetup is the argument of term-walk.ts. term/setup.ts describes it.
type termSetup struct {
	Seeds    []int             `json:"seeds"`
	Moves    int               `json:"moves"`
	Globals  map[string]string `json:"globals"`
	Lab      string            `json:"lab"`
	Programs []gradedProgram   `json:"programs"`
}

type gradedProgram struct {
	Code   string `json:"code"`
	Points int    `json:"points"`
}

func TestNothingIsLostMiscreditedOrShownToOthersInARandomTerm(t *testing.T) {
	t.Parallel()
	s := startSite(t)
	setup := termSetup{Moves: *termMoves, Globals: workerGlobals(t), Lab: termLab, Programs: gradedPrograms(t)}
	for i := range *terms {
		setup.Seeds = append(setup.Seeds, *firstTerm+i)
	}
	argument, err := json.Marshal(setup)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%s", s.runWithDevices(t, "term-walk.ts", string(argument)))
}

// workerGlobals returns what the site's build defines for the code that starts graders.
func workerGlobals(t *testing.T) map[string]string {
	t.Helper()
	m, err := manifest.Load(os.DirFS("../../../server/assets/dist"))
	if err != nil {
		t.Fatal(err)
	}
	worker, _ := m.File("worker.js")
	pooled, _ := m.File("pool-worker.js")
	return map[string]string{"__BUILD__": m.Build, "__WORKER_URL__": worker.URL(), "__POOL_WORKER_URL__": pooled.URL()}
}

// gradedPrograms returns the lab's starter and some solutions, with the points that they earn natively.
func gradedPrograms(t *testing.T) (graded []gradedProgram) {
	t.Helper()
	dir := filepath.Join("../../../lessons/labs", termLab)
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	checks, err := lab.Parse(read("checks.lab"))
	if err != nil {
		t.Fatal(err)
	}
	programs := []string{read("starter.py")}
	for _, name := range []string{"reference", "accepts-any-reply", "numbers-wrap"} {
		solution, err := lessons.FindSolution(termLab, name)
		if err != nil {
			t.Fatal(err)
		}
		programs = append(programs, solution.Code)
	}
	for _, code := range programs {
		g := checks.Grade(code, "term", script.Lookup(nil))
		g.Finish()
		graded = append(graded, gradedProgram{code, g.Points()})
	}
	return graded
}
