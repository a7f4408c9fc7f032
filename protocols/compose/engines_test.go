package compose_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/scenario"
)

func TestPostgresNamesTheTransactionsEngine(t *testing.T) {
	for _, name := range []string{"postgres", "PostgreSQL", "POSTGRES"} {
		meetsExpectations(t, "system\npart db "+name+" rows=orders/o1:paid\nrun 1s\nexpect db.count = 1\n")
	}
}

func TestAnUnknownEngineGetsTheNearestPart(t *testing.T) {
	for name, want := range map[string]string{
		"Redis": "the nearest part is memcached", "mysql": "the nearest part is postgres", "sqs": "the nearest part is rabbitmq",
		"nginx": "the nearest part is envoy", "postgress": `did you mean "postgres"?`, "xyz": "transactions, postgres",
		"twophase": "`transaction a b`", "2PC": "`transaction a b`",
	} {
		if _, err := scenario.Parse("system\npart db "+name+"\n", compose.Lookup(nil)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
}
