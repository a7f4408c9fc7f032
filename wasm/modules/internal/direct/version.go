package direct

import (
	"go/version"
	"regexp"
	"slices"
)

type releases struct{ first, last string }

// tested are the Go releases that the pass is applied for. To add one, extend this list and run
//
//	GOTOOLCHAIN=go1.N.M go test ./wasm/modules/... && GOTOOLCHAIN=go1.N.M go test ./wasm
var tested = []releases{
	{"go1.27.0", "go1.27.5"},
}

// release matches the version of an official release. Release candidates, development versions and experiments have other forms.
var release = regexp.MustCompile(`^go1\.\d+\.\d+$`)

// Tested reports whether the pass was tested with a version of Go, such as "go1.27.5".
func Tested(goVersion string) bool {
	return release.MatchString(goVersion) && slices.ContainsFunc(tested, func(r releases) bool {
		return version.Compare(r.first, goVersion) <= 0 && version.Compare(goVersion, r.last) <= 0
	})
}

// GoVersion returns the version of Go that linked module, from its "producers" section. It returns "" if the module names none.
func GoVersion(module []byte) string {
	all, err := sections(module)
	if err != nil {
		return ""
	}
	for _, s := range all {
		r := &reader{data: s.content}
		if s.id != customSection || string(r.vector()) != "producers" {
			continue
		}
		for fields := r.number(); fields > 0 && r.more(); fields-- {
			field := string(r.vector())
			for values := r.number(); values > 0 && r.more(); values-- {
				if name, v := string(r.vector()), string(r.vector()); field == "language" && name == "Go" {
					return v
				}
			}
		}
	}
	return ""
}
