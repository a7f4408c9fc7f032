package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// Retries and hedging follow gRFC A6, "Summary of Retry and Hedging Logic".

// failed handles an attempt that failed with a retryable status. pushback is the server's retry hint.
func (c *caller) failed(o owner, x *call, s Status, pushback engine.Duration, now engine.Time, out *engine.Out) {
	p := &c.Params
	c.spend()
	x.Failures++
	x.InDoubt = x.InDoubt || x.WriteSent && s != statusExhausted
	may := pushback >= 0 && c.budgetAllows()
	switch {
	case x.Ask.Method == subscribe && x.Ask.First > 1:
		// gRPC does not retry a stream after its first message. The subscriber resumes it instead.
	case p.Hedge > 0:
		c.hedgeAfterFailure(o, x, s, may, pushback, now, out)
	case !may || x.Failures >= p.Tries:
		if x.Failures < p.Tries {
			why := "its retry budget is exhausted"
			if pushback < 0 {
				why = "the server's pushback forbids it"
			}
			out.NoteOne(narrated(x.No), "% does not retry call %: %.", c.ID, lives.Count(x.No), why)
		} else if x.Op != 0 && p.Tries > 1 {
			out.NoteOne(narrated(x.No), "% gives up on call % after % attempts.", c.ID, lives.Count(x.No), x.Attempts)
		}
		c.end(o, x, s, now, out)
	case pushback > 0:
		x.Pauses.Made, x.Pauses.Last = 0, 0
		c.pause(x, engine.Exactly(pushback), out)
	default:
		c.pause(x, x.Pauses.Next(p.backoff(), out), out)
	}
}

// hedgeAfterFailure sends the next hedge, immediately or after the pushback. It fails the call if no attempt is left or in flight.
func (c *caller) hedgeAfterFailure(o owner, x *call, s Status, may bool, pushback engine.Duration, now engine.Time, out *engine.Out) {
	more := may && x.Attempts < c.Params.Hedges
	switch {
	case more && pushback > 0:
		out.SetTimer(hedge{x.No}, pushback)
	case more:
		c.send(x, now, out)
	case x.Open == 0:
		c.end(o, x, s, now, out)
	default:
		out.CancelTimer(hedge{x.No})
	}
}

// hedge sends another attempt when the hedging delay ends, if the retry budget allows it.
func (c *caller) hedge(o owner, x *call, now engine.Time, out *engine.Out) {
	if c.budgetAllows() {
		out.NoteOne(narrated(x.No), "% has no response to call % yet, so it sends a hedged request.", c.ID, lives.Count(x.No))
		c.send(x, now, out)
	} else if x.Open == 0 {
		c.end(o, x, statusUnavailable, now, out)
	}
}

// token is one retry token, in thousandths.
const token = 1000

// budgetAllows reports whether retries and hedges are allowed: more than half of the tokens must remain.
func (c *caller) budgetAllows() bool {
	most := c.Params.MaxTokens
	return most == 0 || c.spent < most*token/2
}

func (c *caller) spend() {
	if c.Params.MaxTokens > 0 {
		c.spent = min(c.Params.MaxTokens*token, c.spent+token)
	}
}

func (c *caller) earn() {
	if c.spent > 0 {
		c.spent = max(0, c.spent-int(c.Params.TokenRatio)*token/1_000_000)
	}
}
