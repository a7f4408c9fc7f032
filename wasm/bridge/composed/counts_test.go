package composed

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

func TestTheCanvasAndThePlayerHaveTheSameCounts(t *testing.T) {
	const design = `system seed=1
part db transactions
part kv replication
service api
  on book
    BODY
visitors people
  on book
    ask api book
  on audit
    AUDIT
at 1s load people.1 visit book every=200ms count=3
run 3s
command people.1 audit of=book
run until=audited
expect lost = 0
expect double-booked = 0
`
	for _, c := range []struct{ body, audit, want string }{
		{`call db sql "INSERT INTO orders VALUES ('$key', '$id') ON CONFLICT DO NOTHING"`, "call db select key=$key",
			"dropped-writes! double-booked! duplicated unchecked failed"},
		{"call kv put key=$key value=$id", "call kv get key=$key", "lost double-booked! duplicated unchecked failed"},
		{"call db insert key=$id value=x\n    fail\n    call kv put key=$id value=x", "call db select key=$id\n    call kv get key=$id",
			"lost duplicated partial! applied! unchecked failed!"},
	} {
		b, text := Bridge(), strings.NewReplacer("BODY", c.body, "AUDIT", c.audit).Replace(design)
		countsOf := func(request, again string) (names []string) {
			response := b.Handle([]byte(request))
			for strings.Contains(string(response), `"more":true`) {
				response = b.Handle([]byte(again))
			}
			var results struct{ Counts []struct{ Name, IDs string } }
			if err := json.Unmarshal(response, &results); err != nil {
				t.Fatal(err)
			}
			for _, count := range results.Counts {
				if count.IDs != "" {
					count.Name += "!"
				}
				names = append(names, count.Name)
			}
			return names
		}
		canvas := countsOf("verdict\n"+text, "verdict\n"+text)
		countsOf("open 1\n"+text, "more 1")
		if player := countsOf("results 1 1000000\n", ""); !slices.Equal(canvas, player) || strings.Join(player, " ") != c.want {
			t.Errorf("%s: the canvas has %q, and the player %q; want %q", c.body, canvas, player, c.want)
		}
	}
}
