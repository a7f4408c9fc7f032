package browsertest

import (
	"strings"
	"testing"
)

// remoteFollowers has a leader in us, n2 in asia, and n3 in no region yet, with a round trip of 300 ms to every other node.
const remoteFollowers = `cluster raft nodes=3 client=1 seed=1 tick=200ms election=10 heartbeat=1 latency=150ms
region us n1 c1
region eu
region asia n2
link us us latency=1ms both=true
link us eu latency=40ms both=true
link us asia latency=100ms both=true
link eu asia latency=80ms both=true
command n1 campaign
run until=agree limit=9s
`

// equidistantRegions has the same latency everywhere, an empty region, and n5 in no region.
const equidistantRegions = `cluster raft nodes=5 client=2 seed=1
region us n1 n2 c1
region eu n3 n4 c2
region asia
run 100ms
`

// localQuorumChallenge is won by placing a server in the leader's region, so that a write commits without leaving it.
const localQuorumChallenge = `goal acknowledged c1 = 1
goal mean c1 <= 20ms
budget region=1 put=1
within 5s
`

// regionHelpers extends the script helper node to find regions by name.
const regionHelpers = `
	const nodeOf = window.node;
	window.node = id => {
		const at = $$('.cluster svg text.t-b:not(.id)').findIndex(t => t.textContent.split(',')[0].replace(' is down', '') === id);
		if (at < 0) return nodeOf(id);
		const r = $$('.cluster svg text.t-b:not(.id)')[at].getBoundingClientRect();
		return [r.left + 5, r.top + r.height / 2];
	}`

func TestRegionsCanBeCrashedRestartedAndIsolatedWithAnyInputDevice(t *testing.T) {
	t.Parallel()
	for _, h := range []hand{{name: "mouse", sight: desktop, do: byMouse}, {name: "touch", sight: phone, do: byTouch}, {name: "keyboard", sight: desktop, do: byKeyboard}} {
		t.Run(h.name, func(t *testing.T) {
			t.Parallel()
			p := figure(t, "/play/raft/three-regions", h.sight)
			p.put(equidistantRegions)
			p.run(hands + regionHelpers)
			for _, d := range []deed{
				{thing: "eu", line: "crash eu", row: "Crash", key: "k"},
				{thing: "eu", line: "restart eu", row: "Restart", key: "k"},
				{thing: "eu", line: "isolate eu", row: "Isolate", key: "x"},
				{thing: "eu", line: "heal", row: "Reconnect", key: "x"},
				{thing: "n2", line: "region asia n2", row: "Move n2 to asia"},
			} {
				h.do(p, d)
				p.until(d.line+" is done", `window.moment && done() === `+text(d.line))
				if d.line == "crash eu" {
					p.until("the narration reports it in one sentence", `narration().includes('Region eu goes down: n3, n4 and c2 stop.')`)
				}
			}
		})
	}
}

func TestPlacingAServerInTheLeadersRegionWinsTheChallenge(t *testing.T) {
	t.Parallel()
	for _, h := range []hand{{name: "mouse", sight: desktop, do: byMouse}, {name: "touch", sight: phone, do: byTouch}} {
		t.Run(h.name, func(t *testing.T) {
			t.Parallel()
			p := figure(t, "/play/raft/three-regions", h.sight)
			p.put(remoteFollowers)
			p.run(hands + regionHelpers)
			p.run(`const {player} = lab.figure; player.show(await player.session.challenge(` + text(localQuorumChallenge) + `))`)
			p.until("the challenge has started", `shown() > 20`)
			if h.name == "touch" { // with nothing selected, the form asks for both the node and the region
				p.tap(`button('Break')`)
				p.tap(`row('Place')`)
				p.tap(`row('Another node')`)
				p.run(`const [node, region] = $$('.ql-menu details[open] select'); node.value = 'n3'; region.value = 'us'`)
				p.tap(`$$('.ql-menu form button').find(b => b.checkVisibility() && b.textContent === 'Move')`)
			} else {
				h.do(p, deed{thing: "n3", row: "Move n3 to us"})
			}
			p.until("n3 is in us", `done() === 'region us n3'`)
			h.do(p, deed{thing: "c1", row: "put", submit: "c1 put"})
			p.until("c1 sends a put", `done().startsWith('command c1 put')`)
			p.run(`const {session, k} = lab.figure.player; do window.judged = await session.ask('judge ' + session.id + (window.judged ? '' : ' ' + k)); while (judged.more)`)
			if verdict := get[string](p, `JSON.stringify(judged)`); !strings.Contains(verdict, `"reached":true`) {
				t.Errorf("the challenge was not won: %s", verdict)
			}
		})
	}
}
