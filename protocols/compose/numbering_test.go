package compose_test

import (
	"slices"
	"testing"

	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/models/etcd"
)

// Type numbers are hashed. This test changes the engines' declarations, so it must not run in parallel.
func TestAnEnginesNewLaterTypeRenumbersNothingInASystem(t *testing.T) {
	type added struct{}
	for _, kind := range parts.All() {
		t.Run(kind.Protocol.Name, func(t *testing.T) {
			text := "system seed=1\npart p " + kind.Protocol.Name + "\nvisitors people\n  on order\n    work 1ms\n"
			table := func() *canon.Table {
				table, err := mustCompile(t, text).Cluster.Protocol.Table()
				if err != nil {
					t.Fatal(err)
				}
				return table
			}
			before := table().Types()

			p := kind.Protocol
			if p.Name == etcd.Protocol.Name { // the part is a copy
				p = &etcd.Protocol
			}
			defer func(old engine.Protocol) { *p = old }(*p)
			p.Messages, p.Later = append(slices.Clip(p.Messages), added{}), append(slices.Clip(p.Later), added{})

			after := table()
			if at := after.Index(added{}); at != len(before) || !slices.Equal(after.Types()[:at], before) {
				t.Errorf("the new type has the number %d; want it after the %d others, and those unchanged", at, len(before))
			}
		})
	}
}
