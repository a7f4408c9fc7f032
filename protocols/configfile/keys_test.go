package configfile

import (
	"math/rand/v2"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

func eachModel(t *testing.T, test func(s *system, m *model, r *reading)) {
	for _, s := range systems {
		for _, m := range s.models {
			p := all.Protocol(m.protocol)
			base, err := scenario.Parse(p.Sandbox.Scenario, all.Protocol)
			if err != nil {
				t.Fatal(err)
			}
			fields, _ := engine.Describe(p.Params)
			test(s, m, &reading{base: base, fields: fields})
		}
	}
}

func TestTheTablesNameRealKeysAndParameters(t *testing.T) {
	eachModel(t, func(s *system, m *model, r *reading) {
		names := strings.Join(m.combined, " ")
		for _, k := range m.keys {
			names += " " + k.name + " " + k.former
			f := r.field(&k)
			if f == nil {
				if m.protocol != "etcd" || k.name != "snapshot-count" { // only raft has it
					t.Errorf("%s has no parameter for %s", m.protocol, k.name)
				}
				continue
			}
			if _, err := k.value.read(f, k.name, k.unset); f.Mistake != "" || k.unset != "" && err != nil {
				t.Errorf("%s sets %s, and its default gives %v", k.name, f.Name, err)
			}
		}
		for _, c := range m.caveats {
			names += " " + c.names
		}
		for _, name := range strings.Fields(names) {
			if !s.real.has(strings.Replace(name, "*", "1", 1)) {
				t.Errorf("%s is not a key of %s", name, s.name)
			}
		}
		for _, name := range s.markers {
			if !s.real.has(name) {
				t.Errorf("the marker %s is not a key of %s", name, s.name)
			}
		}
		for _, x := range m.externals {
			if r.base.Cluster.Setting(x.param) == "" {
				t.Errorf("%s has no parameter %s", m.protocol, x.param)
			}
		}
	})
}

func TestTheSandboxStartsWithAnyValues(t *testing.T) {
	values := strings.Fields("0 -1 1 2 7 50 1000 50000 2147483647 9223372036854775807 99999999999999999999 1.5 0ms 1ms 99999d true false all quorum")
	random := rand.New(rand.NewPCG(3, 4))
	eachModel(t, func(s *system, m *model, r *reading) {
		for round := range 12 {
			text := s.style.Spell(s.markers[0], "1") + "\n"
			if round%2 == 0 {
				text = ""
			}
			for _, k := range m.keys {
				text += s.style.Spell(k.name, values[random.IntN(len(values))]) + "\n"
			}
			if text == "" {
				continue
			}
			report, err := Read(r.base, []File{{Data: []byte(text)}})
			if err == nil {
				_, err = scenario.Run(report.reading.result)
			}
			if err != nil {
				t.Fatalf("%s: %v\n%s", m.protocol, err, text)
			}
		}
	})
}
