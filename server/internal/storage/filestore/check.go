package filestore

import "slices"

// A diagnosis compares a stream's files with its inventory.
type diagnosis struct {
	*scan
	expected   *listing
	unmarked   []uint64 // purged messages without a tombstone
	restorable []entry
	lost       []entry // including those that an earlier repair reported
	shrunk     bool    // messages have gone missing since the last start
}

// Check verifies every checksum, and compares the streams with the inventory. It changes nothing.
func (s *Snapshot) Check() (Report, error) {
	_, report, err := s.diagnose(false)
	return report, err
}

func (s *Snapshot) diagnose(acceptLoss bool) (all []*diagnosis, report Report, err error) {
	file, err := s.read(inventoryFile)
	if err != nil {
		return nil, report, err
	}
	inventory, gaps := parseInventory(file, s.streams)
	report.addGaps(inventoryFile, gaps...)
	for _, stream := range s.streams {
		c, err := s.scan(stream, &report)
		if err != nil {
			return nil, report, err
		}
		all = append(all, &diagnosis{scan: c, expected: inventory.streams[stream.Name]})
	}
	hasData := slices.ContainsFunc(all, func(d *diagnosis) bool { return d.lastSeq > 0 })
	report.NoInventory = hasData && !s.has(inventoryFile)
	report.InventoryLost = report.NoInventory && slices.ContainsFunc(all, func(d *diagnosis) bool { return d.Recent && d.exists })
	for _, d := range all {
		hadData := d.expected.entries.Size() > 0 || report.NoInventory && !d.Optional
		if hadData && d.lastBlock == 0 && !acceptLoss {
			return nil, report, missing(d.dir())
		}
		d.unmarked = d.markPurged(d.expected.purges)
		if report.NoInventory {
			d.expectSuspects()
		}
		d.compare(&report)
	}
	return all, report, nil
}

// expectSuspects takes the damaged records' word for what they were, for lack of an inventory.
func (d *diagnosis) expectSuspects() {
	for _, r := range d.suspects {
		e := entry{Stream: d.Name, Subject: r.subject, Seq: r.seq, Count: 1}
		if h := d.history(r.subject); h != nil {
			e.Count += h.count(r.seq - 1)
		}
		if d.Lists(r.subject) {
			d.expected.apply(e)
		}
	}
}

func (d *diagnosis) compare(report *Report) {
	for _, e := range d.expected.matching(">") {
		switch {
		case e.Lost:
			if !d.Documents || d.lacks(e) {
				d.lost = append(d.lost, e)
			}
		case !d.lacks(e):
		case e.Copy != nil:
			d.shrunk = true
			d.restorable = append(d.restorable, e)
			report.Restorable = append(report.Restorable, e.Subject)
		default:
			d.shrunk = true
			d.lost = append(d.lost, e)
			report.Lost = append(report.Lost, e.Subject)
		}
	}
}
