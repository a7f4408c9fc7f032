// Package manualpage renders a page of the users' manual.
package manualpage

import (
	"github.com/a-h/templ"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/manual"
	"quorumlab/server/internal/pages"
)

// A Page is a page of the manual between the site's header and footer.
type Page struct {
	pages.Frame
	Document manual.Page
	Systems  catalog.Protocol // the entry for the built-in systems, if the page is shown as their Reference tab
}

// contentsMin is the number of sections from which a page lists them.
const contentsMin = 3

// listed returns the sections for the table of contents.
func (p Page) listed() (sections []manual.Section) {
	for _, s := range p.Document.Sections {
		if s.Level <= 3 {
			sections = append(sections, s)
		}
	}
	if len(sections) < contentsMin {
		return nil
	}
	return sections
}

func (p Page) layout() templ.Component {
	if p.Systems.IsSystem() {
		return pages.ReferenceTab(p.Frame, p.Systems)
	}
	return pages.SitePage(p.Frame)
}
