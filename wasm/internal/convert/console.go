package convert

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/schema"
)

func console(c *engine.Console) schema.StageConsole {
	out := schema.StageConsole{Node: c.Node.String(), Title: engine.Plain(c.Title), Note: engine.Plain(c.Note), Ink: c.Ink, Prompt: engine.Plain(c.Prompt),
		Busy: engine.Plain(c.Busy), Action: c.Action, Next: c.Next,
		Queued: schema.Map(c.Queued, plainLines), Examples: schema.Map(c.Examples, plainLines)}
	for _, l := range c.Lines {
		out.Lines = append(out.Lines, schema.ConsoleLine{Prompt: engine.Plain(l.Prompt), Text: plainLines(l.Text), Error: l.Error})
	}
	return out
}

// plainLines is like [engine.Plain], but keeps line breaks and tabs, which a console can show.
func plainLines(text string) (plain string) {
	for {
		i := strings.IndexAny(text, "\n\t")
		if i < 0 {
			return plain + engine.Plain(text)
		}
		plain, text = plain+engine.Plain(text[:i])+text[i:i+1], text[i+1:]
	}
}
