package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/schema"
)

// Others lists the other protocols that can run a scenario, each with the adapted text. If a protocol is named, it lists only that
// one, or returns why it can't run the scenario.
func (b module) Others(r *schema.Request) (*schema.OthersResponse, error) {
	script, err := scenario.Parse(r.Body, b.lookup)
	if err != nil {
		return nil, err
	}
	found := map[*engine.Protocol]*scenario.Script{}
	if len(r.Args) > 0 {
		p := b.lookup(r.Args[0])
		if p == nil {
			return nil, say.Errorf("others: this module has no protocol %s", engine.Quote(r.Args[0]))
		}
		if found[p], err = script.In(p); err != nil {
			return nil, err
		}
	} else {
		for _, p := range b.protocols {
			if there, err := script.In(p); err == nil && p != script.Cluster.Protocol {
				found[p] = there
			}
		}
	}
	out := &schema.OthersResponse{}
	for _, p := range b.protocols {
		if there := found[p]; there != nil {
			out.Protocols = append(out.Protocols, schema.Translation{Name: p.Name, Title: p.Title, Text: there.String()})
		}
	}
	return out, nil
}
