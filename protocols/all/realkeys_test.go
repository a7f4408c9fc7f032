package all

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/realkeys"
	"quorumlab/protocols/scenario"
)

// refusal returns the error of parsing and running a scenario, or "".
func refusal(text string) string {
	s, err := scenario.Parse(text, Protocol)
	if err == nil {
		_, err = scenario.Run(s)
	}
	if err == nil {
		return ""
	}
	return err.Error()
}

// Some engines have no key list, so this tries a sample of every system's keys on every engine.
func TestNoRealKeyLeadsToADifferentSetting(t *testing.T) {
	var keys []string
	for _, list := range []realkeys.List{realkeys.KafkaBroker, realkeys.KafkaProducer, realkeys.Cassandra, realkeys.PostgreSQL, realkeys.Envoy} {
		for _, key := range list.Names() {
			if strings.Contains(key, "timeout") && len(key) < 25 {
				keys = append(keys, key)
			}
		}
	}
	for _, e := range Protocols() {
		fields, _ := engine.Describe(e.Protocol.Params)
		for _, key := range keys {
			if engine.FieldIndex(fields, key) < 0 {
				if got := e.Protocol.UnknownSetting("parameter", key, fields).Error(); strings.Contains(got, "did you mean") {
					t.Errorf("%s: %s", e.Protocol.Name, got)
				}
			}
		}
	}
}

// A real key can collide with a role or a setting of the simulator, and would then be taken for that.
func TestEveryRealKeyIsAParameterOrIsReportedAsNotModeled(t *testing.T) {
	for _, e := range Protocols() {
		p := e.Protocol
		fields, _ := engine.Describe(p.Params)
		for _, list := range p.RealKeys {
			for key := range strings.FieldsSeq(strings.ReplaceAll(list.Names, "*", "x")) {
				if engine.FieldIndex(fields, key) >= 0 {
					if list.Advice != "" {
						t.Errorf("%s: %s is a parameter, so remove it from RealKeys", p.Name, key)
					}
				} else if got := refusal("cluster " + p.Name + " " + key + "=hunter2"); !strings.Contains(got, " is not modeled; ") {
					t.Errorf("cluster %s %s: got %q", p.Name, key, got)
				}
			}
		}
	}
}

