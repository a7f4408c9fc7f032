package exercise_test

// The independent answer against which the graders are tested. It shares neither the graders' faults nor their audit: the faults are
// random, and it reads the servers' own state.

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"sort"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/backlog"
	"quorumlab/protocols/models/transactions"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// loads has what the visitors do in a random run, from 5 s on.
var loads = map[string][]string{
	"checkout":      {"order every=exp(60ms) until=9s"},
	"ticket-sale":   {"buy keys=100 every=exp(1ms) count=40", "buy keys=100 every=exp(40ms) until=9s"},
	"url-shortener": {"shorten keys=0 every=exp(150ms) until=9s", "follow after=shorten every=exp(80ms) until=9s", "follow keys=30 every=exp(80ms) until=9s"},
	"rate-limiter":  {"get keys=1000000 every=exp(50ms) until=25s", "flood every=exp(15ms) until=25s"},
}

// randomRun returns a scenario with the declarations of a graded run, and random faults. The rate limiter has to survive only one.
func randomRun(t *testing.T, name, graded string, seed uint64) string {
	head, _, _ := strings.Cut(graded, "\nat ")
	head = regexp.MustCompile(`seed=\d+`).ReplaceAllString(head, fmt.Sprint("seed=", seed))
	r := rand.New(rand.NewPCG(seed, 0))
	var groups [][]string
	visitors := ""
	for _, m := range parse(t, head).Cluster.Protocol.System.Plan.(*plan.Plan).Machines {
		owner, _, _ := strings.Cut(m.Name, ".")
		if last := len(groups) - 1; m.Service != nil && m.Service.Visitors {
			visitors = m.Name
		} else if last >= 0 && strings.HasPrefix(groups[last][0], owner+".") {
			groups[last] = append(groups[last], m.Name)
		} else {
			groups = append(groups, []string{m.Name})
		}
	}
	type action struct {
		ms   int
		line string
	}
	var actions []action
	for _, load := range loads[name] {
		actions = append(actions, action{5000, "load " + visitors + " visit " + load})
	}
	faults, kinds := 1+r.IntN(5), 6
	if name == "rate-limiter" {
		faults, kinds = 1, 3
	}
	for range faults {
		group := groups[r.IntN(len(groups))]
		some, others := group, groups[r.IntN(len(groups))]
		kind, from := r.IntN(kinds), 5000+r.IntN(4000)
		until := from + []int{50, 500, 3000, 10000}[r.IntN(4)]
		if r.IntN(2) == 0 || name == "rate-limiter" {
			some = []string{group[r.IntN(len(group))]}
		}
		if name == "rate-limiter" && !strings.Contains(some[0], ".n") {
			kind = 0 // an instance of a service only crashes
		}
		others = slices.DeleteFunc(slices.Clone(others), func(m string) bool { return slices.Contains(some, m) })
		for _, m := range some {
			during := func(start, end string) { actions = append(actions, action{from, start}, action{until, end}) }
			switch kind {
			case 0, 1:
				during("crash "+m, "restart "+m)
			case 2:
				during("pause "+m, "resume "+m)
			case 3:
				for _, other := range others {
					during("link "+m+" "+other+" latency=300ms", "link "+m+" "+other)
				}
			default:
				for _, other := range others {
					during("cut "+m+" "+other+" both=true", "heal "+m+" "+other)
				}
				if kind == 5 { // as in graded runs, no server loses its page cache
					actions = append(actions, action{until - 1, fmt.Sprintf("crash %s silent=%t", m, !strings.Contains(m, ".n"))}, action{until + 3000, "restart " + m})
				}
			}
		}
	}
	sort.SliceStable(actions, func(i, j int) bool { return actions[i].ms < actions[j].ms })
	for _, a := range actions {
		head += fmt.Sprintf("\nat %dms %s", a.ms, a.line)
	}
	return head + "\n"
}

func parse(t *testing.T, text string) *scenario.Script {
	t.Helper()
	script, err := scenario.Parse(text, compose.Lookup(nil))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return script
}

type oracle struct {
	t            *testing.T
	name, design string
	script       *scenario.Script
	world        *sim.World
}

