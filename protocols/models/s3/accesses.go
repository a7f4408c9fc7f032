package s3

import (
	"quorumlab/protocols/engine"
)

// keyAccesses describes an operation for the consistency checkers and the audit. A listing reads whether each key with its prefix exists.
func keyAccesses(in, out any) []engine.Access {
	if _, refused := out.(engine.Refusal); refused {
		return nil
	}
	switch c := in.(type) {
	case Put:
		return []engine.Access{{Kind: engine.WriteAccess, Key: c.Key, Value: valueOf(c.Body)}}
	case Delete:
		return []engine.Access{{Kind: engine.WriteAccess, Key: c.Key}}
	case Get:
		if r, found := out.(Object); found {
			return []engine.Access{{Key: c.Key, Value: valueOf(r.Body)}}
		}
		return []engine.Access{{Key: c.Key}} // NoSuchKey, or no response
	case List:
		r, _ := out.(Keys)
		all := []engine.Access{{Key: c.Prefix, Prefix: true}}
		for _, key := range r.Keys {
			all = append(all, engine.Access{Kind: engine.ExistsAccess, Key: key})
		}
		return all
	}
	return nil
}

// valueOf distinguishes an empty body from a missing object, whose value is "".
func valueOf(body string) string {
	if body == "" {
		return "(empty)"
	}
	return body
}
