package clicktest

import (
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

var (
	literal    = regexp.MustCompile("`([a-z]+ [^`]*)`|\"([a-z]+ held)\"")
	formField  = regexp.MustCompile(`\{ name: "(\w+)", type: "(\w+)"(, [^}]*arg: true)?|\bfield\("(\w+)"`)
	notActions = regexp.MustCompile(`/room/|/branch-menu`) // their forms build no action
	keyWord    = regexp.MustCompile(` ([a-z]+)=`)
)

// featuresOf returns a line's verb, and each of its keys, alone and with the verb: crash, "disk=" and "crash disk=".
func featuresOf(line string) []string {
	verb, _, _ := strings.Cut(line, " ")
	if strings.HasPrefix(line, "drop held") {
		verb = "drop held"
	}
	features := []string{verb}
	for _, key := range keyWord.FindAllStringSubmatch(line, -1) {
		features = append(features, key[1]+"=", verb+" "+key[1]+"=")
	}
	return features
}

// menuFeatures reads the lines that the player's menus build, and the fields of their forms. The page can apply nothing but the
// simulator's actions, so a literal that starts with another word is no line.
func menuFeatures(t *testing.T) (features []string) {
	for _, folder := range []string{"features/actions", "assembly/room"} {
		files, _ := filepath.Glob("../../../web/src/" + folder + "/*.ts")
		for _, file := range files {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range literal.FindAllStringSubmatch(string(source), -1) {
				if line := m[1] + m[2]; slices.Contains(sim.Verbs(), strings.Fields(line)[0]) {
					features = append(features, featuresOf(line)...)
				}
			}
			for _, m := range formField.FindAllStringSubmatch(string(source), -1) {
				if bare := m[3] != "" || m[2] == "groups" || m[2] == "takers"; !bare && !notActions.MatchString(file) {
					features = append(features, m[1]+m[4]+"=")
				}
			}
		}
	}
	for _, known := range []string{"drop held", "crash disk=", "manual patience=", "dup=", "until="} {
		if !slices.Contains(features, known) {
			t.Fatalf("the menus' sources have moved or changed their form: %q was not found", known)
		}
	}
	return features
}

func TestVisitsPlayEveryActionOfTheMenus(t *testing.T) {
	t.Parallel()
	missing := map[string]bool{}
	for _, feature := range slices.Concat(sim.Verbs(), menuFeatures(t)) {
		missing[feature] = true
	}
	delete(missing, "disk") // it comes before the start

	// Between them, these have decisions, regions, and nodes that can be slow.
	sandboxes := []*engine.Protocol{all.Protocol("twophase"), all.Protocol("s3"), all.Protocol("payments")}
	for _, p := range sandboxes {
		for _, in := range p.Sandbox.Incidents {
			missing[p.Name+": "+in.Title] = true
		}
	}
	for seed := 1; seed <= 300 && len(missing) > 0; seed++ {
		for _, p := range sandboxes {
			for _, m := range mustPlay(t, p, seed).Moves {
				delete(missing, p.Name+": "+m.Incident)
				if m.Incident == "" {
					maps.DeleteFunc(missing, func(feature string, _ bool) bool { return slices.Contains(featuresOf(m.Lines[0]), feature) })
				}
			}
		}
	}
	if len(missing) > 0 {
		t.Errorf("no visit has %q", slices.Sorted(maps.Keys(missing)))
	}
}

func mustPlay(t *testing.T, p *engine.Protocol, seed int) *Visit {
	v, err := Play(p, seed, 12)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestEveryCommandOfEverySandboxGetsValidArguments(t *testing.T) {
	t.Parallel()
	for _, e := range all.Protocols() {
		v := &Visit{Protocol: e.Protocol}
		if err := v.open(1); err != nil {
			t.Fatal(err)
		}
		missing := map[string]bool{}
		for _, id := range v.world.Global().IDs {
			node, _ := v.world.Node(id)
			for _, c := range node.Role.Commands {
				missing[node.Role.Name+" "+engine.KindOf(c)] = true
			}
		}
		for tries := 0; tries < 5000 && len(missing) > 0; tries++ {
			to, words := v.command()
			if a, err := v.parse("command " + to.String() + " " + words); err == nil {
				node, _ := v.world.Node(to)
				delete(missing, node.Role.Name+" "+engine.KindOf(a.(sim.Command).Event))
			}
		}
		if len(missing) > 0 {
			t.Errorf("%s: no valid line for %q", e.Protocol.Name, slices.Sorted(maps.Keys(missing)))
		}
	}
}

func TestAVisitDependsOnlyOnItsSeedAndItsTextReplaysIt(t *testing.T) {
	t.Parallel()
	for seed := 1; seed <= 10; seed++ {
		v := mustPlay(t, all.Protocol("raft"), seed)
		if again := mustPlay(t, v.Protocol, seed); again.Text != v.Text || !reflect.DeepEqual(again.Moves, v.Moves) {
			t.Fatalf("got\n%s\nand then\n%s", v.Text, again.Text)
		}
		script, err := scenario.Parse(v.Text, all.Protocol)
		if err != nil {
			t.Fatal(err)
		}
		result, err := scenario.Run(script)
		if err != nil {
			t.Fatal(err)
		}
		replay := result.Main().Recording().Head()
		if v.world.Run(replay.Now()); v.world.Hash() != replay.Hash() {
			t.Errorf("the text is another run:\n%s", v.Text)
		}
	}
}

func TestAMoveEndsWithItsLastRepair(t *testing.T) {
	var moves []Move
	for i, lines := range []string{"cut n2 n1; cut n2 n3", "pause n1", "hold from=n1", "pause n4 for=3us", "drop n1.7", "crash n1; restart n1", "add server",
		"heal n1 n2", "release", "heal"} {
		moves = withMove(moves, Move{At: engine.Time(i + 1), Lines: strings.Split(lines, "; "), Repair: i > 6})
	}
	for i, want := range []engine.Time{10, 6, 9, 7, 5, 6, 0} {
		if moves[i].Ended != want {
			t.Errorf("%v ends at %d, not %d", moves[i], moves[i].Ended, want)
		}
	}
}
