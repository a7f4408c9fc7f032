package wordstest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/web/tests/internal/testkit"
)

// said lists the words that the sources of a project say outside of its catalogue, a line each.
func said(t *testing.T, project string) []string {
	t.Helper()
	prereq.Require(t, prereq.NodeModules)
	testinput.Files(t, "../../src", "../../tsconfig.json", "../../package.json", "../../node_modules") // node reads them with the TypeScript compiler
	project, err := filepath.Abs(project)
	if err != nil {
		t.Fatal(err)
	}
	return printed(t, "literals.ts", "files", filepath.ToSlash(project))
}

// printed is what a script of this folder prints before its last line, which says how many things it has looked at.
func printed(t *testing.T, script, things string, args ...string) []string {
	t.Helper()
	out := testkit.Node(t, script, args...)
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	if last := lines[len(lines)-1]; !regexp.MustCompile(`^[1-9]\d* ` + things + `$`).MatchString(last) {
		t.Fatalf("expected how many %s were read at the end, got %q", things, last)
	}
	return lines[:len(lines)-1]
}

func TestNumbersReadAsTheLanguageHasThem(t *testing.T) {
	for _, line := range printed(t, "numbers.ts", "numbers") {
		t.Error(line)
	}
}

func TestASentenceSaysWhatAnActionDoes(t *testing.T) {
	for _, line := range printed(t, "sentences.ts", "sentences") {
		t.Error(line)
	}
}

func TestTimesAndGoalsAreReadable(t *testing.T) {
	for _, line := range printed(t, "formats.ts", "texts") {
		t.Error(line)
	}
}

func TestSettingsSearchStatusAndHistogramLanes(t *testing.T) {
	for _, line := range printed(t, "forms.ts", "texts") {
		t.Error(line)
	}
}

func TestEveryWordOfThePlayerStandsInTheCatalogue(t *testing.T) {
	for _, line := range said(t, "../..") {
		t.Errorf("%s stands outside of src/base/words", line)
	}
}

func TestWordsOutsideOfTheCatalogueAreFound(t *testing.T) {
	const source = `
const h = (...all: unknown[]): unknown => all;
export const shown = (n: number, e: Element, show: (text: string) => void): void => {
  e.textContent = "closed";
  e.setAttribute("aria-label", "close");
  e.setAttribute("class", "close it");
  e.querySelector("li li");
  show("Nothing to see.");
  show("n1");
  show(` + "`crash ${n}`" + `);
  show(` + "`${n} more`" + `);
  h("p", { class: "small dim", title: "why" }, "held", n > 1 ? "two words" : null);
};
`
	dir := filepath.Join(t.TempDir(), "src", "build", "a clone") // folders above the project do not count
	for name, text := range map[string]string{
		"tsconfig.json": `{"compilerOptions": {"target": "es2022", "lib": ["es2023", "dom"], "types": []}, "include": ["src"]}`, "src/some.ts": source, "src/base/words/some.ts": `export const some = "Some words.";`,
	} {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want := "src/some.ts:4: “closed”\nsrc/some.ts:5: “close”\nsrc/some.ts:8: “Nothing to see.”\nsrc/some.ts:11: “ more”\nsrc/some.ts:12: “why”\nsrc/some.ts:12: “held”\nsrc/some.ts:12: “two words”"
	if got := strings.Join(said(t, dir), "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
