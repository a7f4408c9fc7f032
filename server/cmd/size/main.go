// Command size prints the compressed size of each download beside its baseline. It fails if one is more than 3% above its baseline,
// or above its ceiling. `make size` runs it from the root of the repository, and `make size RECORD=1` stores new baselines.
package main

import (
	"errors"
	"flag"
	"fmt"
	"go/version"
	"io"
	"os"
	"runtime"

	"quorumlab/server/assets/manifest"
)

type options struct {
	file      string // of the baselines
	record    bool
	goVersion string // such as "go1.26"
	ci        bool
}

func main() {
	o := options{file: "server/cmd/size/baselines.json", goVersion: version.Lang(runtime.Version()), ci: os.Getenv("CI") != ""}
	flag.BoolVar(&o.record, "record", false, "store the sizes as the baselines")
	flag.Parse()
	m, err := manifest.Load(os.DirFS("server/assets/dist"))
	if err == nil {
		err = run(os.Stdout, m, o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "size:", err)
		os.Exit(1)
	}
}

// run checks a build's sizes, after recording them if o says so.
func run(w io.Writer, m *manifest.Manifest, o options) error {
	if m.Quality < manifest.QualityRelease || o.record && m.Quality != manifest.QualityRelease {
		return fmt.Errorf("this build is compressed at brotli level %d, and the baselines are for level %d; run `make size`",
			m.Quality, manifest.QualityRelease)
	}
	measured := downloads(m)
	if o.record {
		if m.Plain {
			return errors.New("cannot record the sizes of plain modules; web/docs/contributors/wasm.md says which builds have direct branches")
		}
		if err := record(o.file, o.goVersion, measured); err != nil {
			return err
		}
	}
	base, err := readBaselines(o.file)
	if err != nil {
		return err
	}
	// Another compiler makes other modules, which says nothing about the change under test. CI must record again.
	if otherCompiler := m.Plain || base.Go != o.goVersion; otherCompiler && !o.ci || m.Quality > manifest.QualityRelease {
		fmt.Fprintf(w, "Only ceilings apply to this build's modules: the baselines are for %s, direct branches and brotli level %d.\n",
			base.Go, manifest.QualityRelease)
		base.ignoreModules = true
	}
	return report(w, measured, base)
}
