package bridge_test

import (
	"encoding/json"
	"fmt"
	"testing"
)

func TestTablesListsEachTableWithItsMembersAndDeals(t *testing.T) {
	l := &lesson{page: newPage(t), stamp: 1000}
	l.ask(new(struct{}), "room 1")
	tables := func(want string) {
		t.Helper()
		var got json.RawMessage
		if l.ask(&got, "tables 1"); string(got) != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
	l.put(0, `"is":"open","v":5,"scenario":"cluster mutex"`)
	l.put(0, `"is":"join","u":"u1","name":"Ana"`)
	tables(`{"n":0,"protocol":"","size":0,"tables":[]}`)
	l.put(1, `"is":"tables","do":"saga","limit":2,"free":true`)
	l.put(1, `"is":"deal","table":1,"of":3,"round":2,"shift":1,"seed":9007199254740991`)
	l.put(0, `"is":"join","u":"u2","name":"Bo"`)
	l.after(500, 1, `"is":"choice","table":1,"of":4,"q":3,"seat":1,"do":"yes"`)
	l.put(0, `"is":"away","p":2`)
	l.put(0, `"is":"join","u":"u3","name":"Chi"`)
	const firstSeed = 72990284
	tables(fmt.Sprintf(`{"n":3,"protocol":"saga","size":2,"tables":[{"table":1,"of":4,"shift":1,"since":1500,"members":[`+
		`{"p":1,"seat":1,"name":"Ana","away":false},{"p":2,"seat":0,"name":"Bo","away":true},{"p":3,"seat":-1,"name":"Chi","away":false}],`+
		`"deal":{"protocol":"saga","round":2,"seed":9007199254740991,"players":[{"seat":1,"after":0},{"seat":0,"after":1}],"answers":[{"q":3,"option":"yes"}]},`+
		`"played":[{"protocol":"saga","round":0,"seed":%d,"players":[{"seat":0,"after":0}],"answers":[]}]}]}`, firstSeed))
}
