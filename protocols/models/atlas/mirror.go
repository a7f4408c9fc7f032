package atlas

import "quorumlab/protocols/engine"

// A mirror holds all recent time series in memory and evaluates queries.
type mirror struct {
	engine.Config[Params]
	store store
	graph Expr // the last query
}

// defaultQuery is what the first mirror graphs until it receives a query.
const defaultQuery Expr = "name,requestsPerSecond,:eq,:sum,(,status,),:by"

func (m *mirror) Step(in engine.Input, out *engine.Out) {
	if length := int64(m.Params.Step / engine.Millisecond); m.store.Step != length { // data with another step size is unusable
		m.store = store{Step: length, Last: map[engine.NodeID]int64{}}
	}
	m.store.Now = max(m.store.Now, in.Now)
	switch e := in.Event.(type) {
	case engine.Start:
		if m.ID.Index() == 1 {
			m.graph = defaultQuery
		}
		if e.Restart {
			out.Note("% restarts with no data: it stores time series only in memory.", m.ID)
		}
		out.SetTimer(step{}, untilNext(in.Now, m.Params.Step))
	case step:
		m.store.evict()
		out.SetTimer(step{}, untilNext(in.Now, m.Params.Step))
	case Publish:
		if m.store.inWindow(&e) {
			m.store.record(&e, &m.Params)
		} else {
			out.Note("% drops a report from %: its timestamp is too old or in the future.", m.ID, e.Node)
		}
		out.Send(in.From, Published{})
	case Evaluate:
		out.Send(in.From, m.signal(e))
		out.Stays()
	case Graph:
		m.graph = e.Expr
		lines, _ := evaluate(e.Expr, &m.store)
		result := queryResult(lines)
		if out.Explains() {
			out.Note("% evaluates the query and returns %.", m.ID, engine.TextOf(result))
		}
		out.Return(in.Op, result)
	}
}

func (m *mirror) signal(e Evaluate) Signal {
	lines, _ := evaluate(e.Expr, &m.store)
	return Signal{e.Rule, anyNonzero(lines), e.Round}
}

// untilNext returns the time until the next step begins. On a skewed clock a timer can fire microseconds early. That counts as on time,
// because a timer for the remainder would round to zero and fire repeatedly at the same instant.
func untilNext(now engine.Time, step engine.Duration) engine.Duration {
	const rounding = 100 * engine.Microsecond
	return step + rounding - (engine.Duration(now)+rounding)%step
}

// anyNonzero reports whether the latest value of any line is nonzero.
func anyNonzero(lines []line) bool {
	for i := range lines {
		if v := lines[i].last(); v != noData && v != 0 {
			return true
		}
	}
	return false
}

func queryResult(lines []line) any {
	if len(lines) == 1 && lines[0].Tags == (Tags{}) {
		return Line{lines[0].last()}
	}
	var all Lines
	for i := range lines {
		all.Of = append(all.Of, Valued{lines[i].Tags, lines[i].last()})
	}
	return all
}
