package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/schema"
)

// Name gives the branch shown another name.
func (s *session) Name(r *schema.Request) (*schema.Run, error) {
	if len(r.Args) == 0 {
		return nil, say.Errorf("name: expected a new name for the current branch")
	}
	b, name := s.shown, r.Args[0]
	switch {
	case b == s.branches[0]:
		return nil, say.Errorf("name: %s is the root branch and cannot be renamed", b.name)
	case b.runner != nil:
		return nil, say.Errorf("name: %s is defined in the scenario text; rename it there", b.name)
	case !scenario.IsBranchName(name):
		return nil, say.Errorf("name: expected up to 40 lowercase letters, digits and hyphens, not %s", engine.Quote(name))
	case s.find(name) != nil && name != b.name:
		return nil, say.Errorf("name: branch %s already exists", name)
	}
	for _, x := range s.branches {
		if x.of == b.name {
			x.of = name
		}
	}
	b.name = name
	return s.run(0), nil
}
