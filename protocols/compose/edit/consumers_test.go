package edit

import (
	"strings"
	"testing"
)

const consumed = `system seed=1
part log kafka
part db cassandra
service api
  on order
    call log send $id key=$id
service fanout
  on log
    work 1ms
service indexer
visitors people
  on order
    ask api order
at 5s load people.1 visit order every=500ms until=8s
run 10s
`

func TestASecondServiceCanConsumeALogButNotAQueue(t *testing.T) {
	const gesture = "connect log indexer consume"
	text := applyAll(t, consumed, gesture)
	if _, err := Apply(text, gesture); err == nil {
		t.Error("a service can consume a log twice")
	}
	if text = applyAll(t, text, "connect indexer db write"); !strings.Contains(text, "on audit") {
		t.Errorf("the second consumer's write is not audited:\n%s", text)
	}
	if _, err := Apply(strings.NewReplacer("kafka", "rabbitmq", "send $id key=$id", "publish job=$id").Replace(consumed), gesture); err == nil {
		t.Error("two services can consume one RabbitMQ queue")
	}
}
