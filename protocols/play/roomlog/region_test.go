package roomlog

import "testing"

func TestARoomKnowsTheRegionsOfItsScenario(t *testing.T) {
	l := begin(t, 1, Entry{Scenario: "cluster mutex seed=1\nregion eu n1 n2\nregion us n3\n"})
	l.must(1, crash("eu"))
	l.must(1, Entry{Is: "act", Do: "region us n1"})
	l.refused(Malformed, 1, crash("ue"))
	l.must(1, Entry{Is: "branch", At: saw(second), Acts: []string{"at 1500ms partition eu | us"}})
	l.must(1, Entry{Is: "act", B: 1, Do: "crash us"})
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch | CanAct, Lock: []string{Cluster}})
	l.refused(NoRight, 2, Entry{Is: "act", B: 1, Do: "region us n2"})
}
