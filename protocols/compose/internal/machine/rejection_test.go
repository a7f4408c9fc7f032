package machine_test

import (
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/scenario"
)

func TestAFailWithAReasonIsARejectionUnlessAnAttemptIsInDoubt(t *testing.T) {
	for body, want := range map[string]any{
		"ask api limited":                machine.Refused{ID: "o1", Reason: "429 Too Many Requests"},
		"retry 2\n      ask api limited": machine.Refused{ID: "o1", Reason: "429 Too Many Requests"},
		"ask api broken":                 machine.Failed{ID: "o1", Reason: "the handler returned an error"},
		"try\n      ask api broken\n    else\n      ask api limited": machine.Failed{ID: "o1", Reason: "429 Too Many Requests"},
	} {
		s, err := scenario.Parse(`system seed=1 latency=1ms
service api
  on limited
    fail "429 Too Many Requests"
  on broken
    fail
visitors people
  on go
    `+body+`
command people.1 visit go
run 1s
`, compose.Lookup(nil))
		if err != nil {
			t.Fatal(err)
		}
		runner, err := s.Start(scenario.Main, nil)
		for over := false; err == nil && !over; {
			over, err = runner.Step(1000)
		}
		if err != nil {
			t.Fatal(err)
		}
		if got := runner.Recording().Head().Ops()[0].Out; got != want {
			t.Errorf("%q returned %#v, want %#v", body, got, want)
		}
	}
}
