package atlas

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/station"
)

// An instance serves requests with a pool of workers and reports its metrics.
type instance struct {
	engine.Config[Params]
	station station.Station[job]
	meters  meters
	at      engine.Time     // time of the next report
	every   engine.Duration // the interval that the next report covers
	fails   bool
}

// A job is a request and its arrival time.
type job struct {
	From  engine.NodeID
	Call  int
	Path  string
	Since engine.Time
}

func (i *instance) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		first := i.firstReportDelay()
		i.at, i.every = in.Now+engine.Time(first), i.Params.report()
		out.SetTimer(step{}, first)
	case Fail:
		i.fails = true
		out.Note("% starts failing every request with HTTP 500.", i.ID)
		out.Return(in.Op, Told{})
	case Recover:
		i.fails = false
		out.Note("% recovers and serves requests again.", i.ID)
		out.Return(in.Op, Told{})
	case Request:
		i.request(job{in.From, e.Call, e.Path, in.Now}, out)
	case station.Served:
		i.meters.Busy += engine.Duration(in.Now - i.meters.Began[e.Worker])
		i.respond(i.station.At(e.Worker), ok, in.Now, out)
		if next, _ := i.station.Done(i.Params.station(), e.Worker, in.Now); next {
			i.begin(e.Worker, in.Now, out)
		}
	case step:
		i.report(in.Now, out)
		out.Stays()
	}
}

func (i *instance) request(j job, out *engine.Out) {
	if i.fails {
		i.respond(j, internalError, j.Since, out)
		return
	}
	worker, refused := i.station.Offer(i.Params.station(), j, 0, j.Since)
	if worker > 0 {
		i.begin(worker, j.Since, out)
	}
	for _, r := range refused {
		i.respond(r, serviceUnavailable, j.Since, out)
	}
}

func (i *instance) begin(worker int, now engine.Time, out *engine.Out) {
	if i.meters.Began == nil {
		i.meters.Began = map[int]engine.Time{}
	}
	i.meters.Began[worker] = now
	out.Work(station.Served{Worker: worker}, i.Params.Work)
}

func (i *instance) respond(j job, status int, now engine.Time, out *engine.Out) {
	i.meters.count(Tags{tagName: requests, tagPath: j.Path, tagStatus: strconv.Itoa(status)})
	i.meters.time(engine.Duration(now - j.Since))
	out.Send(j.From, Response{j.Call, status})
}

// firstReportDelay staggers the instances' reports evenly across the interval. A single instance reports at the midpoint.
func (i *instance) firstReportDelay() engine.Duration {
	return i.Params.report() * engine.Duration(2*i.ID.Index()-1) / engine.Duration(2*len(i.Of('i')))
}

// report publishes the metrics since the last report. The timestamp is at least the timer's due time, because clocks do not advance in a
// search.
func (i *instance) report(now engine.Time, out *engine.Out) {
	i.at = max(now, i.at)
	out.Send(i.Of('p')[0], Publish{Node: i.ID, At: i.at, Metrics: i.meters.read(i.every, &i.Params),
		Tags: Tags{tagApp: "shop", tagCluster: "shop-v001", tagNode: i.ID.String(), tagZone: i.Region}})
	i.every = i.Params.report()
	i.at += engine.Time(i.every)
	out.SetTimer(step{}, i.every)
}
