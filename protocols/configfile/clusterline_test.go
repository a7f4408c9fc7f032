package configfile

import (
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
)

func TestAClusterLineDoesNotDenyAKeyThatAFileCanSet(t *testing.T) {
	for _, s := range systems {
		for _, m := range s.models {
			p := all.Protocol(m.protocol)
			fields, _ := engine.Describe(p.Params)
			names := strings.Fields(strings.ReplaceAll(strings.Join(m.combined, " "), "*", "1"))
			for _, k := range m.keys {
				if k.param != "" { // any other key is applied only if it is an alias
					names = append(names, k.name)
				}
			}
			for _, name := range names {
				if engine.FieldIndex(fields, name) >= 0 {
					continue
				}
				if err := p.NotModeled(name); err != nil && !strings.Contains(err.Error(), "--config") {
					t.Errorf("%s: %v", p.Name, err)
				}
			}
		}
	}
}
