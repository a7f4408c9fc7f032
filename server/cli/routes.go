package cli

import (
	"fmt"

	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// jsonRoutes has a system's findings by route and by key.
type jsonRoutes struct {
	Counts       map[string]int `json:"counts"`
	Availability []jsonRoute    `json:"availability"`
	Outages      []string       `json:"outages"`
}

type jsonRoute struct {
	Route  string `json:"route"`
	Served int    `json:"served"`
	Failed int    `json:"failed"`
}

// routeCountTitle names the counts that only systems have. It returns "" for any other.
func routeCountTitle(name string) string {
	return map[string]string{
		"dropped-writes": "confirmed, but not stored",
		"double-booked":  "keys confirmed to more than one request",
		"overwritten":    "keys confirmed more than once, which is harm unless they are updates",
		"empty-reads":    "reads on routes that never find anything",
		"refused":        "refused by design",
	}[name]
}

// routeReport lists a system's findings by route and by key. It is empty for any other run.
func routeReport(w *sim.World) (lines []string) {
	results, err := inspect.ResultsOf(w, nil)
	if err != nil {
		return nil
	}
	for _, c := range results.Counts {
		if title := routeCountTitle(c.Name); title != "" {
			lines = append(lines, fmt.Sprintf("%s (%s): %d", title, c.Name, len(c.IDs)), "  "+engine.Plain(c.Example))
		}
	}
	for _, a := range results.Availability {
		sent := a.Served + a.Failed
		permille := 1000 * a.Served / sent // rounded down, so that 100% means that nothing failed
		lines = append(lines, fmt.Sprintf("availability of %s: %d.%d%% (%d of %d failed)", a.Route, permille/10, permille%10, a.Failed, sent))
	}
	for _, o := range results.Outages {
		lines = append(lines, "outage of "+describeOutage(o))
	}
	return lines
}

// describeOutage says what failed and when: "book: 158 of 158 requests failed for 4 s from 10 s".
func describeOutage(o inspect.Outage) string {
	if o.Always {
		return o.Route + ": no request was confirmed"
	}
	return fmt.Sprintf("%s: %d of %d requests failed for %s from %s", o.Route, o.Failed, o.Sent,
		engine.Duration(o.End-o.Start).Rounded().Readable(), engine.Duration(o.Start).Rounded().Readable())
}

// routesToJSON returns nil unless the run is a system's.
func routesToJSON(w *sim.World) *jsonRoutes {
	results, err := inspect.ResultsOf(w, nil)
	if err != nil {
		return nil
	}
	t := &jsonRoutes{Counts: map[string]int{}, Availability: []jsonRoute{}, Outages: []string{}}
	for _, c := range results.Counts {
		if routeCountTitle(c.Name) != "" {
			t.Counts[c.Name] = len(c.IDs)
		}
	}
	for _, a := range results.Availability {
		t.Availability = append(t.Availability, jsonRoute{a.Route, a.Served, a.Failed})
	}
	for _, o := range results.Outages {
		t.Outages = append(t.Outages, describeOutage(o))
	}
	return t
}
