package realkeys

import "testing"

func TestAListFindsItsOwnKeys(t *testing.T) {
	for _, c := range []struct {
		list      List
		key, want string
	}{
		{KafkaBroker, "log.dirs", "log.dirs"},
		{KafkaBroker, "LOG_DIRS", "log.dirs"},
		{KafkaBroker, "linger.ms", ""},
		{KafkaTopic, "retention.ms", "retention.ms"},
		{KafkaProducer, "linger.ms", "linger.ms"},
		{KafkaConsumer, "enable.auto.commit", "enable.auto.commit"},
		{Cassandra, "max_hint_window_in_ms", "max_hint_window_in_ms"},
		{PostgreSQL, "DateStyle", "datestyle"},
		{PostgreSQL, "transaction_timeout", "transaction_timeout"},
		{ZooKeeper, "server.3", "server.3"},
		{ZooKeeper, "server.", ""},
		{RabbitMQ, "listeners.tcp.default", "listeners.tcp.default"},
		{Etcd, "PRE_VOTE", "pre-vote"},
		{Etcd, "", ""},
	} {
		if got := c.list.Find(c.key); got != c.want {
			t.Errorf("Find(%q) = %q, want %q", c.key, got, c.want)
		}
		if got, want := c.list.Has(c.key), c.key == c.want && c.key != ""; got != want {
			t.Errorf("Has(%q) = %v, want %v", c.key, got, want)
		}
	}
}
