package answer_test

import (
	"fmt"
	"reflect"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/saga"
	"quorumlab/protocols/sim"
)

// committedInSaga looks up the order with the number Index in a node's own records. Item says what the record must show.
func committedInSaga(run *sim.Recording, c engine.Claim) bool {
	w, err := run.Seek(sim.EventID(c.At.Event))
	if err != nil {
		panic(err)
	}
	node, exists := w.Node(c.Node)
	slot := slices.Index(w.Global().IDs, c.Node)
	if !exists || node.Flags&sim.FlagRemoved != 0 || node.Flags&sim.FlagCrashed != 0 && w.DiskAt(slot).Empty() {
		return false
	}
	state := reflect.ValueOf(w.LastEngine(slot)).Elem()
	records := state.FieldByName("Deeds")
	if node.Role.Name == "orders" {
		records = state.FieldByName("Jobs")
	}
	for _, record := range records.Seq2() {
		if int64(record.FieldByName("Order").Interface().(saga.Order).N) != c.Index {
			continue
		}
		switch c.Item {
		case "placed":
			return true
		case "committed":
			return record.FieldByName("Done").Int() > 0
		case "compensated":
			return record.FieldByName("Amended").Int() > 0
		case "rejected":
			return record.FieldByName("Says").Interface() == saga.Refused
		}
		return fmt.Sprint(record.FieldByName("Phase")) == c.Item
	}
	return false
}
