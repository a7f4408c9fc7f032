package compose_test

import (
	"fmt"
	"log"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/scenario"
)

// A system of three declarations takes one order.
func Example() {
	const text = `system seed=1
part db replication server=2
visitors people
  on order
    ask api order
service api
  on order
    call db put key=$id value=book

at 1s command people.1 visit order
run 1s
`
	script, err := scenario.Parse(text, compose.Lookup(nil))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(script.Cluster.Protocol.System.Machines)

	result, err := scenario.Run(script)
	if err != nil {
		log.Fatal(err)
	}
	for _, op := range result.Branches[0].Recording().Head().Ops() {
		_, confirmed := op.Out.(machine.Confirmed)
		fmt.Println(op.In.(machine.Visit).Route, "confirmed:", confirmed)
	}
	// Output:
	// [people.1 api.1 db.n1 db.n2]
	// order confirmed: true
}
