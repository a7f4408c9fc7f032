package main

import (
	"slices"
	"strings"

	"quorumlab/server/assets/manifest"
	"quorumlab/wasm/modules"
)

// Ceilings are in bytes after brotli, and recording cannot raise them. A kB is 1,000 bytes, as in a browser's network panel.
const (
	starterCeiling    = 1_700_000 // a starter module, which the Raft, commit and saga pages start with
	moduleCeiling     = 2_420_000 // the module that any other sandbox, a room or a lab starts with
	systemCeiling     = 3_300_000 // system.wasm, which has the engines of every part of a system but etcd
	systemRaftCeiling = 3_850_000 // system-raft.wasm, which adds etcd and its Raft library; only systems with that part load it
	pageCeiling       = 150_000   // the scripts and styles that a lesson or sandbox loads until its figure runs
)

// The scripts and styles that a page loads before the reader interacts with its figure. Their imports count too. Where a page loads
// one of two files, the larger is listed: the stage renderer rather than the cluster renderer, and sandbox.js rather than evidence.css.
var (
	ofFigure = []string{"quorumlab.css", "first.js", "lacking.js", "quorum-lab.js", "worker.js", "spacetime-later.js", "screen-reader.js", "stage-view.js", "diagram.js"}
	ofPlay   = []string{"whole-player.js", "sandbox.js"}
	ofLesson = []string{"lesson.css", "lesson.js", "conductor.js", "lesson-figure.js", "toolbar.js", "panels.js"}

	ofExperiment = []string{"experiment.js", "pool.js", "pool-worker.js"}
)

// A download is a file, or a group of files that a browser loads together.
type download struct {
	name    string
	size    int
	ceiling int // 0: there is none
	module  bool
}

// downloads measures a build.
func downloads(m *manifest.Manifest) []download {
	var modules []download
	fonts, italics := 0, 0
	for _, f := range m.Files {
		switch {
		case f.Type == manifest.ModuleType:
			modules = append(modules, download{name: f.Name, size: transfer(f), ceiling: ceilingOf(f), module: true})
		case f.Type == "font/woff2" && strings.Contains(f.Name, "italic"):
			italics += transfer(f)
		case f.Type == "font/woff2":
			fonts += transfer(f)
		}
	}
	// What an experiment adds to its lesson, including the chunks that it shares with other features.
	experiment := together(m, ofFigure, ofLesson, ofExperiment) - together(m, ofFigure, ofLesson)
	return append(modules,
		download{name: "experiment scripts", size: experiment},
		download{name: "player page scripts and styles", size: together(m, ofFigure, ofPlay), ceiling: pageCeiling},
		download{name: "lesson page scripts and styles", size: together(m, ofFigure, ofLesson), ceiling: pageCeiling},
		download{name: "fonts at first paint", size: fonts},
		download{name: "fonts, including italics", size: fonts + italics},
	)
}

func ceilingOf(module manifest.File) int {
	switch {
	case slices.Contains(modules.Starters(), strings.TrimSuffix(module.Name, ".wasm")):
		return starterCeiling
	case module.Apart: // loaded on demand
		return 0
	case module.Name == "system.wasm":
		return systemCeiling
	case module.Name == "system-raft.wasm":
		return systemRaftCeiling
	}
	return moduleCeiling
}

// together is how many bytes a browser downloads for files and for what they import.
func together(m *manifest.Manifest, names ...[]string) int {
	paths := make(map[string]bool)
	for _, name := range slices.Concat(names...) {
		f := named(m, name)
		paths[f.Path] = true
		for _, path := range f.Needs {
			paths[path] = true
		}
	}
	size := 0
	for _, f := range m.Files {
		if paths[f.Path] {
			size += transfer(f)
		}
	}
	return size
}

func named(m *manifest.Manifest, name string) manifest.File {
	f, ok := m.File(name)
	if !ok {
		panic("size: the manifest has no " + name)
	}
	if slices.ContainsFunc(m.Files, func(other manifest.File) bool { return other.Name == name && other.Path != f.Path }) {
		panic("size: two bundles have a " + name + ", so a page may preload the wrong one")
	}
	return f
}

// transfer is how many bytes of f a browser downloads.
func transfer(f manifest.File) int {
	if f.Br > 0 {
		return f.Br
	}
	return f.Size
}
