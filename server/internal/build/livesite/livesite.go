// Package livesite has what `make run` and the server that it starts agree on. The server follows a live site's
// directory: it serves each manifest that is written there, and prints whether it could.
package livesite

import (
	"os"
	"path/filepath"
)

// Marker is the name of the file that makes a --site directory live.
const Marker = ".live"

// Lines that the server prints on its standard output begin with these.
const (
	Listening = "Quorumlab is at "            // then its URL
	Loaded    = "Serving the new build in "   // then the directory
	NotLoaded = "Cannot load the new build: " // then the reason; the previous build is still served
)

// Is reports whether dir holds a live site.
func Is(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, Marker))
	return dir != "" && err == nil
}
