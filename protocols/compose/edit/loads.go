package edit

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// maxRate is the most requests a second that the canvas offers.
const maxRate = 200

// A Load is a stream of requests.
type Load struct {
	Line     int
	Visitors string
	Route    string
	Title    string
	Settings []Setting

	Start, End engine.Time // End is 0 if it lasts for the whole run
	Rate       int         // requests a second
}

const keysHelp = "how many things the requests compete for, such as 200 drivers, seats or short links. Each request picks one at random " +
	"as its key, and routes with the same number share the same keys. With 0, each has a new key; if empty, each is stored under its own ID"

// loads lists the open-loop loads of visitors.
func (d *document) loads() (all []Load) {
	for _, m := range d.timeline() {
		load, _ := m.action().(sim.Load)
		visit, ok := visitOf(m)
		if !ok || load.Every.IsZero() {
			continue
		}
		title, line := visit.Route+" requests from "+inSeconds(m.end), strconv.Itoa(m.Line)
		if load.Until != 0 {
			title += " to " + inSeconds(load.Until)
		}
		mean, err := engine.ParseDuration(strings.TrimSuffix(strings.TrimPrefix(load.Every.String(), "exp("), ")"))
		if err != nil {
			mean = load.Every.Median()
		}
		mean = max(mean, 1)
		rate, visitors := int((engine.Second+mean/2)/mean), d.plan.Machine(load.To[0]).Service
		settings := []Setting{
			{Name: "requests a second", Help: "on average; they arrive at random, whether or not earlier ones have finished", Type: "int", Main: true,
				Value: strconv.Itoa(rate), Min: "1", Max: strconv.Itoa(maxRate), Gesture: "rate " + line},
		}
		if visit.After == "" {
			settings = append(settings, Setting{Name: "distinct keys", Help: keysHelp, Type: "int", Main: true,
				Value: option(d.words(m.Line), "keys"), Gesture: "keys " + line})
		}
		others := otherRoutes(visitors, visit.Route)
		if visit.After != "" || others != nil && d.onlyReads(visitors.Route(visit.Route)) {
			settings = append(settings, choice("key of the latest", visit.After, others, "after "+line,
				"each request takes the key of that route’s last confirmed request, instead of picking one"))
		}
		all = append(all, Load{m.Line, visitors.Name, visit.Route, title, settings, m.end, load.Until, rate})
	}
	return all
}

// setLoad changes the rate or the keys of a load, or the route whose keys it takes.
func (d *document) setLoad(what, line, value string) error {
	loads := d.loads()
	i := slices.IndexFunc(loads, func(l Load) bool { return strconv.Itoa(l.Line) == line })
	if i < 0 {
		return say.Errorf("there is no load on line %s", engine.Quote(line))
	}
	switch n, err := strconv.Atoi(value); what {
	case "rate":
		if err != nil || n < 1 || n > maxRate {
			return say.Errorf("expected 1 to %d requests a second, not %s: this is a lab for failure behavior, not a capacity planner", maxRate, engine.Quote(value))
		}
		what, value = "every", engine.Exponential(engine.Second/engine.Duration(n)).String()
	case "keys":
		if value != "" && (err != nil || n < 0) {
			return say.Errorf("expected a whole number of keys, or 0 for a new key in each request, not %s", engine.Quote(value))
		}
	case "after":
		visitors := d.plan.Service(loads[i].Visitors)
		if value != none && visitors.Route(value) == nil {
			return say.Errorf("%s", visitors.UnknownRoute(value))
		}
		for _, other := range d.sources() {
			if other.handler == visitors.Route(value) && !other.keyed() { // it needs keys to pass on
				d.setOption(other.line, engine.Field{Name: "keys"}, "0")
			}
		}
		value = unlessNone(value)
	}
	d.setOption(loads[i].Line, engine.Field{Name: what}, value)
	return nil
}
