package recording

// An Explanation is what a checker says about the failure that ends a recording. Each part is optional.
type Explanation struct {
	Title     string // replaces "assertion failed"; a few words in lower case, of at most TitleMax bytes
	Hint      string // what the evidence suggests is wrong
	Citations []Citation
}

// A Citation points at one end of a message.
type Citation struct {
	Message int    // its ID
	Landed  bool   // its arrival or loss is meant, and not its sending; the message is not in flight
	Text    string // one sentence, not empty
}

// Cite is the keyword of a citation. It also names the moment of one among a player's reasons.
const Cite = "cite"

// CitedStep returns the index of the step that a citation points at.
func (r *Recording) CitedStep(c Citation) int {
	if c.Landed {
		return r.Messages[c.Message-1].Landed
	}
	return r.Messages[c.Message-1].Sent
}

func (x *Explanation) append(b []byte) []byte {
	if x.Title != "" {
		b = append(appendText(append(b, "  title"...), x.Title), '\n')
	}
	if x.Hint != "" {
		b = append(appendText(append(b, "  hint"...), x.Hint), '\n')
	}
	for _, c := range x.Citations {
		end := "sent"
		if c.Landed {
			end = "landed"
		}
		b = appendWord(appendID(append(b, "  "+Cite...), "m", c.Message), end)
		b = append(appendText(b, c.Text), '\n')
	}
	return b
}

func (p *parser) explanationLine() {
	x, keyword := &p.Explanation, p.next("title, hint or cite")
	switch {
	case !p.failed:
		p.failf("unexpected %s; it must follow a fail, panic or abort line", keyword)
	case keyword == Cite:
		x.Citations = append(x.Citations, p.citation())
	case keyword == "title" && x.Title == "":
		x.Title = p.filled("the title")
	case keyword == "hint" && x.Hint == "":
		x.Hint = p.filled("the hint")
	default:
		p.failf("the failure already has a %s", keyword)
	}
	if len(x.Title) > TitleMax {
		p.failf("the title is longer than the limit of %d bytes", TitleMax)
	}
}

func (p *parser) citation() Citation {
	var c Citation
	c.Message = p.oldID("m", len(p.Messages))
	c.Landed = oneOf(&p.fields, "sent or landed", "sent", "landed") == "landed"
	c.Text = p.filled("the citation's sentence")
	switch {
	case p.err != nil:
	case len(p.Explanation.Citations) == CitationsMax:
		p.failf("a failure can have at most %d citations", CitationsMax)
	case p.CitedStep(c) == Pending:
		p.failf("m%d has not landed; cite it as sent", c.Message)
	}
	return c
}
