package compose_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const (
	auditOrders = "command people.1 audit of=order\nrun until=audited\n"
	briefAudit  = "command people.1 audit of=order wait=2s\nrun until=audited\n"
	shoppers    = "visitors people\n  on order\n    timeout 5s\n      ask api order\n  on audit\n    call db select key=$id\n"
	thenCharges = "    missing\n    else\n      call pay list order=$id\n"

	// queued has 20 orders pass through Kafka. Its worker's handler can be continued.
	queued = `system seed=1 latency=300us..700us
part log kafka broker=3 acks=all commit=after auto-offset-reset=earliest broker-session=2s broker-heartbeat=500ms initial-rebalance-delay=0ms
part db transactions
part pay payments
service api
  on order
    call log send $id key=$id
service worker
  on log
    call db sql "INSERT INTO orders VALUES ('$id', '100') ON CONFLICT DO NOTHING"
`
	twentyOrders = "at 2s load people.1 visit order every=100ms count=20\n"
)

func with(text string, pairs ...string) string { return strings.NewReplacer(pairs...).Replace(text) }

func throughRabbitMQ(settings string) string {
	head, rest, _ := strings.Cut(queued, "kafka")
	_, rest, _ = strings.Cut(rest, "\n")
	for _, key := range []string{"persistent=", "confirms="} {
		if !strings.Contains(settings, key) {
			settings += " " + key + "true"
		}
	}
	return head + "rabbitmq " + settings + "\n" + with(rest, "send $id key=$id", "publish job=$id")
}

func TestLateIsNotLost(t *testing.T) {
	const (
		workerDown = twentyOrders + "at 3050ms crash worker.1\nrun 3s\n"
		tenWait    = "expect lost = 0\nexpect still-waiting = 10\nexpect unchecked = 0\n"
		outbox     = `system seed=1 latency=300us..700us
part box transactions
part db transactions
service api
  on order
    call box insert key=$id value=new table=outbox
service worker
  every 10ms
    call box sql "SELECT id FROM outbox LIMIT 2"
    each 2 as=event
      call db sql "INSERT INTO orders VALUES ('$event', 'paid') ON CONFLICT DO NOTHING"
      call box sql "DELETE FROM outbox WHERE id = '$event'"
`
	)
	// The partition ends just after a retransmission, so the next one is seconds away.
	cutOff := func(machine string) string {
		return twentyOrders + "at 3050ms partition " + machine + " | log.n1\nat 9800ms heal\n"
	}
	slowCharges := queued + "    call pay charge order=$id amount=100 idempotency-key=$id\n"
	for name, text := range map[string]string{
		"the group rebalances after a crash": with(queued, "service worker", "service worker instances=2", "broker=3", "broker=3 partitions=2") + shoppers + workerDown +
			auditOrders + "expect lost = 0\nexpect still-waiting = 0\nexpect db.count = 20\n",
		"a backlog drains": with(slowCharges, "pay payments", "pay payments network-time=1s") + shoppers + thenCharges + twentyOrders + "run 3s\n" +
			auditOrders + "expect lost = 0\nexpect still-waiting = 0\nexpect pay.charges = 20\n",
		"a backlog outlasts the wait": with(slowCharges, "pay payments", "pay payments network-time=5s") + shoppers + thenCharges + twentyOrders + "run 3s\n" +
			auditOrders + "expect lost = 0\nexpect duplicated = 0\nexpect still-waiting = 11\nexpect pay.charges = 9\n",
		"in Kafka":     queued + shoppers + workerDown + briefAudit + tenWait,
		"in RabbitMQ":  throughRabbitMQ("") + shoppers + workerDown + briefAudit + tenWait,
		"in an outbox": outbox + shoppers + workerDown + briefAudit + tenWait,
		"in an outbox with a status": with(outbox, "outbox LIMIT", "outbox WHERE value = 'new' LIMIT", "DELETE FROM outbox", "UPDATE outbox SET value = 'sent'") +
			shoppers + workerDown + briefAudit + tenWait,
		"behind a consumer that has never committed": with(queued, "earliest", "latest max-poll-records=1", "  on log\n", "  on log\n    wait 1m\n") + shoppers + twentyOrders +
			"run 3s\n" + briefAudit + "expect lost = 0\nexpect still-waiting = 20\n",
		"in the buffer of a consumer that has acked": with(throughRabbitMQ("ack=auto"), "  on log\n", "  on log\n    wait 1m\n") + shoppers + twentyOrders +
			"run 3s\n" + briefAudit + "expect lost = 0\nexpect still-waiting = 20\n",
		"in a handler that its caller has given up on": "system\npart db transactions\nservice api\n  on order\n    try\n      timeout 10ms\n        ask worker store\n" +
			"service worker\n  on store\n    wait 4s\n    call db insert key=$id value=paid\n" + shoppers + twentyOrders + "run 3s\n" +
			auditOrders + "expect lost = 0\nexpect db.count = 20\n",
		"sent with acks=0 into a partition":         with(queued, "acks=all", "acks=0") + shoppers + cutOff("api.1") + auditOrders + "expect lost = 0\nexpect db.count = 20\n",
		"sent with confirms=false into a partition": throughRabbitMQ("confirms=false") + shoppers + cutOff("api.1") + auditOrders + "expect lost = 0\nexpect db.count = 20\n",
		"delivered with ack=auto into a partition":  throughRabbitMQ("ack=auto") + shoppers + cutOff("worker.1") + auditOrders + "expect lost = 0\nexpect db.count = 20\n",
		"a queue that is down leaves it open":       throughRabbitMQ("") + shoppers + workerDown + "crash log.n1\n" + briefAudit + "expect unchecked = 10\n",
		"a later audit finds what was waiting": throughRabbitMQ("") + shoppers + workerDown + briefAudit + tenWait + "restart worker.1\n" +
			auditOrders + "expect still-waiting = 0\nexpect lost = 0\n",
	} {
		t.Run(name, func(t *testing.T) { meetsExpectations(t, text) })
	}
}

