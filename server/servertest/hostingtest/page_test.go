package hostingtest

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
)

const hostingPage = "../../../web/docs/users/hosting.md"

// codeBlock returns the first code block in a language from a section of the hosting page.
func codeBlock(t *testing.T, heading, language string) string {
	t.Helper()
	page, err := os.ReadFile(hostingPage)
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	_, block, _ := strings.Cut(section, "\n```"+language+"\n")
	block, _, ok := strings.Cut(block, "\n```\n")
	if !ok {
		t.Fatalf("hosting.md has no %s block under %q", language, heading)
	}
	return block + "\n"
}

// substitute applies old, new pairs to text. It fails if an old string is missing, so that a path or port that changes on
// the page is not used for real.
func substitute(t *testing.T, text string, pairs ...string) string {
	t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(text, pairs[i]) {
			t.Fatalf("expected %q in this part of hosting.md:\n%s", pairs[i], text)
		}
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// command prepares a subprocess that is killed when the test ends. Its only input from the repository is the page.
func command(t *testing.T, name string, args ...string) *exec.Cmd {
	t.Helper()
	testinput.Files(t, hostingPage)
	return exec.CommandContext(t.Context(), name, args...)
}
