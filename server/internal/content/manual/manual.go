// Package manual turns the users' manual in web/docs into the site's pages under /docs.
//
// The Markdown is written to be read in the repository too, so it links to files, and to headings by GitHub's anchors. [Read] keeps
// those anchors and points each link at the page of its file. A link to a file without a page, such as source code, becomes text:
//
//	[Backup](hosting.md#backup)       <a href="/docs/hosting#backup">Backup</a>
//	[site.go](../../server/site.go)   site.go
package manual

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"
)

// Root is the URL path of the index.
const Root = "/docs"

// The index is the part of indexFile from one of these headings up to the other.
const (
	indexFile  = "README.md"
	indexStart = "## Using Quorumlab"
	indexEnd   = "## Changing Quorumlab"
)

const changelogFile = "CHANGELOG.md"

// A Page is one rendered Markdown file.
type Page struct {
	Path     string    // such as "/docs/hosting"
	Top      Section   // the title, and the text before the next heading
	Sections []Section // the other headings, in order
	HTML     string    // everything below the title
}

// A Section is a heading and the text up to the next heading of any level. Its fields are plain text.
type Section struct {
	ID      string // GitHub's anchor for the heading
	Level   int    // 1 for the title
	Title   string
	Summary string // the first sentence of its first paragraph or list; "" if it has none
	Text    string // including tables and code
}

// Read renders the index, users/*.md and the changelog, in that order. files is laid out like web/docs.
func Read(files fs.FS) ([]Page, error) {
	names, err := fs.Glob(files, "users/*.md")
	if err != nil {
		return nil, err
	}
	var pages []Page
	for _, name := range append(append([]string{indexFile}, names...), changelogFile) {
		page, err := readPage(files, name)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		pages = append(pages, page)
	}
	return pages, nil
}

func readPage(files fs.FS, name string) (Page, error) {
	source, err := fs.ReadFile(files, name)
	if err != nil {
		return Page{}, err
	}
	if name == indexFile {
		_, rest, found := strings.Cut(string(source), indexStart)
		if !found {
			return Page{}, errors.New("missing heading " + indexStart)
		}
		rest, _, _ = strings.Cut(rest, indexEnd)
		source = []byte(indexStart + rest)
	}
	return render(files, name, source)
}

// urlPath returns the URL path of a file of the manual, or "" if the site does not serve it.
func urlPath(file string) string {
	switch folder, name := path.Split(file); {
	case file == indexFile:
		return Root
	case file == changelogFile:
		return Root + "/changelog"
	case folder == "users/" && path.Ext(name) == ".md":
		return Root + "/" + strings.TrimSuffix(name, ".md")
	case folder == "pictures/":
		return Root + "/" + file
	}
	return ""
}
