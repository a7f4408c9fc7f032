// Package manifest describes what the asset build makes: the files of server/assets/dist and the id of the build.
//
// It is a package of its own because three programs need it: the build, which writes it before there is anything to
// embed; the server, which embeds it; and the size check, which only reads it.
package manifest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// FileName is the manifest's name inside dist.
const FileName = "manifest.json"

// URLPrefix is where the server answers with the files of dist.
const URLPrefix = "/assets/"

// PartSize is how many bytes of a file the server gives in one part, but for the last, before they are compressed.
const PartSize = 512 << 10

// ModuleType is the Content-Type of a WebAssembly module.
const ModuleType = "application/wasm"

// QualityShipped is the brotli level of published packages.
const QualityShipped = 11

// QualityRelease is the brotli level of `make build`. It compresses a module 15 times as fast as QualityShipped, to a size that is 15%
// larger. A build at a lower level is a development build.
const QualityRelease = 9

// ProvisionalBuild stands in for the build ID, which is a hash of all modules, while some of them are still being compiled.
const ProvisionalBuild = "0000000000000000000000000000000000000000000000000000000000000000"

// A Manifest lists the files of one asset build.
type Manifest struct {
	// Build is the build of law 1: the SHA-256, in hexadecimal, over its modules in the order of their names.
	Build string `json:"build"`
	// Bridge is the version of package wasm/bridge that the modules and the worker speak.
	Bridge int `json:"bridge"`
	// Sources is what SourcesOf gives of those that it was made of.
	Sources string `json:"sources,omitempty"`
	// Quality is the brotli level of the modules, 0 to 11. From QualityRelease up, all other files have the best level.
	Quality int `json:"quality"`
	// Plain is set if the modules were built without direct branches; see web/docs/contributors/wasm.md.
	Plain bool `json:"plain,omitempty"`
	// Files are sorted by Path.
	Files []File `json:"files"`
}

// A File is one file of dist. Its Path bears a hash of its content, so the content of a Path never changes.
type File struct {
	Name string `json:"name"`         // what it is called in the sources' words: "core.wasm", "quorum-lab.js", "chunk.js"
	Path string `json:"path"`         // its name in dist: "core-K3V2MHQA.wasm"
	Type string `json:"type"`         // its Content-Type
	Size int    `json:"size"`         // bytes
	Gz   int    `json:"gz,omitempty"` // bytes of Path + ".gz"; 0: there is none
	Br   int    `json:"br,omitempty"` // bytes of Path + ".br"; 0: there is none
	// Apart tells of a module that is no part of the build: it runs nothing that anybody has to agree on.
	Apart bool `json:"apart,omitempty"`
	// Pending marks a module of a provisional build. It appears in dist, uncompressed, once it is compiled; its sizes are unknown, and
	// compiling it again changes the content at its Path.
	Pending bool `json:"pending,omitempty"`
	// Needs are the paths of the scripts that a script imports as it is loaded, and those of these.
	Needs []string `json:"needs,omitempty"`
}

// CompressedOnly reports whether dist may lack the uncompressed file, which is then inflated from a compressed form when needed. This
// keeps 160 MB of modules out of the program.
func (f File) CompressedOnly() bool { return f.Type == ModuleType && (f.Gz > 0 || f.Br > 0) }

// URL is the file's address on the site.
func (f File) URL() string { return URLPrefix + f.Path }

// File returns the file called name. Names that several files share ("chunk.js") are not meant to be asked for.
func (m *Manifest) File(name string) (File, bool) {
	for _, f := range m.Files {
		if f.Name == name {
			return f, true
		}
	}
	return File{}, false
}

// Modules are the engines' files that make the build, in the order of their names.
func (m *Manifest) Modules() []File {
	modules := slices.DeleteFunc(slices.Clone(m.Files), func(f File) bool { return f.Type != ModuleType || f.Apart })
	slices.SortFunc(modules, func(a, b File) int { return cmp.Compare(a.Name, b.Name) })
	return modules
}

// Load reads the manifest at the root of dist.
func Load(dist fs.FS) (*Manifest, error) {
	b, err := fs.ReadFile(dist, FileName)
	if err != nil {
		return nil, fmt.Errorf("manifest: cannot read the output of `make build`: %w", err)
	}
	m := new(Manifest)
	if err := json.Unmarshal(b, m); err != nil {
		return nil, fmt.Errorf("manifest: %s: %w", FileName, err)
	}
	return m, nil
}

// Write puts the manifest into the folder dist in one step: a reader sees the old one or the new one.
func (m *Manifest) Write(dist string) error {
	b, err := json.MarshalIndent(m, "", "\t")
	if err != nil {
		return fmt.Errorf("manifest: %w", err)
	}
	part := filepath.Join(dist, "."+FileName+".part")
	if err := os.WriteFile(part, append(b, '\n'), 0o644); err != nil {
		return fmt.Errorf("manifest: %w", err)
	}
	return os.Rename(part, filepath.Join(dist, FileName))
}
