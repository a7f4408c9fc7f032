package configfile_test

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/configfile"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

const (
	primary      = "port = 1\nsynchronous_standby_names = 'a, b'\n"
	rabbitNode   = "listeners.tcp.default = 5672\n"
	quorumQueues = rabbitNode + "default_queue_type = quorum\ncluster_formation.target_cluster_size_hint = 5\n"
)

func TestALineThatTheRunCannotFollowLeavesAGap(t *testing.T) {
	expectReadings(t, "replication", []formatCase{
		{primary, "", "~gap"},
		{primary + "fsync = fal", "", "Power outage: fsync (line 3)"},
		{primary + "fsync = off\nfsync = tru", "", "~gap"},
		{primary + "synchronous_commit = off", "", "Power outage: synchronous_commit (line 3)"},
		{primary + "synchronous_commit = remote_write", "", "gap optimistic in Power outage, Lose a disk"},
		{primary + "synchronous_commit = remote_apply", "", "~gap"},
		{primary + "synchronous_commit = '${LEVEL}'", "", "gap unknown in all\n~invalid"},
		{"synchronous_standby_names = 'ANY 3 (a, b)'", "", "gap optimistic in all"},
		{"== a.conf\n" + primary + "synchronous_commit = local\n== b.conf\n" + primary + "synchronous_commit = on", "", "gap optimistic in all"},
	})
	expectReadings(t, "zookeeper", []formatCase{
		{"dataDir=/a\nforceSync=no", "", "gap optimistic in Kill the leader"},
		{"dataDir=/tmp/a", "", "gap optimistic in Kill the leader"},
		{"dataDir=/a\ndynamicConfigFile=/b", "", "gap unknown in all"},
		{"dataDir=/a\ndynamicConfigFile=/b\nserver.1=a:1:2", "server=1", "~gap"},
		{"dataDir=/a\nsyncLimit=5000", "sync-limit=1000", "gap optimistic in all"},
		{"dataDir=/a\ntickTime=1", "tick=10ms", "gap optimistic in all"},
		{"dataDir=/a\nmaxSessionTimeout=60000", "", "~gap"},
		{"dataDir=/a\nmaxSessionTimeout=7000", "", "session timeout of 7s, but the run has 10s\ngap unknown in all"},
	})
	expectReadings(t, "etcd", []formatCase{
		{"etcd --name a --initial-cluster ${MEMBERS}", "", "gap unknown in all: --initial-cluster (line 1)"},
		{"etcd --name a --unsafe-no-fsync", "", "gap optimistic in Kill the leader"},
		{"etcd --name a --unsafe-no-fsync=0", "", "~gap"},
		{"etcd --config-file a.yml", "", "gap unknown in all"},
		{"services:\n  a:\n    hostname: \"{{.Node.Hostname}}\"\n    command: etcd --name a", "server=1", "~gap"},
	})
	expectReadings(t, "cassandra", []formatCase{{"cluster_name: a\nnum_tokens: 256", "num-tokens=64", "~gap"}})
	expectReadings(t, "rabbitmq", []formatCase{
		{rabbitNode + "load_definitions = /a.json", "", "gap optimistic in all"},
		{rabbitNode + "default_queue_type = stream", "", "gap unknown in all"},
	})
}

func TestAGapNamesAnIncidentOfItsSandbox(t *testing.T) {
	for protocol, text := range map[string]string{"replication": "pause: true\nloop_wait: 1\npostgresql: {parameters: {fsync: off}}",
		"transactions": "fsync = off", "zookeeper": "forceSync=no", "etcd": "etcd --unsafe-no-fsync", "raft": "etcd --unsafe-no-fsync"} {
		base := sandbox(t, protocol)
		gaps := read(t, base, pasted(text)).Deployment.Gaps
		for _, g := range gaps {
			named := func(in engine.Incident) bool { return slices.Contains(g.Incidents, in.Title) }
			if !slices.ContainsFunc(base.Cluster.Protocol.Sandbox.Incidents, named) {
				t.Errorf("%s has none of %q", protocol, g.Incidents)
			}
		}
		if len(gaps) == 0 {
			t.Errorf("%s: no gap", text)
		}
	}
}

