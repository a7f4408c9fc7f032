package main

import (
	"bytes"
	"encoding/json"
)

const lowercase = "lowercase"

// echo returns whatever it is sent (challenge 1).
func echo(n *node, bug string) {
	handle(n, "echo", func(r struct{ Echo json.RawMessage }) (fields, error) {
		if bug == lowercase {
			r.Echo = bytes.ToLower(r.Echo)
		}
		return fields{"echo": r.Echo}, nil
	})
}