func TestALossIsCountedWhileOthersWait(t *testing.T) {
	for name, text := range map[string]string{
		// The leader alone has o6 to o10.
		"in the same partition": with(queued, "acks=all", "acks=1") + shoppers + "at 1900ms crash worker.1\nat 2s load people.1 visit order every=100ms count=10\n" +
			"at 2550ms partition log.n1 | log.n2 log.n3\nat 3050ms crash log.n1\nat 3050ms heal\nrun 5s\n" + briefAudit + "expect lost = 5\nexpect still-waiting = 5\n",
		"in a queue that leads elsewhere": with(queued, "call db sql \"INSERT INTO orders VALUES ('$id', '100') ON CONFLICT DO NOTHING\"", "call pay charge order=$id amount=1") +
			shoppers + "at 1s crash worker.1\n" + twentyOrders + "run 3s\n" + briefAudit + "expect log.lag = 20\nexpect lost = 20\nexpect still-waiting = 0\n",
	} {
		t.Run(name, func(t *testing.T) { meetsExpectations(t, text) })
	}
}

func TestALossStaysCountedAfterALaterAudit(t *testing.T) {
	meetsExpectations(t, `system
part db transactions
visitors people
  on order
    work 1ms
  on refill
    call db insert key=$key value=paid
  on audit
    call db select key=$key
command people.1 visit order
run 1s
`+auditOrders+`expect lost = 1
command people.1 visit refill
run 1s
command people.1 audit of=refill
run until=audited
expect lost = 1
`+auditOrders+"expect db.count = 1\nexpect lost = 1\n")
}

// chargeFirst charges an order and then stores it. The database is down for the last 10 of its 20 orders.
const chargeFirst = `system seed=1 latency=300us..700us
part db transactions
part pay payments network-time=20ms
service api
  on order
    call pay charge order=$id amount=100
    call db sql "INSERT INTO orders VALUES ('$id', '$id') ON CONFLICT DO NOTHING"
visitors people
  on order
    retry 3
      timeout 2s
        ask api order
  on audit
    call db select key=$id
` + thenCharges + twentyOrders + "at 3050ms crash db.n1\nat 15s restart db.n1\nrun 5s\n" + auditOrders

