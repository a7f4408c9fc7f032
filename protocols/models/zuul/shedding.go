package zuul

import "quorumlab/protocols/engine"

// Pressure is the overload level in thousandths. At 0 every request is admitted, and at full none is.
const full = 1000

// pressure returns how far the in-flight count is from shed-from toward the capacity.
func (p *Params) pressure(inFlight int) int {
	if inFlight >= p.Capacity {
		return full
	}
	const all = engine.PerMillion(1_000_000)
	beyond := int64(inFlight)*int64(all) - int64(p.Capacity)*int64(p.ShedFrom)
	if beyond <= 0 {
		return 0
	}
	return int(beyond * full / (int64(p.Capacity) * int64(all-p.ShedFrom)))
}

// priorityThreshold returns the least important (highest-numbered) priority that is admitted, or 0 if none is.
func priorityThreshold(pressure int) int {
	p := 100
	for p > 0 && !admits(pressure, p) {
		p--
	}
	return p
}

// admits reports whether a priority is at most 100·(1−x³), where x is the pressure.
func admits(pressure, priority int) bool {
	const cube = full * full * full
	return priority*(cube/100)+pressure*pressure*pressure <= cube
}
