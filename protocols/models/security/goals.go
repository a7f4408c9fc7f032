package security

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

type (
	userForm struct {
		User engine.NodeID `arg:"true" optional:"true"`
	}
	wordForm struct {
		Word string `arg:"true" help:"the text to look for, such as password" min:"1" max:"40"`
	}
	nodeForm struct {
		Node engine.NodeID `arg:"true" optional:"true"`
	}
	fileForm struct {
		User engine.NodeID `arg:"true"`
		File string        `arg:"true" help:"a file name, such as sysx/bill" min:"1" max:"40"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("paid", "how many payments were made from a user’s account; default: all accounts", func(g *engine.Global, f userForm) (n int64) {
			for _, p := range paidOf(g) {
				if f.User == 0 || f.User == p.User {
					n++
				}
			}
			return n
		}).Said("payments[ from {user}]").Labeled("payments"),
		engine.Measure("overheard", "how many plaintext packets captured by the attacker contain a word", func(g *engine.Global, f wordForm) (n int64) {
			for _, x := range engine.Each[*network](g) {
				for i := range x.seen {
					if b := x.seen[i].Body; isPlaintext(b) && (strings.Contains(describe(b), f.Word) || strings.Contains(releasedText(b), f.Word)) {
						n++
					}
				}
			}
			return n
		}).Said("packets that expose {word} to the attacker").Labeled("packets that expose a word").Aliased("exposed").Now(),
		engine.Measure("refused", "how many packets and requests a node has rejected; default: all nodes", func(g *engine.Global, f nodeForm) (n int64) {
			for i, id := range g.IDs {
				if p, is := g.Nodes[i].(interface{ refusals() int }); is && (f.Node == 0 || f.Node == id) {
					n += int64(p.refusals())
				}
			}
			return n
		}).Said("rejections[ by {node}]").Labeled("rejected requests").Aliased("rejected").Now(),
		engine.When("wrote", "whether a file was last written at a user’s request", func(g *engine.Global, f fileForm) bool {
			return slices.Contains(filesOf(g), File{f.File, f.User})
		}).Said("{file} was last written at {user}’s request / {file} was not last written at {user}’s request").Labeled("a file is written for a user"),
	}
}

func (c *endpoint) refusals() int { return c.refused }

// paidOf returns all payments, reading the disk if the service is down.
func paidOf(g *engine.Global) []Payment {
	for i, id := range g.IDs {
		if s, up := g.Nodes[i].(*payments); up {
			return s.paid
		} else if d := g.Disk(i); id.Letter() == 'p' && d != nil {
			return engine.Records[Payment](d, onDiskPaid)
		}
	}
	return nil
}

// filesOf returns all files, reading the disk if the service is down.
func filesOf(g *engine.Global) (all []File) {
	for i, id := range g.IDs {
		if s, up := g.Nodes[i].(*files); up {
			return s.files
		} else if d := g.Disk(i); id.Letter() == 'f' && d != nil {
			d.Get(onDiskFiles, &all)
		}
	}
	return all
}
