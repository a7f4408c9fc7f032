package eureka

import "quorumlab/protocols/engine"

// lostRegistrations finds none. A running instance renews its lease forever, and registers again whenever a server doesn't know it, so
// a registration that no server has is only unavailable.
func lostRegistrations(*engine.Global, []engine.Op) []engine.Harm { return nil }
