package browsertest

import (
	"testing"

	"quorumlab/protocols/all"
	client "quorumlab/server/rooms/guest"
)

// joinAsGuest joins a room without a page, for a participant whose screen the test doesn't look at.
func joinAsGuest(t *testing.T, code, name string) *client.Guest {
	t.Helper()
	pass, err := client.Join(t.Context(), site, code, name)
	if err != nil {
		t.Fatal(err)
	}
	g := client.Enter(t.Context(), client.Config{Servers: []string{site}, Pass: pass, Protocol: all.Protocol})
	t.Cleanup(g.Leave)
	if err := g.Arrive(t.Context()); err != nil {
		t.Fatal(err)
	}
	return g
}

func TestAPageAndAClientWithoutAPictureCompareTheSameMoments(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher := teach(t, p, desktop)
	for _, name := range []string{"Ana", "Ben"} {
		pass, err := client.Join(t.Context(), site, p.Code, name)
		if err != nil {
			t.Fatal(err)
		}
		g := client.Enter(t.Context(), client.Config{Servers: []string{site}, Pass: pass, Protocol: all.Protocol, Agree: true})
		t.Cleanup(g.Leave)
	}
	teacher.until("both are there", `lab.room.people.filter(p => p.here).length === 3`)
	teacher.run(`const send = WebSocket.prototype.send; let lies = true;
		WebSocket.prototype.send = function (text) {
			if (lies && text.includes('"m":"hash"')) { lies = false; text = text.replace(/"x":"\w+"/, '"x":"0123456789abcdef"'); }
			return send.call(this, text);
		}`)
	teacher.asks(`act('crash n1')`)
	teacher.until("she was told that the two have another hash there, and then had theirs", `lab.room.agreement.is === 'healed'`)
}
