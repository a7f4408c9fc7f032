package pages

import (
	"github.com/a-h/templ"

	"quorumlab/server/catalog"
)

// SitePage puts its children between the site's header and footer. It is for pages of other packages.
func SitePage(f Frame) templ.Component { return layout(f, false, siteBar(f)) }

// ReferenceTab is like [SitePage], for the Reference tab of a system.
func ReferenceTab(f Frame, p catalog.Protocol) templ.Component {
	return layout(f, false, systemBar(f, p, referenceTab))
}

// SystemCard is a list item with a protocol's thumbnail, which leads to its sandbox.
func SystemCard(f Frame, p catalog.Protocol) templ.Component { return f.protocolCard(p, "") }
