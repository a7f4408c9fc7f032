package bridge

import (
	"errors"
	"slices"
	"strings"

	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/schema"
)

// exportMaxMB limits an export, because the request has no budget, and the module holds several copies of the text.
const exportMaxMB = 16

// Export returns the branch shown in another tool's format.
func (s *session) Export(r *schema.Request) (*schema.Exported, error) {
	if len(r.Args) == 0 {
		return nil, errors.New("export: expected a format")
	}
	from, err := option(r.Args, "from=", 0, 1<<53, 0)
	if err != nil {
		return nil, err
	}
	until, err := option(r.Args, "to=", 0, 1<<53, 1<<53)
	if err != nil {
		return nil, err
	}
	start, err := option(r.Args, "start=", 0, 1<<53, 0)
	if err != nil {
		return nil, err
	}
	var text strings.Builder
	to := engine.Time(until)
	sum, err := export.Write(&text, s.rec, export.Format(r.Args[0]), export.Options{From: engine.Time(from), To: &to, MaxMB: exportMaxMB,
		Start: int64(start), NoHeartbeats: slices.Contains(r.Args, "no-heartbeats")})
	if err != nil {
		return nil, err
	}
	return &schema.Exported{Text: schema.Source(text.String()), From: sum.From, To: sum.To, Events: sum.Events, Of: sum.Of,
		Limit: sum.Limit, Warning: sum.Warning}, nil
}
