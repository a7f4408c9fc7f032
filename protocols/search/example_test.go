package search_test

import (
	"context"
	"fmt"
	"log"

	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/search"
)

// Model-check Lamport's mutual exclusion with two processes. In a test, call [Exhaustive] instead.
func Example() {
	s, err := search.New(&mutex.Protocol, search.Options{Counts: map[byte]int{'n': 2}})
	if err != nil {
		log.Fatal(err)
	}
	s.Run(context.Background())
	r := s.Result()
	fmt.Printf("%d states, exhausted: %t, violated: %t\n", r.Distinct, r.Exhausted, r.Violation != nil)
	// Output:
	// 69 states, exhausted: true, violated: false
}

// Inject a bug, and print the shortest counterexample as a scenario that "quorumlab run" replays.
func ExampleSearch_Scenario() {
	params := mutex.Protocol.Params.(mutex.Params)
	params.NoReplies = true
	s, err := search.New(&mutex.Protocol, search.Options{Counts: map[byte]int{'n': 2}, Params: params})
	if err != nil {
		log.Fatal(err)
	}
	s.Run(context.Background())
	text, err := s.Scenario()
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(text)
	// Output:
	// cluster mutex nodes=2 no-replies=true seed=1
	// manual n1 on
	// manual n2 on
	// at 20ms command n1 acquire
	// at 40ms#1 command n2 acquire
	// expect violated mutual-exclusion
}
