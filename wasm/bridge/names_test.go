package bridge_test

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"
)

func TestAScenarioNamesItsNodesAndMessagesWithoutChangingTheRun(t *testing.T) {
	const cluster, lines = "cluster raft nodes=3 seed=1\n", "command n1 campaign\nrun 100ms\n"
	const names = "# Name n1: Old leader\n#Name  n2 : B\n# Name MsgVoteResp: Yes / No\n# Name the leader: no name\n"
	type shown struct {
		Hash  string
		Names map[string]string
		Stage json.RawMessage
	}
	last := func(text string) shown {
		p := newPage(t)
		return request[struct{ Frame shown }](p, "frame 1 %d", p.open(text).Count).Frame
	}
	plain, named := last(cluster+lines), last(cluster+names+lines)
	if want := map[string]string{"n1": "Old leader", "n2": "B"}; !maps.Equal(named.Names, want) || len(plain.Names) > 0 {
		t.Errorf("got the names %v, and %v without any; want %v", named.Names, plain.Names, want)
	}
	if plain.Hash == "" || plain.Hash != named.Hash {
		t.Errorf("the run's hash changed from %q to %q", plain.Hash, named.Hash)
	}
	for _, want := range []string{`"id":"n1","title":"Old leader"`, `"name":"B"`, `at Old leader`, `"kind":"MsgVoteResp","text":"Yes","refusal":"No"`} {
		if !strings.Contains(string(named.Stage), want) {
			t.Errorf("the stage lacks %s: %s", want, named.Stage)
		}
	}
}
