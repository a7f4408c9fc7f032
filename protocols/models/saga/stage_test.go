package saga

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsEachServicesCompensation(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/shipping-refuses.txt", -1)
	stagetest.Shows(t, s, "n1", "Order service orchestrator · saga log o1 canceled",
		"Steps run forward Charge $40 done at 35 ms[committed] Reserve a chair done at 56 ms[committed] Ship rejected: truck is full[outlined]",
		"Compensations run in reverse Refund $40 done at 134 ms[caution] Release the chair done at 107 ms[caution] nothing to undo")
	stagetest.Shows(t, s, "n2", "o1 charged[committed] refunded[caution]", "collected $0")
	stagetest.Shows(t, s, "n3", "o1 reserved[committed] released[caution]", "chairs in stock 1")
	stagetest.Shows(t, s, "n4", "o1 rejected[outlined]")
}

func TestTheStageShowsARefundThatIsDue(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster saga customer=1 credit=200 chairs=10 places=2 again=200ms latency=50ms\n"+
		"command c1 buy\nrun 1s\ncommand c1 buy\nrun 1s\ncommand c1 buy\nrun 480ms\n")
	stagetest.Shows(t, s, "c1", "card balance −$120", "o2 shipped −$40", "o3 not shipped −$40", "o3 refund due[doubt] +$40", "Owed $40")
	stagetest.Shows(t, s, "n1", "Compensations run in reverse Refund $40 sent, no reply yet[doubt] Release the chair done at 2.45 s[caution] nothing to undo")
}

func TestAChoreographedOrderIsPiecedTogetherFromTheServices(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/amends-by-events.txt", 90*engine.Millisecond)
	stagetest.Shows(t, s, "n3", "o1 reserved[committed] released[caution]", "outbox StockReleased")
	stagetest.Shows(t, s, "@order", "Compensations run in reverse Refund $40 waits for an event[doubt] Release the chair done at 77 ms[caution] nothing to undo")
}
