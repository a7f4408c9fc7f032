package check

import (
	"fmt"

	"quorumlab/protocols/internal/trace"
)

// swaps reports whether the operation is a cas that succeeded.
func (o *registerOp) swaps() bool { return o.Outcome == trace.OK && o.Type() == "cas" }

// describe says what the node told its client, with the verb in the present and in the past tense.
func (o *registerOp) describe() (present, past, rest string) {
	seen, sets := shorten(o.seen), shorten(o.sets)
	switch {
	case o.differs:
		return "rejects", "rejected", fmt.Sprintf("a cas of key %s from %s with error 22 (the value differs)", o.key, seen)
	case o.tests && o.seen == registerUnset:
		return "reports", "reported", fmt.Sprintf("that key %s does not exist", o.key)
	case o.Type() == "read":
		return "returns", "returned", fmt.Sprintf("%s for a read of key %s", seen, o.key)
	case o.Type() == "cas":
		return "accepts", "accepted", fmt.Sprintf("a cas of key %s from %s to %s", o.key, seen, sets)
	}
	return "acknowledges", "acknowledged", fmt.Sprintf("a write of %s to key %s", sets, o.key)
}

// past says what the node did, to follow its name or "had".
func (o *registerOp) past() string {
	_, verb, rest := o.describe()
	return verb + " " + rest
}

// cite points at the response, or at the request if its outcome is unknown.
func (o *registerOp) cite() trace.Citation {
	verb, _, rest := o.describe()
	if o.Outcome == trace.Info {
		return sent(o.Request, "%s sends %s %s, and never learns its outcome.", o.Client, o.Node, rest)
	}
	return sent(o.Response, "%s %s %s.", o.Node, verb, rest)
}
