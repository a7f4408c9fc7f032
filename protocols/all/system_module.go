package all

import (
	"strings"

	"quorumlab/protocols/engine"
)

// SystemRaftModule is SystemModule with the etcd part. The Raft library is large, so only systems that have that part load it.
const SystemRaftModule = "system-raft"

// ModuleFor returns the module that runs a scenario, given its protocol's module. It mirrors systemModuleOf in web/src/model/engine/program.ts.
func ModuleFor(module, text string) string {
	if module != SystemModule {
		return module
	}
	for line := range strings.Lines(strings.ReplaceAll(text, "\r", "\n")) {
		if w, _ := engine.Words(strings.TrimSpace(line)); len(w) > 2 && engine.Fold(w[0].Value) == "part" && engine.Fold(w[2].Value) == "etcd" {
			return SystemRaftModule
		}
	}
	return module
}
