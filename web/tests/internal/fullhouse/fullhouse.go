// Package fullhouse is a test fixture: the site with up to 50 fake lessons and 50 fake protocols, for screenshots and tests of its
// lists. Only the featured scenario is real. It is not part of the binary.
package fullhouse

import (
	_ "embed"
	"fmt"
	"io/fs"
	"strings"
	"testing/fstest"

	"quorumlab/protocols"
	"quorumlab/server/catalog"
	"quorumlab/server/catalog/reference"
	"quorumlab/server/lesson"
	server "quorumlab/server/routes"
	"quorumlab/web/tests/internal/testsite"
)

// Each line is one entry: id | name | topic | description. A protocol has its shape before the description.
var (
	//go:embed lessons.txt
	lessons string
	//go:embed protocols.txt
	playable string
)

// Most is the number of fake lessons, and of fake protocols.
const Most = 50

// Serve serves the site with n lessons and n protocols, up to Most. It returns the URL and a function that stops the server.
func Serve(n int) (site string, stop func() error, err error) {
	course, err := fakeCourse(n)
	if err != nil {
		return "", nil, err
	}
	c, err := fakeCatalog(n)
	if err != nil {
		return "", nil, err
	}
	return testsite.Serve(server.Config{Catalog: c, Lessons: course, Featured: catalog.Featured, Moment: catalog.FeaturedMoment})
}

func rows(table string, n int) [][]string {
	var all [][]string
	for line := range strings.Lines(table) {
		if len(all) < n {
			all = append(all, strings.Split(strings.TrimSpace(line), " | "))
		}
	}
	return all
}

// fakeCourse returns the first n lessons, parsed from text like real ones.
func fakeCourse(n int) (*lesson.Course, error) {
	files := fstest.MapFS{}
	for i, r := range rows(lessons, n) {
		text := fmt.Sprintf("---\ntitle: %q\nname: %q\npart: %q\norder: %d\nminutes: %d\nkills: It is made up.\nfound: nowhere\nprotocol: raft\nsources: [none]\n---\nYou are c1.\n", r[3], r[1], r[2], i+1, 8+i%7)
		files[r[0]+"/lesson.md"] = &fstest.MapFile{Data: []byte(text)}
	}
	return lesson.Load(files)
}

// fakeCatalog returns the first n protocols. Raft includes the featured scenario.
func fakeCatalog(n int) (*catalog.Catalog, error) {
	featured, err := fs.ReadFile(protocols.Scenarios("raft"), "scenarios/"+strings.TrimPrefix(catalog.Featured, "raft/")+".txt")
	if err != nil {
		return nil, err
	}
	var ps []catalog.Protocol
	for _, r := range rows(playable, n) {
		p := catalog.Protocol{Name: r[0], Title: r[1], Family: r[2], About: r[4] + ".", Module: "core", Reference: reference.Protocol{Statuses: []reference.Mark{{Drawn: r[3]}}}}
		p.Scenarios = []catalog.Scenario{{Name: p.Name + "/all-goes-well", Text: "# All goes well.\n"}, {Name: p.Name + "/one-crashes", Text: "# One crashes.\n"}}
		if p.Name == "raft" {
			p.Module = "raft"
			p.Scenarios = append(p.Scenarios, catalog.Scenario{Name: catalog.Featured, Text: string(featured)})
		}
		ps = append(ps, p)
	}
	return catalog.New(ps, nil)
}