func TestSettingsAreExplainedWhereverTheyAreGiven(t *testing.T) {
	const system = "part log kafka%s\nservice api\n  on order\n    work 1ms\n"
	part := func(settings string) string { return strings.Replace(system, "%s", settings, 1) }
	const retention = "the Kafka setting retention.ms is not modeled; for the modeled settings, see"
	for text, want := range map[string]string{
		"cluster kafka retention.ms=1":                                  retention,
		"cluster kafka\nset RETENTION_MS=1":                             retention,
		"system\n" + part(" retention.ms=1"):                            retention,
		"system log.retention.ms=1\n" + part(""):                        retention,
		"system\n" + part("") + "set log.retention.ms=1":                retention,
		"cluster etcd --quota-backend-bytes=1":                          "the etcd setting quota-backend-bytes is not modeled",
		"cluster replication synchronous_commit=on":                     "is not modeled; use mode and acks",
		"cluster transactions fsync=off":                                "This is the simulator's fsync; the PostgreSQL setting fsync is not modeled",
		"cluster transactions\nset fsync=off":                           "This is the simulator's fsync; the PostgreSQL setting fsync is not modeled",
		"cluster consul reconnect_timeout=1h":                           `unknown parameter "reconnect_timeout"; for the modeled settings, see`,
		"cluster consul limits=1":                                       "the Consul setting limits is not modeled",
		"cluster kafka min.insync.replica=2":                            `did you mean "min-insync-replicas"?`,
		"cluster kafka\nset akcs=1":                                     `did you mean "acks"?`,
		"cluster cassandra read-consistency=QUORM":                      `did you mean "QUORUM"?`,
		"cluster cassandra read-consistency=EACH_QUORUM":                "EACH_QUORUM is not modeled; expected one of ONE,",
		"cluster cassandra\ncommand c1 select key=k consistency=SERIAL": "SERIAL is not modeled",
		"cluster rabbitmq x-overflow=reject-publish-dlx":                "reject-publish-dlx is not modeled",
		"cluster dynamo r=quorum":                                       "quorum is not modeled; expected an int",
		"cluster envoy retry_on=4xx":                                    "not 4xx",
		"cluster raft\ncommand c1 get consistency_level=local":          "not consistency_level=",
		"cluster raft\ncrash n1 disk=gone":                              "use the action lose",
	} {
		got := refusal(text)
		if !strings.Contains(got, want) || strings.Contains(got, "did you mean") != strings.Contains(want, "did you mean") {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestRealKeysWithTheirOwnValuesAreTranslated(t *testing.T) {
	for line, want := range map[string]string{
		"kafka enable.auto.commit=true":                  "kafka commit=auto",
		"kafka enable.auto.commit=FALSE":                 "kafka commit=after",
		"etcd --pre-vote --election-timeout=2000":        "etcd pre-vote=true election-timeout=2s",
		"raft ReadOnlyOption=ReadOnlyLeaseBased":         "raft lease-reads=true",
		"rabbitmq autoAck=true delivery_mode=1":          "rabbitmq ack=auto persistent=false",
		"replication rpl_semi_sync_source_enabled=ON":    "replication mode=semi-sync",
		"eureka renewalPercentThreshold=0.85":            "eureka renewal-percent-threshold=85%",
		"rpc tokenRatio=0.001 backoffMultiplier=10":      "rpc token-ratio=0.1% backoff-multiplier=1000%",
		"envoy periodSeconds=10 outlier_detection=false": "envoy interval=10s outliers=false",
	} {
		if s, err := scenario.Parse("cluster "+line, Protocol); err != nil || s.Cluster.String() != "cluster "+want {
			t.Errorf("%s: got %v, %v; want %s", line, s, err, want)
		}
	}
	if got := refusal("cluster kafka commit=true"); got == "" {
		t.Error("commit=true is accepted, but true is a value of enable.auto.commit only")
	}
}

func TestASandboxNamesItsSettingsByKeysThatAClusterLineAccepts(t *testing.T) {
	for _, e := range Protocols() {
		p := e.Protocol
		if p.Sandbox == nil {
			continue
		}
		fields, _ := engine.Describe(p.Params)
		for _, s := range p.Sandbox.Settings {
			isKey := !strings.Contains(s.Name, " ") && (strings.ContainsAny(s.Name, "._-") || s.Name[0] >= 'a' && s.Name != strings.ToLower(s.Name))
			if isKey && engine.FieldIndex(fields, s.Name) != engine.FieldIndex(fields, s.Param) {
				t.Errorf("%s: the sandbox calls %s %s; add that as an alias", p.Name, s.Param, s.Name)
			}
		}
	}
}

func TestAPastedLineIsRecognizedAndNotRepeated(t *testing.T) {
	for _, line := range []string{
		"ssl.key.password=hunter2", `ssl.key.password=hun"ter2`, "ssl.key.password hunter2\x01", "password = hunter2", "  keystore_password: hunter2",
		"primary_conninfo = 'password=hunter2'", `  - password: "hunter2`, `"password": "hunter2",`, "--discovery-password=hunter2",
		"etcd --discovery-password hunter2", "export ETCD_DISCOVERY_PASSWORD=hunter2", "aHVudGVy=hunter2", "seed_provider:", "---",
	} {
		for _, above := range []string{"", "cluster kafka\n", "system\n", "system\npart log kafka\nservice api\n  on order\n    work 1ms\n"} {
			got := refusal(above + line)
			if !strings.Contains(got, "`quorumlab run --config FILE`") || !strings.Contains(got, "Paste configuration") || strings.Contains(got, "ter2") {
				t.Errorf("%q: got %q", above+line, got)
			}
		}
	}
	for _, line := range []string{"crsh n1", "crash=n1", "run: 1s", "set acks=2", "comand c1 send a=b"} {
		if got := refusal("cluster kafka\n" + line); got == "" || strings.Contains(got, "--config") {
			t.Errorf("%q: got %q", line, got)
		}
	}
}
