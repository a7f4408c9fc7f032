package hystrix

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/station"
)

// A shard is a server with a bounded queue and a fixed number of workers. To make it hang, pause it or crash it silently.
type shard struct {
	engine.Config[Params]
	station station.Station[call]
	fails   engine.PerMillion // the fraction of calls that fail
}

const allCalls engine.PerMillion = 1_000_000

// A call identifies a request that a shard is handling.
type call struct {
	From engine.NodeID
	Call int
}

func (s *shard) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Fail:
		s.fails = e.Share
		out.Note("% starts failing % of its calls.", s.ID, s.fails.String())
		out.Return(in.Op, Told{})
	case Recover:
		s.fails = 0
		out.Note("% recovers.", s.ID)
		out.Return(in.Op, Told{})
	case Request:
		if s.shouldFail(out) {
			out.Send(in.From, Response{Call: e.Call, Run: Failure})
			return
		}
		worker, refused := s.station.Offer(s.rules(), call{in.From, e.Call}, 0, in.Now)
		if worker > 0 {
			out.Work(station.Served{Worker: worker}, s.Params.Takes)
		}
		for _, r := range refused {
			out.Send(r.From, Response{Call: r.Call, Run: Failure})
		}
	case station.Served:
		done := s.station.At(e.Worker)
		out.Send(done.From, Response{Call: done.Call, Run: Success})
		if next, _ := s.station.Done(s.rules(), e.Worker, in.Now); next {
			out.Work(station.Served{Worker: e.Worker}, s.Params.Takes)
		}
	}
}

func (s *shard) rules() station.Rules {
	return station.Rules{Workers: s.Params.Workers, Queue: s.Params.Queue}
}

// shouldFail decides whether to fail a call. It draws a random number only if the outcome is uncertain.
func (s *shard) shouldFail(out *engine.Out) bool {
	return s.fails > 0 && (s.fails >= allCalls || out.Choose(int(allCalls)) < int(s.fails))
}
