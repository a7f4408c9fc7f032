package bridge

import (
	"errors"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/export"
)

// exportMaxMB limits an export, because the request has no budget, and the module holds several copies of the text.
const exportMaxMB = 16

// exportRun writes the branch shown in another tool's format.
func (s *session) exportRun(d *doc, args []string) error {
	if len(args) == 0 {
		return errors.New("export: expected a format")
	}
	from, err := option(args, "from=", 0, 1<<53, 0)
	if err != nil {
		return err
	}
	until, err := option(args, "to=", 0, 1<<53, 1<<53)
	if err != nil {
		return err
	}
	start, err := option(args, "start=", 0, 1<<53, 0)
	if err != nil {
		return err
	}
	var text strings.Builder
	to := engine.Time(until)
	sum, err := export.Write(&text, s.rec, export.Format(args[0]), export.Options{From: engine.Time(from), To: &to, MaxMB: exportMaxMB,
		Start: int64(start), NoHeartbeats: slices.Contains(args, "no-heartbeats")})
	if err != nil {
		return err
	}
	d.ksource("text", text.String())
	d.kint("from", int64(sum.From))
	d.kint("to", int64(sum.To))
	d.kint("events", int64(sum.Events))
	d.kint("of", int64(sum.Of))
	d.kopt("limit", sum.Limit)
	d.kopt("warning", sum.Warning)
	return nil
}
