package parts

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/kafka"
	"quorumlab/protocols/models/payments"
	"quorumlab/protocols/models/replication"
)

// A Trail says what a server's disk writes mean, for following a request. Without one, a write that has the request's ID "stores" it.
type Trail struct {
	// Stored describes a write as a verb phrase about "it": "appends it to partition 0 at offset 489". It returns "" for one that is no step.
	Stored func(w Write) string
	// Log names a replicated log, given its key on the disk: "partition 0". Truncating such a log discards records. Other logs, for
	// which it returns "", are truncated once their records are safe elsewhere.
	Log func(key string) string
	// Leads lists the keys of the replicated logs that a server leads after an input. known is false if the input doesn't change that.
	Leads func(self engine.NodeID, server engine.Node, input any) (keys []string, known bool)
	// Duplicates is a phrase of the note in which a server says that a request has taken effect once more.
	Duplicates string
}

// A Write is a record that a server has appended to a log on its disk, or a value that it has written there.
type Write struct {
	ID         string // of the request that it contains
	Key        string
	Index      int // in the log
	Input      any // of the step that wrote it
	FromClient bool
}

func kafkaTrail() Trail {
	const logPrefix = "log "
	name := func(key string) string { return "partition " + strings.TrimPrefix(key, logPrefix) }
	return Trail{Log: name,
		Stored: func(w Write) string {
			at := name(w.Key) + " at offset " + strconv.Itoa(w.Index)
			switch produce, leads := w.Input.(kafka.Produce); {
			case !leads:
				return "replicates it to " + at
			case produce.Acks == "1":
				return "appends it to " + at + ", and acknowledges it without waiting for a follower (`acks=1`)"
			}
			return "appends it to " + at
		},
		Leads: func(self engine.NodeID, _ engine.Node, input any) (keys []string, known bool) {
			metadata, known := input.(kafka.PartitionChangeRecord)
			if r, ok := input.(kafka.BrokerRegistrationResponse); ok && r.Error == "" {
				metadata, known = r.Metadata, true
			}
			for i := range metadata.Partitions {
				if metadata.Partitions[i].Leader.ID == self {
					keys = append(keys, logPrefix+strconv.Itoa(i))
				}
			}
			return keys, known
		}}
}

func cassandraTrail() Trail {
	return Trail{Stored: func(w Write) string {
		if strings.HasPrefix(w.Key, "hints ") {
			return "stores a hint with it, for a replica that has not responded"
		}
		return "writes it to its commit log and memtable"
	}}
}

func replicationTrail() Trail {
	log, leading := []string{"log"}, map[string]bool{}
	for _, s := range replication.Protocol.Statuses {
		leading[s.Name] = s.Shape == engine.Double
	}
	return Trail{Log: func(string) string { return "the log" },
		Stored: func(w Write) string {
			if w.FromClient {
				return "appends it to the log as record " + strconv.Itoa(w.Index+1)
			}
			return "replicates it as record " + strconv.Itoa(w.Index+1)
		},
		Leads: func(_ engine.NodeID, server engine.Node, _ any) ([]string, bool) {
			if leading[engine.Look(server, true).Status] {
				return log, true
			}
			return nil, true
		}}
}

func paymentsTrail() Trail {
	return Trail{Duplicates: " again, as ", Stored: func(w Write) string {
		if _, refunds := w.Input.(payments.CreateRefund); refunds {
			return "records the result of its refund"
		}
		return "accepts a charge for it, and sends that to the card network"
	}}
}
