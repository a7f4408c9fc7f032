package drawtest

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/compose/edit"
	"quorumlab/wasm/bridge/composed"
	"quorumlab/web/tests/internal/testkit"
)

// built applies gestures to a new design whose visitors send a route to a service. "keys N" is about all loads.
func built(t *testing.T, route, gestures string) string {
	text := edit.Empty()
	apply := func(gesture string) {
		r, err := edit.Apply(text, gesture)
		if err != nil {
			t.Fatalf("%s: %v\n%s", gesture, err, text)
		}
		text = r.Text
	}
	for gesture := range strings.SplitSeq("rename-route write "+route+"; add service; connect people api ask; "+gestures, "; ") {
		keys, isKeys := strings.CutPrefix(gesture, "keys ")
		if !isKeys {
			apply(gesture)
			continue
		}
		v, err := edit.Describe(text)
		if err != nil {
			t.Fatal(err)
		}
		for _, load := range v.Loads {
			apply("keys " + strconv.Itoa(load.Line) + " " + keys)
		}
	}
	return text
}

func TestTheHeadlinePrefersEachSoundDesignToItsNaiveForm(t *testing.T) {
	t.Parallel()
	saved := func(name string) string {
		text, err := os.ReadFile("../../../protocols/compose/inspect/testdata/" + name + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	const (
		sql       = "keys 200; add transactions; connect api db "
		quorum    = "keys 200; add cassandra; connect api db "
		dbCrash   = "; incident crash db.n1 10s 4s"
		cacheLock = "; add memcached; connect api cache lock; incident crash cache.n1 10s 1s"
		retries   = "; timeout people api 15ms; retry people api 9"
		roles     = "add replication; connect api db write; route people check; connect people api ask on=check; connect api db read on=check; " +
			"keys 5; set db apply 10ms; set db reads "
		healthy = `^passed \| none \| All \d targets are met`
	)
	claimed := strings.NewReplacer("    call cache add key=lock-$key value=$id ttl=30s\n", "",
		`sql "INSERT INTO orders VALUES ('$key', '$id') ON CONFLICT DO NOTHING"`, "insert key=$key value=$id")
	cases := [][2]string{
		{saved("double-booking"), `^failed \| harm \| 115 of 303 confirmed order requests were not stored\. All order requests failed for 3.9 s, starting at 11.\d s\.$`},
		{claimed.Replace(saved("double-booking")), `^warning \| none \| 568 of 763 order requests were refused$`},
		{saved("dropped-writes"), `^failed \| harm \| 104 of 153 confirmed order requests were not stored\. All order requests .* 54% of redirect requests`},
		{saved("reads-find-nothing"), `^failed \| harm \| No redirect request found anything\. All redirect and order requests failed for 4 s, starting at 10 s\.$`},

		{built(t, "book", sql+"write"), `^failed \| harm \| \d+ of \d+ confirmed book requests were not stored$`},
		{built(t, "book", sql+"claim; add envoy; connect edge api behind"), healthy + `\. \d+ of \d+ book requests were refused\.$`},
		{built(t, "book", sql+"claim"+dbCrash), `^warning \| outage \| All book requests failed for [34].* No data was harmed\.$`},
		{built(t, "register", quorum+"write"), `^warning \| none \| Are \d+ overwritten keys updates, or double bookings\?$`},
		{built(t, "register", quorum+"write; incident crash api.1 10s 4s"), `^warning \| outage \| \d+% of register requests failed .*\. Are \d+ overwritten`},
		{built(t, "grant", roles+"any"), `^failed \| harm \| \d+ of \d+ reads missed a confirmed write`},
		{built(t, "grant", roles+"leader"), `^warning \| none \| Are \d+ overwritten keys`},
		{built(t, "grant", roles+`leader; target 0 "double-booked >= 0"`), `^passed \| none \| All 5 targets are met$`},
		{saved("hidden-loss"), `^failed \| harm \| \d+ of \d+ confirmed set-role requests were not stored`},
		{strings.Replace(saved("hidden-loss"), "value=$id", "value=admin", 1), `^warning \| .*db lost acknowledged writes`},
		{built(t, "register", quorum+`write; target 0 "double-booked = 0"`), `^failed \| harm \| \d+ keys were confirmed to more`},
		{built(t, "register", quorum+"write"+cacheLock), `^failed \| harm \| \d+ of \d+ confirmed register requests were not stored\. All register requests failed`},
		{built(t, "edit", quorum+`write; target 0 "double-booked >= 0"`), healthy + "$"},
		{built(t, "like", sql+"count"+retries), `^failed \| harm \| \d+ of \d+ like requests took effect more than once`},
		{built(t, "like", sql+"count-once"+retries), healthy + "$"},
		{built(t, "say", sql+"append"), healthy + "$"},
		{built(t, "say", sql+"append; route people search"), `^failed \| outage \| No search request was confirmed\. No data was harmed\.$`},
		{built(t, "say", sql+"append; incident crash api.1 10s 4s"), `^warning \| outage \| 5\d% of say requests failed for`},
		{built(t, "say", sql+"append; timeout people api 10ms"), `^ \| none \| All 5 targets are met, but \d+ failed say requests took effect$`},
	}
	bridge := composed.Bridge()
	var verdicts []string
	for _, c := range cases {
		response := `{"more":true}`
		for strings.HasPrefix(response, `{"more"`) {
			response = string(bridge.Handle([]byte("verdict\n" + c[0])))
		}
		verdicts = append(verdicts, response)
	}
	lines := strings.Split(strings.TrimSuffix(string(testkit.Node(t, "design-verdict.ts", verdicts...)), "\n"), "\n")
	if len(lines) != len(cases) {
		t.Fatalf("got %q", lines)
	}
	for i, c := range cases {
		if t.Log(lines[i]); !regexp.MustCompile(c[1]).MatchString(lines[i]) {
			t.Errorf("got %q, want %s, for\n%s", lines[i], c[1], c[0])
		}
	}
}
