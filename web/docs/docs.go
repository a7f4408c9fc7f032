// Package docs embeds the parts of the manual that the site serves.
package docs

import "embed"

// Files has the users' pages, users/NAME.md.
//
//go:embed users/*.md
var Files embed.FS
