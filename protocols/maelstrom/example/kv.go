package main

// noCAS is a bug of the nodes that keep their state in a service.
const noCAS = "no-cas"

// A kv is a client of one of Maelstrom's key-value services, for values of type V.
type kv[V any] struct {
	node    *node
	service string // "lin-kv" or "seq-kv"
	initial V      // the value of a key that was never written
}

func (s kv[V]) read(key string) (V, error) {
	reply, err := s.node.call(s.service, fields{"type": "read", "key": key})
	if hasCode(err, codeKeyDoesNotExist) {
		return s.initial, nil
	}
	if err != nil {
		return s.initial, err
	}
	body, err := decode[struct{ Value V }](reply)
	return body.Value, err
}

func (s kv[V]) write(key string, value V) error {
	_, err := s.node.call(s.service, fields{"type": "write", "key": key, "value": value})
	return err
}

// cas is a compare-and-set. It fails with codePreconditionFailed if the key has any value other than from.
func (s kv[V]) cas(key string, from, to V) error {
	request := fields{"type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": true}
	_, err := s.node.call(s.service, request)
	return err
}