func TestIncludedFilesAreReadAtTheirDirective(t *testing.T) {
	const main, local = "== postgresql.conf\n" + primary, "\n== conf.d/20.conf\nsynchronous_commit = local"
	expectReadings(t, "replication", []formatCase{
		{main + "include_dir = 'conf.d'", "", "gap unknown in all: include_dir (line 3)"},
		{main + "include 'other.conf'" + local, "", "gap unknown in all"},
		{main + "include_dir = 'conf.d'" + local + "\n== conf.d/10.conf\nsynchronous_commit = on", "mode=async", "~gap"},
		{main + "include 'conf.d/20.conf'\nsynchronous_commit = on" + local, "mode=semi-sync", "~gap"},
	})
	expectReadings(t, "rabbitmq", []formatCase{
		{"== rabbitmq.conf\ninclude conf.d/*.conf\nheartbeat = 9\n== a.conf\nheartbeat = 7", "heartbeat=9s", "~gap"},
	})
}

func TestRabbitMQCountsItsNodesAndReplicas(t *testing.T) {
	const node = "cluster_formation.classic_config.nodes."
	expectReadings(t, "rabbitmq", []formatCase{
		{quorumQueues, "broker=5 initial-cluster-size=3", ""},
		{quorumQueues + "quorum_queue.initial_cluster_size = 1", "initial-cluster-size=1", "4 applied"},
		{rabbitNode + "cluster_formation.peer_discovery_backend = classic_config", "broker=1", ""},
		{rabbitNode + node + "1 = a\n" + node + "2 = b\n" + node + "3 = a", "broker=2", "4 not-modeled!"},
	})
	for _, strategy := range []string{"", "cluster_partition_handling = autoheal"} {
		if r := read(t, sandbox(t, "rabbitmq"), pasted(quorumQueues+strategy)); r.Headline != "" {
			t.Errorf("with %q: %s", strategy, r.Headline)
		}
	}
}

func TestAWholeFileAssumesNoSaferClientsThanTheUserHasChosen(t *testing.T) {
	for _, c := range []struct{ protocol, chosen, text, want string }{
		{"rabbitmq", "seed=1", rabbitNode, "persistent=false dedupe=false"},
		{"rabbitmq", "persistent=true", rabbitNode, "persistent=true"},
		{"cassandra", "seed=1", "cluster_name: a", "replication-factor=1 write-consistency=ONE"},
		{"cassandra", "seed=1", "cluster_name: a\ndefault_keyspace_rf: 2", "replication-factor=2"},
		{"cassandra", "replication-factor=3 write-consistency=QUORUM", "cluster_name: a\ndefault_keyspace_rf: 2", "replication-factor=3 write-consistency=QUORUM"},
	} {
		base := with(t, sandbox(t, c.protocol), c.chosen)
		expectSettings(t, with(t, base, read(t, base, pasted(c.text)).Settings), c.want, c.text)
	}
	own, err := scenario.Parse("cluster rabbitmq dedupe=true", all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	expectSettings(t, with(t, own, read(t, own, pasted(rabbitNode)).Settings), "dedupe=true", "a scenario's cluster line")
}

func TestCassandraNeedsTheIntervalOfItsSyncMode(t *testing.T) {
	const whole = "cluster_name: a\ncommitlog_sync: "
	expectReadings(t, "cassandra", []formatCase{
		{whole + "group", "", "2 invalid!"},
		{whole + "group\ncommitlog_sync_group_window: 0ms", "", "2 invalid!"},
		{whole + "group\ncommitlog_sync_group_window_in_ms: 0.5", "page-cache-delay=0ms", "~invalid"},
		{whole + "periodic", "", "2 invalid!"},
		{whole + "batch\ncommitlog_sync_period: 0ms", "page-cache-delay=0ms", "~invalid"},
	})
}

func TestDeepNestingIsRefusedAsSuch(t *testing.T) {
	var indented strings.Builder
	for depth := range 1200 {
		indented.WriteString(strings.Repeat(" ", depth) + "k:\n")
	}
	for _, nested := range []string{indented.String(), "k: " + strings.Repeat("[", 300) + strings.Repeat("]", 300)} {
		_, err := configfile.Read(sandbox(t, "cassandra"), pasted("cluster_name: x\nnum_tokens: 4\n"+nested))
		if err == nil || !strings.Contains(err.Error(), "nested more deeply") {
			t.Errorf("got %v", err)
		}
	}
}

func TestASingleCombinedNodeCannotBeCutOffFromItsController(t *testing.T) {
	const (
		node = "services:\n  kafka:\n    image: apache/kafka:4.0.0\n    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_PROCESS_ROLES: "
		gap  = "Isolate the leader: The only broker is also the controller"
	)
	expectReadings(t, "kafka", []formatCase{
		{node + "broker,controller", "broker=1", gap},
		{node + "broker", "broker=1", "~" + gap},
	})
}
