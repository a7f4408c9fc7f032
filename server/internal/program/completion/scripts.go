package completion

import "embed"

//go:embed scripts
var scripts embed.FS

// Script returns the completion script for a shell, and whether that shell is supported.
func Script(shell string) (string, bool) {
	text, err := scripts.ReadFile("scripts/quorumlab." + shell)
	return string(text), err == nil
}
