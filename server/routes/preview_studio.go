package routes

import (
	"errors"
	"io/fs"
	"strings"

	"quorumlab/server/assets"
	"quorumlab/server/internal/pages/preview"
)

// newStudio returns a renderer of link previews with the site's style sheet and fonts.
func newStudio(from *assets.Assets) (*preview.Studio, error) {
	var files [3][]byte
	for i, name := range []string{"quorumlab.css", "source-serif-4-latin-wght-normal.woff2", "atkinson-hyperlegible-next-latin-wght-normal.woff2"} {
		var err error
		if files[i], err = from.Data(name); err != nil {
			return nil, err
		}
	}
	studio, err := preview.New(files[0], files[1], files[2])
	if err != nil {
		return nil, err
	}
	archive, err := from.Archive("preview-fonts.zip")
	if errors.Is(err, fs.ErrNotExist) {
		return studio, nil
	} else if err != nil {
		return nil, err
	}
	fallbacks := make(map[string][][]byte) // by style
	for _, entry := range archive.File {
		font, err := fs.ReadFile(archive, entry.Name)
		if err != nil {
			return nil, err
		}
		style, _, _ := strings.Cut(entry.Name, "/")
		fallbacks[style] = append(fallbacks[style], font)
	}
	return studio, studio.AddFonts(fallbacks["serif"], fallbacks["sans"])
}
