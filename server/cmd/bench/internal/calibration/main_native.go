//go:build !js

package main

// main does a fixed amount of work, for the benchmarks of native programs. It prints the result, so that the work can't be skipped.
func main() {
	var sum uint32
	for range 300 {
		sum += work()
	}
	println(sum)
}