// harmIn plays a scenario's load and faults without its audit, and describes the first harm that it finds, or returns "".
func harmIn(t *testing.T, name, text string) string {
	head, _, _ := strings.Cut(text, "\nat ")
	design, _, _ := strings.Cut(head, "\nvisitors ")
	o := &oracle{t: t, name: name, design: design, script: parse(t, head)}
	options := o.script.Cluster.Options
	options.NoTrace, options.NoFirm = true, true
	var err error
	if o.world, err = sim.New(o.script.Cluster.Protocol, options); err != nil {
		t.Fatal(err)
	}
	end := engine.Time(0)
	for _, m := range regexp.MustCompile(`(?m)^at (\S+) (.*?(?: until=(\S+))?)$`).FindAllStringSubmatch(text, -1) {
		if strings.HasPrefix(m[2], "chapter ") || strings.Contains(m[2], " audit of=") {
			continue
		}
		at, _ := engine.ParseTime(m[1])
		until, _ := engine.ParseTime(m[3])
		end = max(end, at, until)
		o.world.RunTo(sim.Position{At: at})
		_ = o.world.Apply(o.line(m[2]).(scenario.Act).Action) // random faults overlap, so a machine may be down already
	}
	if o.world.Run(end + engine.Time(3*engine.Second)); name == "rate-limiter" {
		return o.brokenLimit(end)
	}
	for range 12 {
		if o.drained() && o.readBack() == "" {
			break
		}
		o.world.Run(o.world.Now() + engine.Time(5*engine.Second))
	}
	return o.readBack()
}

func (o *oracle) line(text string) scenario.Statement {
	item, err := o.script.ParseLine(0, text)
	if err != nil {
		o.t.Fatalf("%s: %v", text, err)
	}
	return item.Do
}

func (o *oracle) holds(format string, args ...any) bool {
	ok, _ := o.line("expect " + fmt.Sprintf(format, args...)).(scenario.Expect).Judge(o.world)
	return ok
}

func (o *oracle) parts() []*plan.Part {
	return o.script.Cluster.Protocol.System.Plan.(*plan.Plan).Parts
}

func (o *oracle) drained() bool {
	return !slices.ContainsFunc(o.parts(), func(p *plan.Part) bool {
		return p.Protocol.Name == "kafka" && !o.holds("%s.lag = 0", p.Name) || p.Protocol.Name == "rabbitmq" && !o.holds("%s.drained", p.Name)
	})
}

// table returns a SQL table's committed rows.
func (o *oracle) table(part *plan.Part, name string) map[string]string {
	node, _ := o.world.Node(part.Servers[0].ID)
	rows := map[string]string{}
	server := machine.Guest(node.Engine, part.Servers[0].Seats[0]).(backlog.Table)
	for _, row := range server.Matching(transactions.SQL{Text: "SELECT id FROM " + name}).Jobs {
		key, value, _ := strings.Cut(row, " ")
		rows[key] = value
	}
	return rows
}

// A place reports whether a database has what the design inserts for a request.
type place struct {
	name string
	has  func(id, key string) bool
}

var insertPattern = regexp.MustCompile(`(?i)call (\w+) (?:(?:insert|put) key=(\S+) value=(\S+)|sql "insert into (\w+) values \('(.*?)', ?'(.*?)'\))`)

// places lists the design's inserts, except those into an outbox.
func (o *oracle) places() (all []place) {
	for _, m := range insertPattern.FindAllStringSubmatch(o.design, -1) {
		part := o.parts()[slices.IndexFunc(o.parts(), func(p *plan.Part) bool { return p.Name == m[1] })]
		table, keyText, valueText := m[4], m[2]+m[5], m[3]+m[6]
		var rows map[string]string
		if table == "outbox" {
			continue
		} else if part.Protocol.Name == "transactions" && table == "" {
			rows = o.table(part, regexp.MustCompile(`tables=(\w+)`).FindStringSubmatch(o.design + " tables=orders")[1])
		} else if table != "" {
			rows = o.table(part, table)
		}
		all = append(all, place{m[1] + " " + table, func(id, key string) bool {
			fill := strings.NewReplacer("$id", id, "$key", key).Replace
			if rows != nil && key == "" { // a failed request doesn't report its key
				return slices.ContainsFunc(slices.Collect(maps.Values(rows)), func(v string) bool { return v == id })
			} else if rows != nil {
				return rows[fill(keyText)] == fill(valueText)
			}
			return slices.ContainsFunc(part.Servers, func(server *plan.Machine) bool {
				if part.Protocol.Name == "cassandra" {
					return o.holds("%s.sees %s %s %s", part.Name, server.Name, fill(keyText), fill(valueText))
				}
				return strings.Contains(server.Name, ".n") && o.holds("%s.leader %s", part.Name, server.Name) &&
					o.holds("%s.has %s %s %s", part.Name, server.Name, fill(keyText), fill(valueText))
			})
		}})
	}
	return all
}

