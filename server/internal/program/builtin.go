package program

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"quorumlab/lessons"
	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/scenario"
	"quorumlab/server/assets"
	"quorumlab/server/catalog"
	"quorumlab/server/catalog/reference"
	"quorumlab/server/internal/content/evidence"
	"quorumlab/server/internal/content/shelf"
)

// builtin returns the catalog of built-in protocols, scenarios and lesson figures.
var builtin = sync.OnceValues(func() (*catalog.Catalog, error) { return new(Main).buildCatalog() })

// catalog returns the built-in catalog plus any user-defined protocols.
func (m *Main) catalog() (*catalog.Catalog, error) {
	if len(m.own) == 0 {
		return builtin()
	}
	return m.buildCatalog()
}

func (m *Main) buildCatalog() (*catalog.Catalog, error) {
	var ps []catalog.Protocol
	for _, e := range all.Playable() {
		if m.isOwn(e.Protocol.Name) {
			continue
		}
		doc, err := protocols.Doc(e.Protocol.Name)
		if err != nil {
			return nil, err
		}
		p, err := m.catalogEntry(e, "protocols/"+protocols.Folder(e.Protocol.Name), doc, protocols.Scenarios(e.Protocol.Name))
		if err != nil {
			return nil, err
		}
		ps = append(ps, p)
	}
	for _, o := range m.own {
		p, err := m.catalogEntry(registry.Entry{Protocol: o.Protocol, Module: assets.Own}, o.folder, o.doc, o.files)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", o.folder, err)
		}
		p.Displaces = o.displaces
		ps = append(ps, p)
	}
	figures, err := figures()
	if err != nil {
		return nil, err
	}
	return catalog.New(ps, figures)
}

// catalogEntry builds a protocol's catalog entry from its declaration, documentation and scenario files.
func (m *Main) catalogEntry(e registry.Entry, folder, doc string, files fs.FS) (catalog.Protocol, error) {
	p := catalog.Protocol{Name: e.Protocol.Name, Title: e.Protocol.Title, About: e.Protocol.About, Module: e.Module, Folder: folder, Sandbox: catalog.SandboxOf(e.Protocol)}
	basis := evidence.Basis{Level: evidence.Unclassified}
	if e.Module == assets.Own {
		catalog.PlacedFirst(&p)
	} else {
		catalog.Placed(&p)
		p.Roleplay = e.Protocol.Roleplay // the page runs only the core module
		basis = evidence.BasisOf(p.Name)
	}
	p.Evidence = evidence.New(basis, files)
	var err error
	if doc == "" {
		p.Reference, err = reference.Declared(e.Protocol)
	} else {
		p.Reference, err = reference.Of(e.Protocol, doc)
	}
	if err != nil {
		return p, err
	}
	var own protocols.Library
	if err := own.Add(p.Name, files); err != nil {
		return p, err
	}
	groups, err := protocols.ContentsIn(files, p.Name)
	if err != nil {
		return p, err
	}
	beside := map[string]string{}
	for _, g := range groups {
		group := catalog.Group{Title: g.Title}
		for _, name := range g.Names {
			group.Names = append(group.Names, path.Join(p.Name, name))
			beside[path.Join(p.Name, name)] = g.Beside[name]
		}
		p.Groups = append(p.Groups, group)
	}
	for _, name := range own.Names() {
		text, _ := own.Text(name)
		s := catalog.Scenario{Name: name, Text: text, Beside: beside[name]}
		if s.Mistake, err = m.mistake(text, p.Reference.Mistakes); err != nil {
			return p, fmt.Errorf("%s: %w", name, err)
		}
		p.Scenarios = append(p.Scenarios, s)
	}
	if len(p.Scenarios) == 0 {
		p.Scenarios = []catalog.Scenario{{Name: p.Name + "/idle", Text: "# An idle cluster that has not received any commands.\ncluster " + p.Name + "\n"}}
	}
	return p, nil
}

// mistake returns the bug that a scenario's cluster line injects, or "".
func (m *Main) mistake(text string, known []reference.Field) (string, error) {
	if !slices.ContainsFunc(known, func(f reference.Field) bool { return strings.Contains(text, f.Name) }) {
		return "", nil // parsing every scenario would slow the server's start
	}
	script, err := scenario.Parse(text, m.protocol)
	if err != nil {
		return "", err
	}
	for _, g := range script.Cluster.Given {
		for _, wrong := range known {
			if g.Name == wrong.Name && g.Value == "true" {
				return wrong.Name, nil
			}
		}
	}
	return "", nil
}

// figures returns the scenarios of the built-in lessons.
func figures() ([]catalog.Scenario, error) {
	var library protocols.Library
	if err := library.AddLessons(lessons.Files); err != nil {
		return nil, err
	}
	return shelf.Figures(&library, all.Protocol)
}