func TestFailedRequestsAreAudited(t *testing.T) {
	for name, text := range map[string]string{
		"charged three times": chargeFirst + "expect pay.charges = 40\nexpect duplicated = 10\nexpect failed-but-applied = 10\nexpect lost = 0\n",
		"charged once":        with(chargeFirst, "amount=100", "amount=100 idempotency-key=$id") + "expect duplicated = 0\nexpect failed-but-applied = 10\n",
		"never charged":       with(chargeFirst, "    call pay charge", "    call db select key=$id\n    call pay charge") + "expect failed-but-applied = 0\nexpect unchecked = 0\n",
		"lost and charged twice": with(chargeFirst, "    call db sql", "    call pay charge order=$id amount=100\n    try\n      call db sql") +
			"expect lost = 10\nexpect duplicated = 20\nexpect failed-but-applied = 0\n",
		"another request's row is no effect": "system\npart db transactions\nservice api\n  on order\n    call db insert key=$key value=$id\n" +
			with(shoppers, "key=$id", "key=$key") + twentyOrders + "run 3s\n" + auditOrders + "expect success op=visit = 5%\nexpect failed-but-applied = 0\n",
	} {
		t.Run(name, func(t *testing.T) { meetsExpectations(t, text) })
	}
}

func TestOnlyACountMeansDuplicates(t *testing.T) {
	const upsert = `call db sql "INSERT INTO counters VALUES ('$id', 1) ON CONFLICT (id) DO UPDATE SET value = counters.value + 1"`
	for name, c := range map[string]struct{ write, read, option, want string }{
		"an amount":                     {"call store insert key=$id value=100", "call store select key=$id consistency=ALL", "", "0"},
		"an amount in an integer table": {"call db insert key=$id value=100 table=counters", "call db select key=$id table=counters", "", "0"},
		"a cached amount":               {"call cache incr key=hits\n    call cache set key=$id value=100", "call cache get key=$id", "", "0"},
		"a value declared a count":      {"call store insert key=$id value=2", "call store select key=$id consistency=ALL", " count=true", "3"},
		"a counter":                     {upsert + "\n    " + upsert, "call db select key=$id table=counters", "", "3"},
		"a counter that requests share": {with(upsert, "$id", "$key"), "call db select key=$key table=counters", "", "0"},
		"a cache's counter":             {"call cache incr key=$id\n    call cache incr key=$id", "call cache get key=$id", "", "3"},
		"a count of rows": {"call db insert key=a$id value=$id\n    call db insert key=b$id value=$id",
			`call db sql "SELECT count(*) FROM orders WHERE value = '$id'"`, "", "3"},
	} {
		for _, audit := range []string{c.read, "ask api lookup"} {
			t.Run(name, func(t *testing.T) {
				meetsExpectations(t, "system\npart db transactions\npart store cassandra node=3 write-consistency=QUORUM read-consistency=QUORUM\npart cache memcached\nservice api\n  on order\n    "+c.write+
					"\n  on lookup\n    "+c.read+"\n"+with(shoppers, "call db select key=$id", audit)+"at 2s load people.1 visit order every=100ms count=3\nrun 1s\n"+
					with(auditOrders, "of=order", "of=order"+c.option)+"expect success op=visit = 100%\nexpect lost = 0\nexpect duplicated = "+c.want+"\n")
			})
		}
	}
}

func recordingOf(t *testing.T, text string) *sim.Recording {
	t.Helper()
	res, err := scenario.Run(mustCompile(t, text))
	if err != nil {
		t.Fatal(err)
	}
	return res.Branches[0].Recording()
}

func TestFollowSaysWhatTheAuditFound(t *testing.T) {
	for _, c := range []struct{ text, count, outcome, lastStep string }{
		{queued + shoppers + twentyOrders + "at 3050ms crash worker.1\nrun 3s\n" + briefAudit, "waiting",
			"o11 was confirmed, and the audit found it still waiting in partition 0 of log.", "still waiting in partition 0 of log"},
		{chargeFirst, "duplicated", "o11 failed, but took effect 3 times.", "took effect 3 times"},
		{with(chargeFirst, "retry 3", "retry 1"), "applied", "o11 failed, but it is still charged at pay, and missing from db.", "audits it, and finds that it"},
	} {
		rec := recordingOf(t, c.text)
		results, _ := inspect.ResultsOf(rec.Head(), nil)
		id := "none"
		for _, count := range results.Counts {
			if count.Name == c.count && len(count.IDs) == 10 {
				id = count.IDs[0]
			}
		}
		journal, _ := inspect.NewJournal(rec)
		path, err := journal.Path(id, rec.Head().Count())
		if err != nil {
			t.Fatalf("%s: %v", c.count, err)
		}
		if last := path.Steps[len(path.Steps)-1].Text; path.Outcome != c.outcome || !strings.Contains(last, c.lastStep) || path.Harmed != (c.count != "waiting") {
			t.Errorf("%s: the outcome is %q (harmed: %v), and the last step is %q", c.count, path.Outcome, path.Harmed, last)
		}
	}
}
