package script_test

import (
	"testing"

	"quorumlab/protocols/scenario"
	"quorumlab/protocols/script"
	"quorumlab/protocols/search/bounds"
)

func TestExceptionsAndClosuresSurviveMessagesAndCrashes(t *testing.T) {
	passes(t, `try:
    STEP = int("x")
except ValueError:
    STEP = 2
class Stale(KeyError):
    def __init__(self, term):
        super().__init__(f"term {term}")
        self.term = term
def counter():
    n = 0
    def step():
        nonlocal n
        try:
            n += STEP
        finally:
            return n
    return step
class A:
    durable = ["error", "step"]
    def __init__(self):
        self.error, self.step = None, counter()
    def do_store(self):
        try:
            raise Stale(self.step()) from ValueError("cause")
        except LookupError as e:
            self.error = e
        done()
    def do_go(self):
        send("n2", "error", self.error, self.step())
    def on_error(self, sender, error, n):
        try:
            raise error
        except Stale as e:
            assert (e.term, str(e), repr(e.__cause__), n) == (2, "'term 2'", "ValueError('cause')", 4)
            send(sender, "ok")
    def on_ok(self, sender):
        done()
if __name__ == "__main__":
    import unittest
    unittest.main()
====
cluster script
command n1 store
run 1s
crash n1
restart n1
command n1 go
run 1s
expect acknowledged = 2
`)
}

func TestABareExceptHidesNoVerdict(t *testing.T) {
	for _, body := range []string{"agree('k', 1); agree('k', 2)", "send('n7', 'vote', 1)", "send(self.id, 'vote')", "while True: pass"} {
		if e := firstError(inStart("try:\n    " + body + "\nexcept:\n    pass")); e == nil || e.Line != 5 {
			t.Errorf("%s: got %v", body, e)
		}
	}
	q, err := bounds.Read(`class A:
    def do_x(self):
        try:
            self.x = [*(choose([0, 1]) + choose([0, 2]) for _ in "a")]
        except:
            self.x = None
def always_not_three():
    return all(getattr(n, "x", 0) != [3] for n in nodes(A))
`+scenario.ProgramEnd+"\ncluster script nodes=1\n----\nask n1 x\n", script.Lookup(nil))
	if err != nil {
		t.Fatal(err)
	}
	if r := explore(t, q.Script.Cluster.Protocol, q.Options()).Result(); r.Violation == nil {
		t.Errorf("the search missed a choice: %+v", r)
	}
}
