package simtest_test

import "testing"

// Go gives an example no *testing.T, so this test runs it. It is in a separate file because the documentation shows an
// example's whole file only if that has no tests.
func TestTheExampleChargesARetriedOrderOnce(test *testing.T) {
	t = test
	ExampleRun()
}
