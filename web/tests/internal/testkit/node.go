package testkit

import (
	"bytes"
	"os/exec"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/protocols/enginetest/prereq"
)

// Bundle runs esbuild with bundling switched on, and returns the output files. An error fails the test.
func Bundle(t testing.TB, options api.BuildOptions) []api.OutputFile {
	t.Helper()
	options.Bundle, options.LogLevel = true, api.LogLevelSilent
	r := api.Build(options)
	if len(r.Errors) > 0 {
		t.Fatalf("bundling: %s", strings.Join(api.FormatMessages(r.Errors, api.FormatMessagesOptions{}), ""))
	}
	return r.OutputFiles
}

// Node bundles a TypeScript file, runs it under Node in the test's folder, and returns its standard output.
//
// npm packages are left for Node to load. A test whose script imports one must require [prereq.NodeModules], and record
// that folder with package testinput.
func Node(t testing.TB, script string, args ...string) []byte {
	t.Helper()
	prereq.Require(t, prereq.Node)
	files := Bundle(t, api.BuildOptions{
		EntryPoints: []string{script},
		Format:      api.FormatESModule,
		Platform:    api.PlatformNode,
		Packages:    api.PackagesExternal,
		Loader:      map[string]api.Loader{".css": api.LoaderText},
	})
	// The script comes on standard input, so that Node looks for packages from the working directory.
	cmd := exec.Command("node", append([]string{"--input-type=module", "-"}, args...)...)
	cmd.Stdin = bytes.NewReader(files[0].Contents)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("running %s under node: %v\n%s%s", script, err, out, &stderr)
	}
	return out
}
