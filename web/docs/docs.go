// Package docs embeds the parts of the manual that the site serves.
package docs

import "embed"

// Files has the index, the changelog, the users' pages (users/NAME.md) and the pictures.
//
//go:embed README.md CHANGELOG.md users/*.md pictures/*.png
var Files embed.FS
