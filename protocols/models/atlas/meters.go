package atlas

import "quorumlab/protocols/engine"

// Metric names, taken from the examples in the Atlas documentation.
const (
	requests = "requestsPerSecond"
	latency  = "requestLatency"
	cpu      = "ssCpuUser"
)

// meters accumulates an instance's measurements between reports. Once a counter exists it is in every report, even as 0.
type meters struct {
	Counts []counter
	Times  []timerBucket // in order of first use
	Busy   engine.Duration
	Began  map[int]engine.Time // when each worker started its current request
}

type counter struct {
	Tags Tags
	N    int64
}

type timerBucket struct {
	Bucket  int
	N, Ever int64 // since the last report, and since startup
}

func (m *meters) count(t Tags) {
	for i := range m.Counts {
		if m.Counts[i].Tags == t {
			m.Counts[i].N++
			return
		}
	}
	m.Counts = append(m.Counts, counter{t, 1})
}

func (m *meters) time(d engine.Duration) {
	bucket := bucketOf(int64(d) * 1000)
	for i := range m.Times {
		if m.Times[i].Bucket == bucket {
			m.Times[i].N++
			m.Times[i].Ever++
			return
		}
	}
	m.Times = append(m.Times, timerBucket{bucket, 1, 1})
}

// read returns the metrics since the last report and resets the counters.
func (m *meters) read(since engine.Duration, p *Params) []Metric {
	rate := func(n int64) Number { return Number(scaled(n, int64(one)*int64(engine.Second), int64(since))) }
	var metrics []Metric
	for i := range m.Counts {
		metrics = append(metrics, Metric{Tags: m.Counts[i].Tags, Value: rate(m.Counts[i].N)})
		m.Counts[i].N = 0
	}
	if p.Meters == counters {
		return metrics
	}
	for i := range m.Times {
		metrics = append(metrics, Metric{Tags: Tags{tagName: latency, tagPercentile: bucketTag(m.Times[i].Bucket)}, Value: rate(m.Times[i].N)})
		m.Times[i].N = 0
	}
	busy := scaled(int64(m.Busy), int64(100*one), int64(since)*int64(p.Workers))
	m.Busy = 0
	return append(metrics, Metric{Tags: Tags{tagName: cpu}, Gauge: true, Value: min(Number(busy), 100*one)})
}
