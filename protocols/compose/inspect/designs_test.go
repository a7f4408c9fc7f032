package inspect_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose/edit"
	"quorumlab/protocols/engine"
)

// A design is built at random through the canvas's edits. Its visitors send book, which writes, and perhaps look, which reads.
type design struct {
	*rand.Rand
	t    *testing.T
	text string

	keys        int
	store, way  string // the engine, and how the canvas writes to it
	queue, lock string // engines, or ""
	proxied     bool
	looksIn     string      // the store that look reads, or ""
	incidentAt  engine.Time // 0 without an incident
}

func (d *design) any(choices ...string) string { return choices[d.IntN(len(choices))] }
func (d *design) oneIn(n int) bool             { return d.IntN(n) == 0 }

func (d *design) describe() *edit.Description {
	v, err := edit.Describe(d.text)
	if err != nil {
		d.t.Fatalf("%v\n%s", err, d.text)
	}
	return v
}

func (d *design) do(format string, args ...any) (added string) {
	gesture := fmt.Sprintf(format, args...)
	r, err := edit.Apply(d.text, gesture)
	if err != nil {
		d.t.Fatalf("%s: %v\n%s", gesture, err, d.text)
	}
	d.text = r.Text
	return r.Added
}

// connect takes the canvas's offer for a route, and reports whether there is one.
func (d *design) connect(route, how string) bool {
	for _, o := range d.describe().Offers {
		if o.Gesture == "connect "+how || o.Gesture == "connect "+how+" on="+route {
			d.do("%s", o.Gesture)
			return true
		}
	}
	return false
}

func (d *design) mustConnect(route, how string) {
	if !d.connect(route, how) {
		d.t.Fatalf("the canvas does not offer %s on %s:\n%s", how, route, d.text)
	}
}

func (d *design) setKeys() {
	for _, load := range d.describe().Loads {
		d.do("keys %d %d", load.Line, d.keys)
	}
}

func newDesign(t *testing.T, seed int) *design {
	d := &design{Rand: rand.New(rand.NewPCG(uint64(seed), 87)), t: t}
	d.text = strings.NewReplacer("seed=1", fmt.Sprint("seed=", seed), "until=25s", "until=12s", "run 35s", "run 22s").Replace(edit.Empty())
	d.keys = []int{2, 15, 50}[d.IntN(3)]
	load, keysFirst := d.describe().Loads[0], d.oneIn(2)
	d.do("rename-route %s book", load.Route)
	d.do("rate %d %d", load.Line, 8+d.IntN(20))
	if keysFirst {
		d.setKeys()
	}
	d.do("add service")
	d.mustConnect("book", "people api ask")
	writer := d.addPath()
	d.addStore(writer)
	d.addGuards(writer)
	if d.oneIn(2) {
		d.addReads()
	}
	d.setKeys()
	if !d.oneIn(5) {
		d.addIncident()
	}
	return d
}

// addPath adds what is between the API and the store, and returns the service that writes.
func (d *design) addPath() string {
	if d.proxied = d.oneIn(3); d.proxied {
		d.do("add envoy")
		d.mustConnect("book", "edge api behind")
	}
	switch d.IntN(4) {
	case 0:
		d.do("add service")
		d.mustConnect("book", "api worker ask")
	case 1:
		d.queue = "kafka"
		d.do("add kafka")
		d.do("set log acks %s", d.any("1", "all"))
		d.mustConnect("book", "api log send")
		d.do("add service")
		d.mustConnect("book", "log worker consume")
	default:
		return "api"
	}
	return "worker"
}

func (d *design) addStore(writer string) {
	d.store, d.way = d.any("transactions", "transactions", "cassandra", "replication"), d.any("write", "write", "check")
	d.do("add %s", d.store)
	switch d.store {
	case "transactions":
		d.way = d.any("write", "claim", "claim", "overwrite", "check")
	case "replication":
		d.do("set db mode %s", d.any("async", "semi-sync"))
	case "cassandra":
		d.do("set db write-consistency %s", d.any("ONE", "QUORUM"))
	}
	d.mustConnect("book", writer+" db "+d.way)
}

func (d *design) addGuards(writer string) {
	switch d.IntN(6) {
	case 0:
		d.lock = "memcached"
		d.do("add memcached")
		d.mustConnect("book", "api cache lock")
	case 1:
		d.lock = "etcd"
		d.do("add etcd")
		d.mustConnect("book", writer+" locks lock")
	case 2:
		d.do("add memcached")
		d.mustConnect("book", "api cache rate-limit")
	}
	if d.oneIn(3) {
		d.do("timeout %s db %s", writer, d.any("200ms", "1s"))
		d.do("retry %s db 3", writer)
	}
}

func (d *design) addReads() {
	d.do("route people look")
	d.mustConnect("look", "people api ask")
	if d.looksIn = "db"; d.oneIn(4) {
		d.looksIn = d.do("add transactions")
	}
	d.mustConnect("look", "api "+d.looksIn+" read")
	if d.store == "replication" && d.keys < 50 {
		d.do("set db reads any")
	}
	if d.looksIn == "db" && d.keys == 15 {
		d.mustConnect("look", "api "+d.do("add memcached")+" cache-aside with=db")
	}
}

func (d *design) addIncident() {
	boxes := slices.DeleteFunc(d.describe().Components, func(c edit.Component) bool { return c.Role == "visitors" || c.Faults == nil })
	box := boxes[d.IntN(len(boxes))]
	if i := slices.IndexFunc(boxes, func(c edit.Component) bool { return c.Name == "db" || c.Name == "log" }); d.oneIn(2) {
		box = boxes[i]
	}
	fault := box.Faults[d.IntN(len(box.Faults))]
	// Of the canvas's faults, only this one loses what a replicated part has acknowledged.
	if i := slices.IndexFunc(box.Faults, func(f edit.Fault) bool { return f.Kind == "cut-then-crash" }); i >= 0 && d.oneIn(2) {
		fault = box.Faults[i]
	}
	d.do("%s %s %ds", fault.Gesture, box.Name, 6+d.IntN(4))
	d.incidentAt = d.describe().Incidents[0].Start
}

// withReader adds a client that reads each key from the store once the run is over. It is no part of the design, so it is added as text.
// The commands go at the text's end.
func (d *design) withReader() (text, commands string) {
	read := map[string]string{"transactions": "select key=key%d", "cassandra": "select key=key%d consistency=ALL", "replication": "get key=key%d"}[d.store]
	declarations := "visitors reader\n"
	for key := 1; key <= d.keys; key++ {
		declarations += fmt.Sprintf("  on key%d\n    call db "+read+"\n", key, key)
		commands += fmt.Sprintf("command reader.1 visit key%d\nrun 20ms\n", key)
	}
	head, rest, _ := strings.Cut(d.text, "\nat ")
	return head + "\n" + declarations + "\nat " + rest, commands + "run 1s\n"
}
