package rooms

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

const scrapeTime = 2 * time.Second

// storageMetrics measures the store at each scrape. It leaves out what it can't measure.
type storageMetrics struct {
	h                   *Rooms
	up, used, free, low *prometheus.Desc
	repairs, backup     *prometheus.Desc
}

func newStorageMetrics(h *Rooms) storageMetrics {
	describe := func(name, help string, labels ...string) *prometheus.Desc {
		return prometheus.NewDesc("quorumlab_storage_"+name, help, labels, nil)
	}
	return storageMetrics{
		h:       h,
		up:      describe("up", "1 if the store is open and answering."),
		used:    describe("used_bytes", "Bytes stored, by kind of data.", "kind"),
		free:    describe("free_bytes", "Free bytes on the disk of the embedded store."),
		low:     describe("low", "1 while new rooms, assignments and students are refused for lack of space."),
		repairs: describe("repairs_total", "Repairs of the embedded store that found damage, including the one at startup."),
		backup:  describe("last_backup_timestamp_seconds", "When the embedded store's newest daily backup was taken."),
	}
}

func (m storageMetrics) Describe(to chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{m.up, m.used, m.free, m.low, m.repairs, m.backup} {
		to <- d
	}
}

func (m storageMetrics) Collect(to chan<- prometheus.Metric) {
	gauge := func(d *prometheus.Desc, value float64, labels ...string) {
		to <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, labels...)
	}
	if m.h.open() != nil {
		gauge(m.up, 0)
		return
	}
	j := m.h.journal
	ctx, cancel := context.WithTimeout(m.h.ctx, scrapeTime)
	defer cancel()
	usage, err := j.Usage(ctx)
	gauge(m.up, oneIf(err == nil))
	gauge(m.low, oneIf(j.SpaceForNew() != nil))
	for kind, bytes := range usage {
		gauge(m.used, float64(bytes), kind)
	}
	if bytes, known := j.Free(); known {
		gauge(m.free, float64(bytes))
	}
	if at := m.h.lastBackup(); !at.IsZero() {
		gauge(m.backup, float64(at.Unix()))
	}
	to <- prometheus.MustNewConstMetric(m.repairs, prometheus.CounterValue, float64(j.Repairs()))
}

func oneIf(holds bool) float64 {
	if holds {
		return 1
	}
	return 0
}
