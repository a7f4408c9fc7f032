package program

import (
	"debug/buildinfo"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/server/servertest/programtest"
)

func TestTheLicenseOfEveryLinkedModuleIsPrinted(t *testing.T) {
	prereq.Require(t, prereq.Site)
	testinput.Packages(t, "quorumlab/server/cmd/quorumlab")
	program := filepath.Join(t.TempDir(), "quorumlab")
	if err := programtest.Build(program); err != nil {
		t.Fatal(err)
	}
	info, err := buildinfo.ReadFile(program)
	if err != nil || len(info.Deps) == 0 {
		t.Fatalf("expected modules in the program's build info, got %v, %v", info, err)
	}
	code, stdout, stderr := run(t, "licenses")
	if code != 0 || stderr != "" {
		t.Fatalf("got %d, %q", code, stderr)
	}
	printed := map[string]bool{}
	for line := range strings.Lines(stdout) {
		printed[strings.TrimSpace(line)] = true
	}
	for _, m := range info.Deps {
		if !printed[m.Path+" "+m.Version] {
			t.Errorf("%s %s is linked but missing from `quorumlab licenses`: run `make build` again", m.Path, m.Version)
		}
	}
	for _, part := range []string{"Go go1.", "@fontsource-variable/source-serif-4 ", "SIL OPEN FONT LICENSE", "Apache License", "The Go Authors"} {
		if !strings.Contains(stdout, part) {
			t.Errorf("expected %q to be printed", part)
		}
	}
}