func (o *oracle) charges(id string) (n int64) {
	for _, p := range o.parts() {
		if p.Protocol.Name == "payments" {
			n += o.line("expect " + p.Name + ".charges order=" + id + " = 0").(scenario.Expect).Goal.Value(o.world)
		}
	}
	return n
}

func (o *oracle) readBack() string {
	places, paid := o.places(), strings.Contains(o.design, " charge ")
	links, stored := map[string]sim.Op{}, 0
	for _, op := range o.world.Ops() {
		id, route := machine.RequestID(op.ID), op.In.(machine.Visit).Route
		c, confirmed := op.Out.(machine.Confirmed)
		if route == "follow" {
			if link, ok := links[c.Key]; confirmed && ok && link.Return < op.Call && c.Value != machine.RequestID(link.ID) {
				return id + " missed the link " + c.Key
			}
			continue
		}
		links[c.Key] = op
		missing := slices.IndexFunc(places, func(p place) bool {
			return (confirmed || o.name != "url-shortener") && !p.has(id, cmp.Or(c.Key, o.anyKey()))
		})
		if missing < 0 {
			stored++
		}
		switch charges := o.charges(id); {
		case confirmed && places == nil:
			return id + " is not stored anywhere"
		case confirmed && missing >= 0:
			return id + " is missing from " + places[missing].name
		case charges > 1 || confirmed && paid && charges == 0:
			return fmt.Sprintf("%s has %d charges", id, charges)
		case o.name == "ticket-sale" && charges > 0 && missing == 0:
			return id + " has paid for no seat"
		}
	}
	if strings.Contains(o.design, "update key=sold add=1") && !o.holds("db.value counters/sold = %d", stored) {
		return fmt.Sprintf("the counter is not %d", stored)
	}
	return ""
}

// anyKey stands in for the key of a failed request, which matters only for a seat.
func (o *oracle) anyKey() string {
	if o.name == "ticket-sale" {
		return ""
	}
	return "key1"
}

// brokenLimit checks the rate limiter's brief, with a window that starts at every request.
func (o *oracle) brokenLimit(end engine.Time) string {
	var accepted []engine.Time
	others, slow, start := 0, 0, o.world.Ops()[0].CallAt
	for _, op := range o.world.Ops() {
		if op.In.(machine.Visit).Route == "flood" {
			if op.Succeeded() {
				accepted = append(accepted, op.CallAt)
			}
			continue
		}
		if others++; !op.Succeeded() {
			return "another user was rejected"
		} else if op.ReturnAt-op.CallAt > engine.Time(75*engine.Millisecond) {
			slow++
		}
	}
	if slow*100 > others {
		return "other users were slowed down"
	}
	if rate := float64(len(accepted)) / float64(end-start) * float64(engine.Second); rate < 8 || rate > 12.5 {
		return fmt.Sprintf("%.1f requests a second were accepted", rate)
	}
	for _, op := range o.world.Ops() {
		within := func(window engine.Duration) int {
			from, _ := slices.BinarySearch(accepted, op.CallAt)
			to, _ := slices.BinarySearch(accepted, op.CallAt+engine.Time(window))
			return to - from
		}
		if n := within(2 * engine.Second); n > 40 {
			return fmt.Sprintf("%d requests were accepted in the 2 s from %v", n, op.CallAt)
		}
		if n := within(3 * engine.Second); n < 5 && op.CallAt+engine.Time(3*engine.Second) <= end {
			return fmt.Sprintf("%d requests were accepted in the 3 s from %v", n, op.CallAt)
		}
	}
	return ""
}
