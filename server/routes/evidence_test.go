package routes

import (
	"os"
	"strings"
	"testing"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/evidence"
)

// withEvidence starts a server with a checked engine, one that follows a paper, and a user's own.
func withEvidence(t *testing.T) *started {
	t.Helper()
	c, err := catalog.New([]catalog.Protocol{
		{
			Name: "raft", Title: "Raft", Sandbox: &catalog.Sandbox{Text: sandboxText, At: "2s"},
			Evidence: evidence.New(evidence.Basis{Level: evidence.Source, Sources: "The source of etcd."}, os.DirFS("testdata/evidence")),
			Scenarios: []catalog.Scenario{
				{Name: "raft/failover", Text: string(readFile(t, "testdata/evidence/scenarios/failover.txt"))},
				{Name: "raft/leader-crash", Text: sampleText},
			},
		},
		{
			Name: "mutex", Title: "Mutex", Evidence: evidence.New(evidence.Basis{Level: evidence.Paper, Sources: "Lamport (1978)."}, os.DirFS(t.TempDir())),
			Scenarios: []catalog.Scenario{{Name: "mutex/two", Text: "cluster mutex\n"}},
		},
		{Name: "counter", Title: "Counter", Scenarios: []catalog.Scenario{{Name: "counter/idle", Text: "cluster counter\n"}}},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return start(t, func(s *Server) { s.Catalog = c })
}

func TestACheckedScenariosPageComparesItWithTheRealRuns(t *testing.T) {
	has(t, withEvidence(t), "/play/raft/failover", "/assets/evidence-",
		"Checked against etcd 3.6.17: 1 of 3 expectations agrees (2 unobserved); 1 time differs.",
		"Branch main", "crash n1", "run until=leader", "yes", "yes", ">agrees<",
		"time", "200ms", "900ms to 2s", ">differs<", "The election timer is &lt;random&gt;.",
		"run 10m", "ended this wait after 45s", "expect messages &lt; 9", "7", "–", ">unobserved<",
		"Branch torn", "A real disk does not tear.", ">unobserved<",
		"5 runs of etcd 3.6.17 with the client clientv3 3.6.17, slowed down 6 times", "39ms", `href="/evidence/raft"`, "<quorum-lab", " data-checked")
}

func TestOtherPagesClaimNoCheckAndLinkToTheEnginesEvidence(t *testing.T) {
	s := withEvidence(t)
	for path, parts := range map[string][]string{
		"/play/raft/leader-crash":               {"This scenario was not checked against a real server.", `href="/evidence/raft">2 scenarios checked against etcd 3.6.17`},
		"/play/raft":                            {`href="/evidence/raft"`, "</quorum-lab>"},
		"/play/raft/failover?against=mutex/two": {"<quorum-lab"},
		"/play/mutex/two":                       {"Not checked against a real server.", `href="/evidence#engine-mutex">Modeled on a paper`},
		"/play/counter/idle":                    {"Not checked against a real server.", `href="/evidence#engine-counter"`},
		"/protocols/raft":                       {`href="/evidence/raft"`},
		"/protocols/mutex":                      {`href="/evidence#engine-mutex"`},
	} {
		has(t, s, path, parts...)
		if body := s.ask(t, "GET", path).body; strings.Contains(body, "Checked against etcd") || strings.Contains(body, "/assets/evidence-") {
			t.Errorf("%s claims a check, or loads its style sheet", path)
		}
	}
}

func TestTheEvidencePagesListEveryEngineAndRecord(t *testing.T) {
	s := withEvidence(t)
	has(t, s, "/evidence",
		`id="server"`, `id="engine-raft"`, `href="/evidence/raft"`, "2 of 4 expectations agree (2 unobserved); 1 time differs", "The source of etcd.",
		`id="paper"`, `id="engine-mutex"`, "Lamport (1978).", `id="unclassified"`, `id="engine-counter"`, `id="method"`, "25%")
	has(t, s, "/evidence/raft",
		`href="/play/raft/failover">Failover`, "1 of 3 expectations agrees", "900ms to 2s",
		`href="/play/raft/edge">An edge case`, "1 of 1 expectation agrees", "Skew a clock", "All servers share one clock.")
	if got := s.ask(t, "GET", "/evidence/mutex").Header.Get("Location"); got != "/evidence#engine-mutex" {
		t.Errorf("an unchecked engine's page redirects to %q", got)
	}
	if sitemap := s.ask(t, "GET", "/sitemap.xml").body; !strings.Contains(sitemap, "/evidence/raft<") || strings.Contains(sitemap, "evidence#") {
		t.Errorf("the sitemap is\n%s", sitemap)
	}
}

func TestAScenarioThatExistsOnlyInARecordOpensInThePlayer(t *testing.T) {
	has(t, withEvidence(t), "/play/raft/edge", "Checked against etcd 3.6.17: 1 of 1 expectation agrees.", `scenario="raft/edge"`, "cluster raft nodes=1")
}
