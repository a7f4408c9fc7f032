package rumor

import (
	"strings"
	"testing"

	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

var lookup = scenariotest.Only(&Protocol)

func TestConformance(t *testing.T) {
	var configs []any
	for _, change := range []func(p *Params){
		func(*Params) {},
		func(p *Params) { p.Way, p.K = pull, 2 },
		func(p *Params) { p.Way, p.Counter, p.K = "push-pull", false, 3 },
		func(p *Params) { p.Feedback, p.News, p.Clears = false, "call", false },
	} {
		p := defaults()
		change(&p)
		configs = append(configs, p)
	}
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Params(configs...), enginetest.Goals("over"))
}

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", lookup) }

func TestNoChoiceOfPeersMakesASiteTreatTheRumorAsNewTwice(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster rumor nodes=1001", "line 1, column 15: cluster: "},
		{"cluster rumor way=shout", "line 1, column 15: cluster: way: "},
		{"cluster rumor k=0", "line 1, column 15: cluster: k: expected at least 1, not 0"},
		{"cluster rumor\ncommand n1 tell loudly", "line 2"},
		{"cluster rumor\nexpect heard", "line 2"},
	} {
		if _, err := scenario.Parse(c.text, lookup); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
