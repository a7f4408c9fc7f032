package enginetest

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/kit/register"
)

func TestAnOperationThatItsModelMisclassifiesIsReported(t *testing.T) {
	ops := []history.Op{
		{Client: engine.ID('c', 1), In: register.Put{Value: "A"}, Out: register.Done{}, Call: 1, Return: 2},
		{Client: engine.ID('c', 1), In: register.Get{}, Out: register.Value{Value: "A"}, Call: 3, Return: 4},
	}
	m := register.Model()
	if wrong := wrongKind(m, ops); wrong != "" {
		t.Errorf("a correct model is reported: %s", wrong)
	}
	for kind, want := range map[engine.OpKind]string{
		engine.ReadOp:  "c1 put value=A → done is a read, but it changes the state from",
		engine.WriteOp: "c1 get → value A is a write, but its effect depends on the previous state",
	} {
		m.Kind = func(in, out any) engine.OpKind { return kind }
		if wrong := wrongKind(m, ops); !strings.Contains(wrong, want) {
			t.Errorf("expected %q, got %q", want, wrong)
		}
	}
}
