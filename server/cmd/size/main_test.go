package main

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/assets/manifest"
)

const script, sheet = "text/javascript; charset=utf-8", "text/css; charset=utf-8"

func sample(core int) *manifest.Manifest {
	shared := []string{"chunk-AAAAAAAA.js"}
	return &manifest.Manifest{Quality: manifest.QualityRelease, Files: []manifest.File{
		{Name: "spacetime-later.js", Path: "spacetime-later.js", Type: script, Br: 3_000, Needs: shared},
		{Name: "overlays.js", Path: "beside.js", Type: script, Br: 15_000, Needs: shared},
		{Name: "chunk.js", Path: "chunk-AAAAAAAA.js", Type: script, Br: 40_000},
		{Name: "conductor.js", Path: "conductor.js", Type: script, Br: 1_000, Needs: shared},
		{Name: "core.wasm", Path: "core.wasm", Type: "application/wasm", Size: 3_000_000, Br: core},
		{Name: "commit-starter.wasm", Path: "commit-starter.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000, Apart: true},
		{Name: "copies.wasm", Path: "copies.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000},
		{Name: "experiment.js", Path: "experiment.js", Type: script, Br: 6_000, Needs: shared},
		{Name: "find.wasm", Path: "find.wasm", Type: "application/wasm", Size: 4_000_000, Br: 1_300_000, Apart: true},
		{Name: "first.js", Path: "first.js", Type: script, Size: 50},
		{Name: "lacking.js", Path: "lacking.js", Type: script, Size: 20},
		{Name: "lesson.css", Path: "lesson.css", Type: sheet, Br: 4_000},
		{Name: "lesson.js", Path: "lesson.js", Type: script, Br: 10_000},
		{Name: "members.wasm", Path: "members.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000},
		{Name: "operations.wasm", Path: "operations.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000},
		{Name: "panels.js", Path: "panels.js", Type: script, Br: 2_000, Needs: shared},
		{Name: "pool-worker.js", Path: "pool-worker.js", Type: script, Br: 3_000},
		{Name: "pool.js", Path: "pool.js", Type: script, Br: 1_000},
		{Name: "quorum-lab.js", Path: "quorum-lab.js", Type: script, Br: 2_000, Needs: shared},
		{Name: "quorumlab.css", Path: "quorumlab.css", Type: sheet, Br: 6_000},
		{Name: "raft-find.wasm", Path: "raft-find.wasm", Type: "application/wasm", Size: 9_000_000, Br: 1_200_000},
		{Name: "raft-starter.wasm", Path: "raft-starter.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000, Apart: true},
		{Name: "raft.wasm", Path: "raft.wasm", Type: "application/wasm", Size: 9_000_000, Br: 1_200_000},
		{Name: "sandbox.js", Path: "sandbox.js", Type: script, Br: 2_000, Needs: shared},
		{Name: "stage-view.js", Path: "stage-view.js", Type: script, Br: 12_000, Needs: shared},
		{Name: "diagram.js", Path: "diagram.js", Type: script, Br: 6_000, Needs: shared},
		{Name: "serif.woff2", Path: "serif.woff2", Type: "font/woff2", Size: 50_000},
		{Name: "services.wasm", Path: "services.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000},
		{Name: "stores.wasm", Path: "stores.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000},
		{Name: "screen-reader.js", Path: "screen-reader.js", Type: script, Br: 1_000, Needs: shared},
		{Name: "lesson-figure.js", Path: "lesson-figure.js", Type: script, Br: 1_000, Needs: shared},
		{Name: "system.wasm", Path: "system.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000},
		{Name: "system-raft.wasm", Path: "system-raft.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000},
		{Name: "systems.wasm", Path: "systems.wasm", Type: "application/wasm", Size: 3_000_000, Br: 800_000},
		{Name: "toolbar.js", Path: "toolbar.js", Type: script, Br: 1_000, Needs: shared},
		{Name: "whole-player.js", Path: "whole-player.js", Type: script, Br: 8_000, Needs: shared},
		{Name: "worker.js", Path: "worker.js", Type: script, Br: 3_000},
	}}
}

// recorded returns options whose baselines are the sizes of sample(1_000_000).
func recorded(t *testing.T) options {
	t.Helper()
	o := options{file: filepath.Join(t.TempDir(), "baselines.json"), goVersion: "go1.26", record: true}
	if err := run(io.Discard, sample(1_000_000), o); err != nil {
		t.Fatal(err)
	}
	o.record = false
	return o
}

// with returns the recorded sample with another size for one file.
func with(name string, size int) *manifest.Manifest {
	m := sample(1_000_000)
	i := slices.IndexFunc(m.Files, func(f manifest.File) bool { return f.Name == name })
	if i < 0 {
		i, m.Files = len(m.Files), append(m.Files, manifest.File{Name: name, Path: name, Type: manifest.ModuleType})
	}
	m.Files[i].Br = size
	return m
}

// expect checks that err is nil if want is empty, and otherwise has one line, which contains want.
func expect(t *testing.T, what string, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n")) {
		t.Errorf("%s: got %v, want %s", what, err, cmp.Or(want, "no error"))
	}
}

func TestAPageCountsSharedScriptsOnceAndLaterScriptsNotAtAll(t *testing.T) {
	base, err := readBaselines(recorded(t).file)
	player, lesson := base.Bytes["player page scripts and styles"], base.Bytes["lesson page scripts and styles"]
	if err != nil || player != 83_070 || lesson != 92_070 {
		t.Errorf("got %d and %d bytes, %v", player, lesson, err)
	}
}

func TestADownloadFailsAboveThreePercentOfItsBaseline(t *testing.T) {
	o := recorded(t)
	for _, c := range []struct {
		file string
		size int
		want string
	}{
		{"core.wasm", 500_000, ""},
		{"core.wasm", 1_030_000, ""},
		{"core.wasm", 1_030_001, "core.wasm: 1030.0 kB is more than 3% above the baseline of 1000.0 kB"},
		{"find.wasm", 1_400_000, "find.wasm: 1400.0 kB is more than 3%"},
		{"lesson.js", 12_762, ""},
		{"lesson.js", 12_763, "lesson page scripts and styles: 94.8 kB is more than 3%"},
		{"pool.js", 1_301, "experiment scripts"},
		{"new.wasm", 1, "new.wasm has no baseline"},
	} {
		expect(t, c.file, run(io.Discard, with(c.file, c.size), o), c.want)
	}
}

func TestRecordingCannotRaiseACeiling(t *testing.T) {
	for file, most := range map[string]int{
		"core.wasm": 2_420_000, "new.wasm": 2_420_000, "system.wasm": 3_300_000, "system-raft.wasm": 3_850_000,
		"raft-starter.wasm": 1_700_000, "commit-starter.wasm": 1_700_000, "lesson.js": 67_930, "sandbox.js": 68_930,
	} {
		o := recorded(t)
		o.record = true
		expect(t, "recording "+file, run(io.Discard, with(file, most), o), "")
		before, _ := os.ReadFile(o.file)
		expect(t, "recording one more byte of "+file, run(io.Discard, with(file, most+1), o), "above the ceiling")
		if after, _ := os.ReadFile(o.file); string(after) != string(before) {
			t.Errorf("%s: the baselines changed", file)
		}
		o.record = false
		expect(t, "one more byte of "+file, run(io.Discard, with(file, most+1), o), "above the ceiling")
	}
}

func TestAModuleLoadedOnDemandHasNoCeiling(t *testing.T) {
	o := recorded(t)
	o.record = true
	expect(t, "find.wasm", run(io.Discard, with("find.wasm", 4_000_000), o), "")
}

func TestOutsideCIOnlyCeilingsApplyToTheModulesOfAnotherCompiler(t *testing.T) {
	for _, plain := range []bool{false, true} {
		o := recorded(t)
		if !plain {
			o.goVersion = "go1.27"
		}
		check := func(file string, size int, want string) {
			t.Helper()
			m := with(file, size)
			m.Plain = plain
			expect(t, file, run(io.Discard, m, o), want)
		}
		check("core.wasm", 1_500_000, "")
		check("core.wasm", 2_420_001, "above the ceiling")
		check("lesson.js", 20_000, "above the baseline")
		o.ci = true
		check("core.wasm", 1_500_000, "above the baseline")
	}
}

func TestOnlyAReleaseBuildIsMeasured(t *testing.T) {
	o, m := recorded(t), sample(1)
	m.Quality = 8
	expect(t, "a development build", run(io.Discard, m, o), "level 8,")
	m.Quality = manifest.QualityShipped
	expect(t, "a package's build", run(io.Discard, m, o), "")
	o.record = true
	expect(t, "recording a package's build", run(io.Discard, m, o), "level 11,")
	m.Quality, m.Plain = manifest.QualityRelease, true
	expect(t, "recording plain modules", run(io.Discard, m, o), "cannot record")
}

func TestTheReportShowsTheChangeAndPointsOutASaving(t *testing.T) {
	var b strings.Builder
	expect(t, "a smaller module", run(&b, with("core.wasm", 900_000), recorded(t)), "")
	if want := "900.0 1000.0 -10.0% 2420.0 core.wasm smaller;"; !strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) {
		t.Errorf("expected %q in\n%s", want, b.String())
	}
}
