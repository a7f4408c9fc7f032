package atlas

import "quorumlab/protocols/engine"

// With rollup=averages, a timer is reduced to two series with these percentile tags: the sum of the nodes' p99s, and the number of nodes.
const (
	sumOfP99  = "p99"
	nodeCount = "nodes"
)

const p99 = 99 * one

// averaged replaces a node's histogram buckets with its p99.
func averaged(metrics []Metric) []Metric {
	var left []Metric
	var buckets [bucketCount]Number
	for _, m := range metrics {
		if bucket, ok := parseBucketTag(m.Tags[tagPercentile]); ok {
			buckets[bucket] += m.Value
		} else {
			left = append(left, m)
		}
	}
	if p := percentile(p99, &buckets); p != noData {
		left = append(left, Metric{Tags{tagName: latency, tagPercentile: sumOfP99}, true, p}, Metric{Tags{tagName: latency, tagPercentile: nodeCount}, true, one})
	}
	return left
}

// mean returns the mean of the nodes' p99s. Any other percentile has no data.
func mean(percent Number, lines []line) line {
	sum, nodes := empty(), empty()
	for i := range lines {
		switch lines[i].Tags[tagPercentile] {
		case sumOfP99:
			sum = lines[i]
		case nodeCount:
			nodes = lines[i]
		}
	}
	l := empty()
	for at, n := range nodes.Values {
		if percent == p99 && n > 0 && sum.Values[at] != noData {
			l.Values[at] = quotient(sum.Values[at], n)
		}
	}
	return l
}

// p99Error returns the error, in percent, of the first running mirror's p99 relative to the p99 of all requests so far.
func p99Error(g *engine.Global) int64 {
	var buckets [bucketCount]Number
	for _, i := range engine.Each[*instance](g) {
		for _, t := range i.meters.Times {
			buckets[t.Bucket] += Number(t.Ever)
		}
	}
	actual := percentile(p99, &buckets)
	for _, m := range engine.Each[*mirror](g) {
		lines, _ := evaluate("name,requestLatency,:eq,(,99,),:percentiles", &m.store)
		if reported := lines[0].last(); reported != noData && actual > 0 {
			return scaled(int64(max(reported-actual, actual-reported)), 100, int64(actual))
		}
		return 0
	}
	return 0
}
