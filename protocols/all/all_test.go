package all

import (
	"io/fs"
	"slices"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/registry"
)

func TestEachProtocolOfEachModuleIsListedWithItsDeclarationAndItsScenarios(t *testing.T) {
	listed := Playable()
	for _, m := range Modules() {
		own := 0
		for _, e := range m.Protocols {
			if e.Module == m.Name {
				own++
			}
			if registry.Named(listed, e.Protocol.Name) != e.Protocol {
				t.Errorf("%s of the module %s is not in the registry", e.Protocol.Name, m.Name)
			}
		}
		if own == 0 && m.Name != SystemRaftModule {
			t.Errorf("the module %s has no protocol of its own", m.Name)
		}
	}
	for _, e := range listed {
		if err := e.Protocol.Validate(); err != nil && e != system { // which has no roles until a text declares them
			t.Error(err)
		}
		if files, err := fs.Glob(protocols.Scenarios(e.Protocol.Name), "scenarios/*.txt"); err != nil || len(files) == 0 {
			t.Errorf("%s brings no scenarios/*.txt: %v", e.Protocol.Name, err)
		}
	}
}

func TestEachProtocolIsInTheModuleThatItNames(t *testing.T) {
	holds := make(map[string][]registry.Entry)
	var names []string
	for _, m := range Modules() {
		holds[m.Name], names = m.Protocols, append(names, m.Name)
	}
	if !slices.IsSorted(names) {
		t.Errorf("the modules are %v; expected them in the order of their names", names)
	}
	families := Families()
	for _, e := range Playable() {
		if registry.Named(holds[e.Module], e.Protocol.Name) == nil {
			t.Errorf("%s is not in the module %s", e.Protocol.Name, e.Module)
		}
		if family, ok := families[e.Protocol.Name]; ok == (e.Module == core.Module) || ok && family != e.Module {
			t.Errorf("%s of the module %s has %q in the table of families", e.Protocol.Name, e.Module, family)
		}
	}
}

func TestAProtocolIsFoundByItsName(t *testing.T) {
	for _, e := range Playable() {
		if got := Protocol(e.Protocol.Name); got != e.Protocol {
			t.Errorf("%s: got %v", e.Protocol.Name, got)
		}
	}
	if got := Protocol("no-such"); got != nil {
		t.Errorf("no-such: got %s", got.Name)
	}
}

func TestNoTwoProtocolsHaveOneName(t *testing.T) {
	seen := map[string]bool{}
	for _, e := range Playable() {
		if seen[e.Protocol.Name] {
			t.Errorf("two protocols are called %s", e.Protocol.Name)
		}
		seen[e.Protocol.Name] = true
	}
}
