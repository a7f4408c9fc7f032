package evidence

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/conformance"
)

func TestEveryEngineIsClassifiedByWhatItsDocumentationCites(t *testing.T) {
	if len(bases) != len(all.Protocols()) {
		t.Errorf("there are %d engines and %d entries in basis.go", len(all.Protocols()), len(bases))
	}
	// Years, versions, file names and class names
	citation := regexp.MustCompile(`\b\d{4}\b|\d+(\.\d+)+|\w+\.(java|cc)|([A-Z][a-z]+){2,}`)
	for _, e := range all.Protocols() {
		name := e.Protocol.Name
		basis := BasisOf(name)
		if basis.Level == Unclassified || basis.Level == Server || basis.Sources == "" {
			t.Errorf("%s needs an entry in basis.go, with its sources and a level other than Server; got %+v", name, basis)
		}
		doc, err := protocols.Doc(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, cited := range citation.FindAllString(basis.Sources, -1) {
			if !strings.Contains(doc, cited) {
				t.Errorf("basis.go cites %s for %s, but its doc.go does not", cited, name)
			}
		}
	}
}

func TestEveryRecordAndImpossibleIncidentIsEmbedded(t *testing.T) {
	for _, e := range all.Protocols() {
		name := e.Protocol.Name
		onDisk, _ := fs.Glob(os.DirFS(filepath.Join("../../../../protocols", protocols.Folder(name))), "real/*")
		embedded, _ := fs.Glob(protocols.Scenarios(name), "real/*")
		if !slices.Equal(onDisk, embedded) {
			t.Errorf("%s has the files %v, but package protocols embeds %v", name, onDisk, embedded)
		}
	}
}

func TestTheLevelFollowsFromCompleteRecords(t *testing.T) {
	recorded := &fstest.MapFile{Data: []byte("scenario: cluster x\nprogram: X 1.0\nruns: 5\n")}
	for name, c := range map[string]struct {
		declared Level
		record   *fstest.MapFile
		want     Level
		broken   bool
	}{
		"recorded":         {Paper, recorded, Server, false},
		"the real library": {Library, recorded, Library, false},
		"not yet run":      {Source, &fstest.MapFile{Data: []byte("scenario: cluster x\n")}, Source, false},
		"unreadable":       {Paper, &fstest.MapFile{Data: []byte("nonsense: 1\n")}, Paper, true},
		"no scenario":      {Paper, &fstest.MapFile{Data: []byte("runs: 5\n")}, Paper, true},
	} {
		e := New(Basis{Level: c.declared}, fstest.MapFS{"real/a.yaml": c.record})
		if e.Level() != c.want || (e.Err() != nil) != c.broken {
			t.Errorf("%s: got level %d and error %v, want level %d", name, e.Level(), e.Err(), c.want)
		}
	}
	if e := New(BasisOf("hystrix"), fstest.MapFS{"real/a.yaml": recorded}); e.Level() != Source || !e.Checked() {
		t.Errorf("runs of an optional mode raised the engine to level %d", e.Level())
	}
	var none *Engine
	if none.Level() != Unclassified || none.Checked() || none.Case("a") != nil || none.Err() != nil {
		t.Error("a nil engine has evidence")
	}
}

func TestTheSummaryMentionsEverythingThatDoesNotAgree(t *testing.T) {
	type tally = conformance.Tally
	for want, tallies := range map[string]Tallies{
		"3 of 3 expectations agree":                               {tally{Agree: 3}, tally{Agree: 2}, tally{Agree: 1}},
		"1 of 1 expectation agrees; 1 time differs":               {Expectations: tally{Agree: 1}, Times: tally{Differ: 1}},
		"1 of 3 expectations agrees (2 unobserved)":               {Expectations: tally{Agree: 1, Unobserved: 2}},
		"0 of 3 expectations agree (2 differ, 1 unobserved)":      {Expectations: tally{Differ: 2, Unobserved: 1}},
		"2 of 3 expectations agree (1 differs); 2 results differ": {Expectations: tally{Agree: 2, Differ: 1}, Results: tally{Differ: 2}},
		"2 of 2 expectations agree; 1 time and 1 result differ":   {tally{Agree: 2}, tally{Differ: 1}, tally{Differ: 1}},
	} {
		if got := tallies.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
