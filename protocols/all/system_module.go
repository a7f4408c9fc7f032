package all

import (
	"regexp"
	"strings"
)

// SystemRaftModule is SystemModule with the etcd part. The Raft library is large, so only systems that have that part load it.
const SystemRaftModule = "system-raft"

// A page has to choose before it has a module to parse the text with, so it gets these patterns from make generate.
var (
	ignoredInNames = regexp.MustCompile(`["._-]`)
	etcdPart       = regexp.MustCompile(`(?im)^[^\w#\r\n]*part\s+\S+\s+etcd\b`)
)

// ModuleFor returns the module that runs a scenario, given its protocol's module.
func ModuleFor(module, text string) string {
	if module != SystemModule {
		return module
	}
	text = strings.ReplaceAll(text, "\r", "\n") // only JavaScript begins a line after \r
	if etcdPart.MatchString(ignoredInNames.ReplaceAllString(text, "")) {
		return SystemRaftModule
	}
	return module
}
