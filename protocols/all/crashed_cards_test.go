package all

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/scenario"
)

// lastingStatuses are those that stay true after a crash, by protocol: a setting, what is on disk, or what other nodes believe.
var lastingStatuses = map[string]string{
	"bigtable": `memtables are gone`,
	"copysets": `\d+ chunks`,
	"envoy":    `round robin`,
	"gfs":      `metadata only`,
	"kafka":    `not yet fenced`,
	"quorum":   `newest`,
	"rabbitmq": `bound to .*`,
	"ring":     `ID \d+`,
	"rpc":      `HTTP, waits .*`,
	"rumor":    `susceptible`,
	"s3":       `\d+ objects`,
	"saga":     `o\d+ in progress`,
	"security": `no rejections`,
	"sharding": `map version \d+|\d+ keys`,
}

func TestACrashedNodeIsNotDrawnAtWork(t *testing.T) {
	eachSandbox(t, func(t *testing.T, script *scenario.Script) {
		p := script.Cluster.Protocol
		if p.Stage == nil {
			return
		}
		lasts := regexp.MustCompile("^(|" + lastingStatuses[p.Name] + ")$")
		for _, card := range cardsAfterCrashingAll(t, p) {
			if !lasts.MatchString(card.StatusText) {
				t.Errorf("%s has crashed, but is %q; use Card.Activity", card.End, card.StatusText)
			}
			if requests := card.Busy + card.Queued; requests > 0 {
				t.Errorf("%s has crashed, but has %d requests", card.End, requests)
			}
		}
	})
}

// cardsAfterCrashingAll warms up a sandbox, crashes every node, and returns the nodes' cards and their parts.
func cardsAfterCrashingAll(t *testing.T, p *engine.Protocol) (cards []*engine.Card) {
	text := fmt.Sprintf("%srun %v\n", p.Sandbox.Scenario, p.Sandbox.Warmup)
	for _, m := range stagetest.Text(t, p, text).Members {
		if !m.Down {
			text += fmt.Sprintf("crash %v\n", m.ID)
		}
	}
	for _, card := range stagetest.Text(t, p, text).Cards {
		if isInset := strings.HasPrefix(string(card.End), "@"); !isInset {
			cards = append(cards, card)
			cards = append(cards, card.Parts...)
		}
	}
	return cards
}
