package rooms

import (
	"github.com/prometheus/client_golang/prometheus"

	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/internal/storage/retention"
)

// metrics are what operators scrape of the rooms.
type metrics struct {
	rooms, sockets prometheus.GaugeFunc
	entries        prometheus.Counter
	refused        *prometheus.CounterVec
	ended          *prometheus.CounterVec
	swept          *prometheus.CounterVec
	losses         prometheus.Gauge
}

func newMetrics(h *Rooms) metrics {
	return metrics{
		rooms: prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "quorumlab_rooms", Help: "Shared rooms in use.",
		}, func() float64 { h.mu.Lock(); defer h.mu.Unlock(); return float64(len(h.rooms)) }),
		sockets: prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "quorumlab_room_sockets", Help: "Connections to shared rooms.",
		}, func() float64 { h.mu.Lock(); defer h.mu.Unlock(); return float64(len(h.sockets)) }),
		entries: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "quorumlab_room_entries_total", Help: "Log entries read by active rooms, including replayed history.",
		}),
		refused: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "quorumlab_room_refusals_total", Help: "Rejected room requests, by reason.",
		}, []string{"code"}),
		ended: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "quorumlab_room_closings_total", Help: "Connections closed by the server, by close code.",
		}, []string{"code"}),
		swept: newExpiryCounter(),
		losses: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "quorumlab_storage_losses", Help: "Lost submissions and damaged rooms, as of the last check.",
		}),
	}
}

// newExpiryCounter starts every series at zero. Otherwise one appears with its first increment, and an alert on its rate misses that.
func newExpiryCounter() *prometheus.CounterVec {
	counter := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "quorumlab_storage_expiries_total", Help: "Classes, rooms and assignments that the sweep hid, restored or purged.",
	}, []string{"kind", "action"})
	for _, kind := range []string{admin.Class, admin.Room, admin.Assignment} {
		for _, step := range []retention.Step{retention.Hide, retention.Unhide, retention.Purge} {
			counter.WithLabelValues(kind, string(step))
		}
	}
	return counter
}

// Metrics are the collectors of the rooms, for a registry.
func (h *Rooms) Metrics() []prometheus.Collector {
	m := &h.metrics
	return []prometheus.Collector{m.rooms, m.sockets, m.entries, m.refused, m.ended, m.swept, m.losses, newStorageMetrics(h)}
}
