package voldemort

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/keystage"
)

// stage draws the clients, the ring, and the versions of the latest request's key.
func stage(scene *engine.Scene) {
	s, p := keystage.New(scene, describe), scene.Params.(Params)
	ring := s.Ring("Ring", engine.Sprint("replication factor %", p.ReplicationFactor))
	key, places := s.Latest(0).Key, ringOf(&s.Global)
	s.MarkKeys(ring, places.at)
	if key != "" {
		ring.Replicas = slices.DeleteFunc(places.preferenceList(key, p.ReplicationFactor), func(id engine.NodeID) bool { return s.Member(id).ID == 0 })
	}
	for _, id := range s.OfRole("client") {
		s.Link(s.Client(id).End, ring.End(), engine.DataLink, "")
	}
	var newest []Version
	var backlogs []keystage.Backlog
	for id, n := range engine.Each[*server](&s.Global) {
		c := s.Card(id, "Server", engine.DatabaseIcon, keystage.RingTier).In(ring).Status(engine.Circle, "")
		keystage.Own(c, id, places.places)
		c.Fact("keys", "%", len(n.objects))
		newest = merge(newest, n.has(key))
		if n.slops > 0 {
			c.Status(engine.Circle, "%", say.Count(n.slops, "slop", "slops"))
			backlogs = n.appendBacklogs(backlogs)
		}
		for by, client := range engine.Each[*client](s.Running) {
			if client.isDown(id) {
				c.Status(engine.Dashed, "unavailable to %", by)
			}
		}
	}
	s.VersionedReplicas(ring, min(p.ReplicationFactor, len(s.OfRole("server"))), staged(newest), func(id engine.NodeID) []keystage.Version {
		if n, ok := engine.Find[*server](&s.Global, id); ok {
			return staged(n.has(key))
		}
		return nil
	})
	s.Hints("Slops", backlogs)
	s.ReplicaLegend("partition")
	s.Thumbnail = []engine.End{ring.End()}
}

func describe(op engine.Op) (r keystage.Request) {
	switch in := op.In.(type) {
	case Put:
		r = keystage.Request{Verb: "put", Key: in.Key, Value: in.Value}
	case Get:
		r = keystage.Request{Verb: "get", Key: in.Key}
	case Delete:
		r = keystage.Request{Verb: "delete", Key: in.Key}
	}
	switch out := op.Out.(type) {
	case Versioned:
		r.Value = cmp.Or(strings.Join(out.Values, ", "), "no value")
	case ObsoleteVersion:
		r.Failure = "obsolete"
	}
	return r
}

// ringOf returns the cluster's ring, which is empty if there are no servers.
func ringOf(g *engine.Global) *placement {
	for _, n := range engine.Each[*server](g) {
		if len(n.ring.places) > 0 {
			return &n.ring
		}
	}
	return &placement{}
}

func (s *server) appendBacklogs(backlogs []keystage.Backlog) []keystage.Backlog {
	for _, o := range s.objects {
		for i := range o.Slops {
			backlogs = keystage.AddBacklog(backlogs, keystage.Backlog{Holder: s.ID, For: o.Slops[i].For, Count: 1, Sample: o.Slops[i].text(o.Key)})
		}
	}
	return backlogs
}

func staged(versions []Version) []keystage.Version {
	all := make([]keystage.Version, len(versions))
	for i := range versions {
		all[i] = keystage.Version{Value: versions[i].Value, Clock: versions[i].Clock.String()}
	}
	return all
}
