package scenario_test

import (
	"fmt"
	"log"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/twophase"
	"quorumlab/protocols/scenario"
)

// The coordinator of a two-phase commit crashes after sending Prepare, so the transfer never commits. A failed
// expectation is part of the result. Run returns an error only if it cannot run the scenario.
func Example() {
	// To find any built-in protocol by name, use all.Protocol.
	lookup := func(string) *engine.Protocol { return &twophase.Protocol }
	script, err := scenario.Parse(`cluster twophase nodes=3 latency=10ms
disk n2 accounts=alice:100
disk n3 accounts=bob:100
command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40
at 15ms crash n1
run 1s
expect total = 200
expect committed n2
`, lookup)
	if err != nil {
		log.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("passed:", result.OK())
	for _, failure := range result.Failures() {
		fmt.Println(failure)
	}
	// Output:
	// passed: false
	// line 8: expect committed n2 failed at 1015ms: n2's status is blocked
}

// An error names the line and the cause.
func ExampleParse() {
	lookup := func(string) *engine.Protocol { return &twophase.Protocol }
	_, err := scenario.Parse("cluster twophase\ncrsh n1\n", lookup)
	fmt.Println(err)
	// Output:
	// line 2, column 1: unknown action "crsh"; did you mean "crash"?
}
