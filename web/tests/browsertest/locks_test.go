package browsertest

import "testing"

func TestAPageClosesWhatTheLogWouldRefuse(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
	teacher, ana := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", desktop)
	ana.must("anything can be done", `['crash n1', 'cut n1 n2', 'command c1 put key=x value=1', 'set loss=1%'].every(line => !lab.room.why(line))`)
	teacher.asks(`grant('*', {act: true, lock: ['nodes', 'cluster']})`)
	ana.until("the lock has come", `lab.room.may.lock.length === 2`)
	ana.must("nodes and cluster are closed", `['crash n1', 'fire n1 tick', 'manual n1 on', 'set loss=1%', 'add server'].every(line => lab.room.why(line))`)
	ana.must("network and clients are open", `['cut n1 n2', 'drop held', 'heal', 'command c1 put key=x value=1'].every(line => !lab.room.why(line))`)
	ana.until("there is no tool for what is closed", `button('Heal') && !button('Crash')`)
}
