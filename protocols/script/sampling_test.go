package script_test

import (
	"testing"

	"quorumlab/protocols/search"
)

func TestASearchSaysWhenItSampledRandomNumbers(t *testing.T) {
	for _, c := range []struct {
		draw             string
		found, exhausted bool
	}{
		{"random.randint(50, 60)", true, false},
		{"random.randint(51, 60)", false, true},
		{"random.randint(50, 300)", true, false},
		{"random.randint(-300, 50)", true, false},
		{"random.randint(0, 300)", false, false},
		{"choose(range(301))", true, false},
	} {
		program := "import random\nclass Node:\n    count = 1\n    def do_draw(self):\n        assert " + c.draw + " != 50\n        done()\n" +
			"class Check:\n    commands = ['n1 draw']\n"
		s, err := search.New(parse(t, program).Cluster.Protocol, search.Options{Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		s.Run(t.Context())
		r := s.Result()
		if (r.Violation != nil) != c.found || r.Exhausted != c.exhausted || !c.found && !c.exhausted && r.Limit != search.LimitSampled {
			t.Errorf("%s: %+v", c.draw, r)
		}
		if _, err := s.Replay(); c.found && err != nil {
			t.Errorf("%s: %v", c.draw, err)
		}
	}
}
