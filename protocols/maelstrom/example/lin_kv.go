package main

import "encoding/json"

const cachedReads = "cached-reads"

// A kvRequest is a read, write or cas. Keys and values can be any JSON.
type kvRequest struct{ Key, Value, From, To json.RawMessage }

// linKV is a proxy for the lin-kv service. It is linearizable because the service is, and each operation takes effect
// there between the client's request and the reply. The service's errors go back to the client with their codes, such as
// 20 for a missing key and 22 for a failed compare-and-set.
func linKV(n *node, bug string) {
	cache := map[string]json.RawMessage{} // the last value that this node saw in each key; only the bug reads it

	handle(n, "read", func(r kvRequest) (fields, error) {
		if value, cached := cache[string(r.Key)]; cached && bug == cachedReads {
			return fields{"value": value}, nil // another node may have changed the key since
		}
		reply, err := n.call("lin-kv", fields{"type": "read", "key": r.Key})
		if err != nil {
			return nil, err
		}
		body, err := decode[struct{ Value json.RawMessage }](reply)
		if err != nil {
			return nil, err
		}
		cache[string(r.Key)] = body.Value
		return fields{"value": body.Value}, nil
	})

	handle(n, "write", func(r kvRequest) (fields, error) {
		_, err := n.call("lin-kv", fields{"type": "write", "key": r.Key, "value": r.Value})
		if err == nil {
			cache[string(r.Key)] = r.Value
		}
		return nil, err
	})

	handle(n, "cas", func(r kvRequest) (fields, error) {
		_, err := n.call("lin-kv", fields{"type": "cas", "key": r.Key, "from": r.From, "to": r.To})
		if err == nil {
			cache[string(r.Key)] = r.To
		}
		return nil, err
	})
}
