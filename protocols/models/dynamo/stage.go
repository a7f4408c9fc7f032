package dynamo

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/keystage"
	"quorumlab/protocols/kit/hashring"
)

// stage draws the clients, the ring, and the preference list of the latest request's key with its versions.
func stage(scene *engine.Scene) {
	s, p := keystage.New(scene, describe), scene.Params.(Params)
	ring := s.Ring("Ring", engine.Sprint("N = %, R = %, W = %", p.N, min(p.R, p.N), min(p.W, p.N)))
	for _, id := range s.OfRole("client") {
		s.Link(s.Client(id).End, ring.End(), engine.DataLink, "")
	}
	key, view := s.Latest(0).Key, latestView(&s.Global)
	s.MarkKeys(ring, hashring.MD5)
	if key != "" {
		ring.Replicas = slices.DeleteFunc(view.preferenceList(key), func(id engine.NodeID) bool { return s.Member(id).ID == 0 })
	}
	var newest []Version
	var backlogs []keystage.Backlog
	for id, n := range engine.Each[*node](&s.Global) {
		c := s.Card(id, "Node", engine.DatabaseIcon, keystage.RingTier).In(ring)
		keystage.Own(c, id, view.ring.places)
		n.fillCard(c, s.Member(id), view.isIn(id))
		newest, backlogs = merge(newest, n.has(key)), n.appendBacklogs(backlogs)
	}
	s.VersionedReplicas(ring, min(p.N, len(s.OfRole("node"))), staged(newest), func(id engine.NodeID) []keystage.Version {
		if n, ok := engine.Find[*node](&s.Global, id); ok {
			return staged(n.has(key))
		}
		return nil
	})
	s.Hints("Hinted replicas", backlogs)
	s.ReplicaLegend("key range")
	s.Thumbnail = []engine.End{ring.End()}
}

func describe(op engine.Op) (r keystage.Request) {
	switch in := op.In.(type) {
	case Put:
		r = keystage.Request{Verb: "put", Key: in.Key, Value: in.Value}
	case Get:
		r = keystage.Request{Verb: "get", Key: in.Key}
	}
	switch out := op.Out.(type) {
	case Objects:
		r.Value = cmp.Or(strings.Join(out.Values, ", "), "no value")
	case Unavailable:
		r.Failure = "unavailable"
	}
	return r
}

// latestView returns the view of the node that knows of the most membership changes.
func latestView(g *engine.Global) *coordinator {
	latest, most := &coordinator{}, -1
	for _, n := range engine.Each[*node](g) {
		changes := 0
		for _, m := range n.members {
			changes += 1 + m.Change
		}
		if changes > most {
			latest, most = &n.coordinator, changes
		}
	}
	return latest
}

func (n *node) fillCard(c *engine.Card, m engine.Member, inRing bool) {
	c.Fact("keys", "%", len(n.objects))
	c.Fact("unreachable", "%", say.Count(len(n.down), "node", "nodes"))
	switch hints := n.hints(); {
	case !inRing:
		c.Status(engine.Dashed, "not in the ring").Excluded = true
	case len(n.requests) > 0 && !m.Down:
		c.Activity(engine.Hexagon, "coordinator")
	case hints > 0:
		c.Status(engine.Circle, "%", say.Count(hints, "hint", "hints"))
	default:
		c.Status(engine.Circle, "")
	}
}

func (n *node) appendBacklogs(backlogs []keystage.Backlog) []keystage.Backlog {
	if len(n.hintCounts) == 0 {
		return backlogs
	}
	for _, o := range n.objects {
		for _, h := range o.Hints {
			if count := len(h.Versions); count > 0 {
				backlogs = keystage.AddBacklog(backlogs, keystage.Backlog{Holder: n.ID, For: h.For, Count: count, Sample: o.Key + " = " + h.Versions[count-1].Value})
			}
		}
	}
	return backlogs
}

func staged(versions []Version) []keystage.Version {
	all := make([]keystage.Version, len(versions))
	for i := range versions {
		all[i] = keystage.Version{Value: versions[i].Value, Clock: versions[i].clock()}
	}
	return all
}
