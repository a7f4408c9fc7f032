package python

import (
	"strings"
	"testing"
)

func TestWhichClassesAreNodes(t *testing.T) {
	const server = "class Server:\n def on_m(self, sender): pass\n"
	const tracker = "class Tracker:\n def on_ack(self, sender): pass\n"
	for source, want := range map[string]string{
		server + "class Client: pass":                                    "Server Client",
		server + "class Witness: pass":                                   "Server Witness",
		server + "class Witness:\n def __init__(self): self.x = 0":       "Server Witness",
		server + "class Witness: count = 2":                              "Server Witness",
		server + "class Witness: X = 1\ndef f(): nodes(Witness)":         "Server Witness",
		server + "class Witness: X = 1\n====def f(): nodes(Witness)":     "Server Witness",
		server + "class Phase: IDLE = 0":                                 "Server",
		server + "class Stats: count = 0":                                "Server",
		server + "class Unused:\n def __init__(self, x): pass":           "Server",
		server + "class Unused:\n def add(self): pass":                   "Server",
		server + "class Entry: term: int":                                "Server",
		server + "class Marker: pass\nX = [Marker]":                      "Server",
		server + "class Util:\n @staticmethod\n def start(): pass":       "Server",
		server + "class Role(Enum): count = 1":                           "Server",
		server + "class Late(Exception): pass\nclass Later(Late): pass":  "Server",
		server + "@dataclass\nclass Vote: count: int = 1":                "Server",
		server + "class Spec:\n def do_x(self): pass\nclass Check: pass": "Server",
		server + "def test(): Server()":                                  "Server",
		server + "X = Server()":                                          "Server",
		server + "class Backup(Server): pass":                            "Backup",
		server + "class Backup(Server): pass\ndef f(): nodes(Server)":    "Server Backup",
		tracker + server: "Tracker Server",
		tracker + server + " def f(self): Tracker()":                                                  "Server",
		tracker + "def make(): Tracker()\n" + server + " def f(self): make()":                         "Server",
		tracker + server + " def f(self): defaultdict(Tracker)":                                       "Server",
		tracker + " @classmethod\n def new(cls): cls()\n" + server:                                    "Server",
		tracker + " def __init__(self, node): pass\n" + server + " def f(self): self.become(Tracker)": "Server",
		"class P(Protocol):\n def on_m(self, sender): ...\nclass A(P): pass":                          "A",
		"@dataclass\n" + server + "class Client: pass":                                                "Server Client",
		"class A: X = 1": "A",
	} {
		var modules []*Module
		for text := range strings.SplitSeq(source, "====") {
			m, err := Parse(text)
			if err != nil {
				t.Fatal(err)
			}
			modules = append(modules, m)
		}
		DecideNodes(modules...)
		var nodes []string
		for _, c := range modules[0].Classes {
			if c.Node {
				nodes = append(nodes, c.Name)
			}
		}
		if got := strings.Join(nodes, " "); got != want {
			t.Errorf("%s\n got %s, want %s", source, got, want)
		}
	}
}
