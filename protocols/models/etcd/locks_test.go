package etcd

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
)

func TestLocksAndElections(t *testing.T) {
	for _, c := range []struct {
		name, lines string
		want        []string
	}{
		{"waiters go in the order of their keys", `command a1 lock name=x
run 1s
command a3 lock name=x
run 1s
command a2 lock name=x
run 1s
expect waiters x = 2
command a1 unlock name=x
run 1s
expect holders x = 1
command a3 unlock name=x`, []string{"acquired 3", "acquired 4", "acquired 5", "done", "done"}},
		{"try-lock leaves no key behind", `command a1 try-lock name=x
run 1s
command a2 try-lock name=x
run 1s
command a1 unlock name=x
command a2 unlock name=x
run 1s
command a3 try-lock name=x`, []string{"acquired 3", `refused why="locked by another session"`, "done", `refused why="lock has already been released"`, "acquired 7"}},
		{"a paused holder's put is fenced", `command a1 lock name=x
run 1s
command a1 put key=k value="it's \"1\"" token=3
run 1s
pause a1
command a2 lock name=x
run 5s
expect holders x = 2
command a2 get key=k
run 1s
command a2 put key=k value=2 token=5
resume a1
run 1s
command a1 put key=k value=3 token=3
run 1s
command a3 get key=k`, []string{"acquired 3", "done", "acquired 5", `value "it's \"1\""`, "done", `refused why="the token's lock is no longer held"`, "value 2"}},
		{"a paused waiter fails", `command a1 lock name=x
run 1s
command a2 lock name=x
run 1s
pause a2
run 5s
command a1 unlock name=x
run 1s
resume a2`, []string{"acquired 3", `refused why="session is expired"`, "done"}},
		{"a leader stays until it resigns or crashes", `command a1 campaign name=x
run 1s
command a2 campaign name=x
run 1s
command a3 campaign name=x
run 10s
command a1 campaign name=x
command a1 resign name=x
run 1s
crash a2
run 1s
expect holders x = 0
run 3s`, []string{"acquired 3", "acquired 4", "acquired 5", "acquired 3", "done"}},
		{"no lock without a quorum", `crash n1
crash n2
command a3 lock name=x
command a3 put key=/service-b/instances/x value=y
run 6s`, []string{`refused why="context deadline exceeded"`, `refused why="keys under /service-b/instances are reserved for instances"`}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var got []string
			for _, op := range runtest.Passes(t, &Protocol, "cluster etcd instance=1 application=3 ttl=3s seed=1\nrun 4s\n"+c.lines+"\nrun 1s").Main().Recording().Head().Ops() {
				got = append(got, engine.Print(op.Out))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
