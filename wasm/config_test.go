package wasm_test

import (
	"encoding/json"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/configfile"
	"quorumlab/wasm/internal/configure"
	"quorumlab/wasm/modules"
)

func TestTheConfigModuleAnswersAsNativeCodeDoes(t *testing.T) {
	module := start(t, modules.Config)
	for _, c := range []struct{ protocol, file, fix, want string }{
		{"kafka", "\xff\xfea\x00c\x00k\x00s\x00=\x001\x00\r\x00\n\x00", "acks=all", `"old":"acks=1","new":"acks=all"`}, // UTF-16
		{"cassandra", "cluster_name: a\nhinted_handoff_enabled: false\nseeds: [\n", "", `"status":"invalid"`},
		{"raft", "etcd --name a --election-timeout 500 --pre-vote=false\n", "", `"status":"applied"`},
		{"zookeeper", "synchronous_commit = off\nwal_level = replica\n", "", `"other":`},
	} {
		body, err := json.Marshal(configure.Request{Scenario: all.Protocol(c.protocol).Sandbox.Scenario, Files: []configfile.File{{Data: []byte(c.file)}}, Fix: c.fix})
		if err != nil {
			t.Fatal(err)
		}
		var responses string
		for _, request := range []string{"accepts " + c.protocol, "read\n" + string(body), "fix\n" + string(body)} {
			native, got := string(configure.Handle([]byte(request))), string(module.Handle([]byte(request)))
			if responses += got; got != native {
				t.Errorf("%s\nnative: %s\nmodule: %s", request, native, got)
			}
		}
		if !strings.Contains(responses, c.want) {
			t.Errorf("%s: %s is not in %s", c.protocol, c.want, responses)
		}
	}
}
