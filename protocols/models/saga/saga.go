package saga

import "quorumlab/protocols/engine"

// Protocol declares all that the kernel, the search, the page and the tests need to know.
var Protocol = engine.Protocol{
	Name:  "saga",
	Title: "Saga",
	About: "An order runs as a sequence of local transactions in several services, and compensating transactions undo the earlier steps if one is rejected. " +
		"No locks are held between steps, so intermediate states are visible. Garcia-Molina and Salem, Sagas, 1987.",
	RealKeys: []engine.RealKeys{
		{System: "Temporal", Names: "InitialInterval BackoffCoefficient NonRetryableErrorTypes", Advice: "resend sets a fixed interval between attempts, and a rejection is never retried"},
		{System: "Debezium", Names: "route.by.field table.field.event.key"},
	},
	Roles: []engine.Role{
		{Name: "orders", Letter: 'n', Min: 1, Default: 1, Max: 1, Help: "accepts orders, and acts as the orchestrator in an orchestrated saga", NoAdd: fixedServices,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &orders{Config: c} })},
		service1("payment", "charges and refunds cards"),
		service1("inventory", "reserves and releases chairs"),
		service1("shipping", "ships parcels", Truck{}),
		{Name: "customer", Letter: 'c', Min: 0, Default: 2, Max: 9, Help: "orders a chair, cancels an order or checks the stock", Commands: []any{Buy{}, Cancel{}, Look{Item: "chairs"}}, Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &customer{Config: c} })},
	},
	Params:     defaults(),
	Messages:   []any{Request{}, Reply{}, Event{}, Ack{}, PlaceOrder{}, CancelOrder{}, OrderOver{}, StockRequest{}, StockReply{}},
	Timers:     []any{again{}, relay{}, retry{}, reread{}},
	Results:    []any{Bought{}, Cancelled{}, TakenBack{}, Stock{}, Failing{}, Denied{}, truckChanged{}},
	Facts:      []any{Amended{}},
	Invariants: invariants(),
	Monitors:   monitors(),
	Goals:      goals(),
	Audit:      engine.Audit{Lost: lostOrders, Duplicated: duplicatedOrders, FailedButApplied: uncompensatedOrders},
	Explore:    exploration(),
	Decisions:  decisions(),
	Roleplay:   roleplay(),

	Stage:    stage,
	Answer:   answer,
	Sandbox:  sandbox(),
	Layout:   engine.Star,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
	Spans:    spans(),
}

const fixedServices = "each service has one instance, at a fixed address"

// service1 is the role of one service.
func service1(name, help string, commands ...any) engine.Role {
	return engine.Role{Name: name, Letter: 'n', Min: 1, Default: 1, Max: 1, Help: help, NoAdd: fixedServices, Commands: append([]any{Fail{}}, commands...),
		New: engine.New(func(c engine.Config[Params]) engine.Node { return &service{Config: c} })}
}

// exploration is one order that Shipping refuses, with a crash of anybody at any point.
func exploration() engine.Exploration {
	p := defaults()
	p.Places = 0
	return engine.Exploration{
		Counts: map[byte]int{'n': 4, 'c': 1},
		Params: p,
		Commands: func([]engine.NodeID) []engine.Asked {
			return []engine.Asked{{To: engine.ID('c', 1), Event: Buy{}}}
		},
		Faults: engine.Faults{Crashes: 1, Timeouts: 2},
	}
}
