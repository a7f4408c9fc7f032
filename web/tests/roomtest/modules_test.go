package roomtest

import (
	"encoding/json"
	"slices"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/web/tests/internal/testkit"
)

// A room has only its scenarios' texts to find its module by.
func TestASitesOwnProtocolIsFoundBeforeABuiltInOneOrAKeyword(t *testing.T) {
	var got struct{ Plain, Embedded, Listed string }
	if err := json.Unmarshal(testkit.Node(t, "modules.ts", "[]"), &got); err != nil {
		t.Fatal(err)
	}
	if want := "system script members raft core system script"; got.Plain != want {
		t.Errorf("without own protocols: got %q, expected %q", got.Plain, want)
	}
	if want := "own own own raft core system script"; got.Listed != want || got.Embedded != want {
		t.Errorf("got %q on the site and %q embedded elsewhere, expected %q", got.Listed, got.Embedded, want)
	}
}

func TestOnlyASystemWithEtcdGetsTheLargerModule(t *testing.T) {
	var texts []string
	for _, lines := range []string{
		"part locks etcd", "  part locks\tETCD server=5 # three more", `part locks "et-cd"`, "part db postgres\r\npart my-locks etcd\r",
		"part etcd postgres", "part db postgres # not etcd", "# part locks etcd\npart db postgres",
	} {
		texts = append(texts, "system\n"+lines+"\n")
	}
	arg, _ := json.Marshal(texts)
	var got struct{ Systems []string }
	if err := json.Unmarshal(testkit.Node(t, "modules.ts", string(arg)), &got); err != nil {
		t.Fatal(err)
	}
	for i, text := range texts {
		s, err := scenario.Parse(text, all.Protocol)
		if err != nil {
			t.Fatalf("%q: %v", text, err)
		}
		want := all.SystemModule
		if slices.ContainsFunc(s.Cluster.Protocol.Kinds, func(k engine.Kind) bool { return k.Name == "LeaseGrant" }) {
			want = all.SystemRaftModule
		}
		if inGo := all.ModuleFor(all.SystemModule, text); inGo != want || got.Systems[i] != want {
			t.Errorf("%q: Go picks %s and the browser %s, want %s", text, inGo, got.Systems[i], want)
		}
	}
}
