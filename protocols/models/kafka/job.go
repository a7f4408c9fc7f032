package kafka

// Job returns the record that the consumer is processing. It makes the consumer an [engine.Worker].
func (n *consumer) Job(timer any) (key, value string, ok bool) {
	if _, works := timer.(worked); !works || len(n.batch) == 0 {
		return "", "", false
	}
	return n.batch[0].Record.Key, n.batch[0].Record.Value, true
}
