package importtest

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// oldestNode is the major version that the README and the Makefile accept.
const oldestNode = 18

func readJSON(t *testing.T, file string, into any) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(data, into); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
}

func TestEveryDependencyButTheLinterSupportsTheOldestNode(t *testing.T) {
	var lock struct {
		Packages map[string]struct {
			Engines  struct{ Node string }
			Optional bool
		}
	}
	readJSON(t, "../../package-lock.json", &lock)
	if got, want := lock.Packages[""].Engines.Node, fmt.Sprint(">=", oldestNode); got != want {
		t.Errorf("the project's own engines.node is %q, want %q", got, want)
	}
	for name, p := range lock.Packages {
		// npm leaves out an optional package that needs a later Node, and make then skips the linter.
		if p.Engines.Node == "" || p.Optional && strings.Contains(name, "oxlint") {
			continue
		}
		if ok, err := admits(p.Engines.Node, oldestNode); err != nil {
			t.Errorf("%s: %v", name, err)
		} else if !ok {
			t.Errorf("%s requires Node %s, but the project supports Node %d; use an earlier release of the package, "+
				"or of the one that depends on it", name, p.Engines.Node, oldestNode)
		}
	}
}

func TestTheCompilerRejectsWhatTheOldestNodeLacks(t *testing.T) {
	var config struct{ CompilerOptions struct{ Lib []string } }
	readJSON(t, "../../tsconfig.json", &config)
	if got, want := config.CompilerOptions.Lib, []string{"es2022", "dom", "dom.iterable"}; !slices.Equal(got, want) {
		t.Errorf("tsconfig.json has lib %q, want %q; declare a later API that Node %d has in src/node18.d.ts",
			got, want, oldestNode)
	}
}

var versionRange = regexp.MustCompile(`^(>=|\^|) ?v?(\d+)(?:\.[\dx]+){0,2}$`)

// admits reports whether an npm version range includes the last release of a major version. It knows the forms that
// packages use for Node: alternatives of ">=N", "^N" and "N.x".
func admits(versions string, major int) (bool, error) {
	for alternative := range strings.SplitSeq(versions, "||") {
		m := versionRange.FindStringSubmatch(strings.TrimSpace(alternative))
		if m == nil {
			return false, fmt.Errorf("the version range %q has a form that this test cannot read", versions)
		}
		if from, _ := strconv.Atoi(m[2]); from == major || from < major && m[1] == ">=" {
			return true, nil
		}
	}
	return false, nil
}

func TestVersionRanges(t *testing.T) {
	for versions, want := range map[string]bool{
		">= 4": true, ">=0.12": true, ">=18.17.0": true, "^16 || ^18.12.0 || >=20": true, "18.x": true,
		">=20.19.0": false, "^16.14.0 || >=20": false,
	} {
		if got, err := admits(versions, 18); got != want || err != nil {
			t.Errorf("%s: got %v, %v, want %v", versions, got, err, want)
		}
	}
	if _, err := admits(">=14 <17", 18); err == nil {
		t.Error("a range with an upper bound was accepted unread")
	}
}
