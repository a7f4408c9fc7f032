package catalog

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/server/internal/content/sitesearch"
)

func newTestFinder(t *testing.T) *Finder {
	t.Helper()
	c, err := New([]Protocol{
		{Name: "raft", Title: "Raft", About: "Servers keep one log.", Scenarios: []Scenario{
			{Name: "raft/leader-crash", Text: "# The leader dies. Who is next?\n"},
			{Name: "raft/forgets-shortest", Text: "# The leader dies.\n", Mistake: "forgets"},
		}},
	}, []Scenario{{Name: "lesson/elections/one", Protocol: "raft", Text: "# The leader dies.\n"}})
	if err != nil {
		t.Fatal(err)
	}
	return NewFinder([]Lesson{
		{ID: "elections", Name: "Elections", Title: "One leader in a term", Asked: []string{"who takes over when the leader dies"}},
		{ID: "commit-is-a-promise", Name: "Commit is a promise", Title: "Copies are no promise"},
	}, c, []Page{{Path: "/teach", Name: "Teach", Asked: []string{"a class of students"}}})
}

func paths(a Answers) string {
	var all []string
	for _, f := range a.Found {
		all = append(all, f.Path)
	}
	return strings.Join(all, " ")
}

func TestResultsAreLessonsScenariosProtocolsOrPages(t *testing.T) {
	f := newTestFinder(t)
	for question, want := range map[string]string{
		"the leader is dead": "/lessons/elections /play/raft/leader-crash", // not lesson figures or a bug's shortest counterexample
		"raft":               "/lessons/elections /play/raft",              // a glossary term: its lesson comes first
		"students":           "/teach",
	} {
		if got := paths(f.Ask(question)); got != want {
			t.Errorf("%s: got %s, want %s", question, got, want)
		}
	}
}

func TestADefinitionLinksOnlyToWhatTheSiteHas(t *testing.T) {
	f := newTestFinder(t)
	if d := f.Ask("raft").Definitions; len(d) != 1 || d[0].Path() != "/glossary#raft" || d[0].Figure.Path != "/play/raft/leader-crash" || d[0].Lesson.ID != "elections" {
		t.Errorf("raft: got %+v", d)
	}
	if a := f.Ask("2PC"); len(a.Definitions) != 1 || a.Definitions[0].Figure != nil || a.Definitions[0].Lesson != nil || len(a.Found) != 0 {
		t.Errorf("2PC: got %+v", a)
	}
}

func TestAPlannedTopicReturnsOnlyRelatedPagesThatExist(t *testing.T) {
	were := Coming
	defer func() { Coming = were }()
	Coming = []Topic{{"to-come", "finding rare bugs", []string{"/lessons/commit-is-a-promise", "/play/raft-small"}, []string{"fuzzing"}}}
	a := newTestFinder(t).Ask("fuzzing")
	if a.Coming == nil || a.Coming.Lesson != "to-come" || paths(a) != "/lessons/commit-is-a-promise" {
		t.Errorf("got %+v, %s", a.Coming, paths(a))
	}
}

func TestNoKindOfResultCrowdsOutTheOthers(t *testing.T) {
	var path []Lesson
	var scenarios []Scenario
	for i := range 9 {
		path = append(path, Lesson{ID: fmt.Sprintf("lesson-%c", 'a'+i), Name: "Queues", Asked: []string{"queue"}})
		scenarios = append(scenarios, Scenario{Name: fmt.Sprintf("queues/queue-%c", 'a'+i), Text: "# A queue.\n"})
	}
	c, err := New([]Protocol{{Name: "queues", Title: "Queues", About: "A queue.", Scenarios: scenarios}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	got := paths(NewFinder(path, c, nil).Ask("queue"))
	if strings.Count(got, "/lessons/") != sitesearch.LessonsMax || strings.Count(got, "/play/queues/") == 0 || len(strings.Fields(got)) > sitesearch.ResultsMax {
		t.Errorf("got %s", got)
	}
}

func TestATrackListsItsExistingLessonsInItsOwnOrder(t *testing.T) {
	path := []Lesson{{ID: "a", Minutes: 5}, {ID: "b", Minutes: 6}, {ID: "c", Minutes: 7}}
	along := Way{Lessons: []string{"c", "to-come", "a"}}.Along(path)
	if len(along) != 2 || along[0].ID != "c" || along[1].ID != "a" || Minutes(along) != 12 {
		t.Errorf("got %+v", along)
	}
	if whole := (Way{}).Along(path); len(whole) != 3 {
		t.Errorf("a track that lists no lessons should be the whole course: %+v", whole)
	}
}

func TestProtocolsAreGroupedByFamilyWithIntroductoryOnesFirst(t *testing.T) {
	var ps []Protocol
	for _, name := range []string{"threephase", "paxos-spec", "twophase", "raft"} {
		p := Protocol{Name: name}
		if !Placed(&p) || p.Family == "" || len(p.Asked) == 0 {
			t.Errorf("%s has no family or no search phrases", name)
		}
		ps = append(ps, p)
	}
	var got string
	for _, f := range Families(ps) {
		got += f.Title + ":"
		for _, p := range f.Protocols {
			got += " " + p.Name
		}
		got += "; "
	}
	if want := "Consensus: raft paxos-spec; Transactions: twophase threephase; "; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if Placed(&Protocol{Name: "no-such"}) {
		t.Error("an unknown protocol was assigned a family")
	}
}
