// This program prints results that depend on each way in which Go leaves a function and resumes it. The test adds generated.go.
package main

import (
	"iter"
	"runtime"
	"sync"
)

func main() {
	println("recovered", recovered(0), recovered(1), recovered(2), recovered(3), recovered(4))
	println("deferred in a loop", deferredInLoop(5))
	println("stack growth", grow(5000))
	println("channels", pipeline(200))
	println("iterators", iterators())
	println("goexit", exited())
	println("collection", collected(50))

	results := make([][inputs]uint32, len(generated))
	var all sync.WaitGroup
	for i, f := range generated {
		for x := range inputs {
			all.Go(func() { results[i][x] = f(uint32(x)) }) // a new goroutine has a small stack
		}
	}
	all.Wait()
	for i, r := range results {
		for x, result := range r {
			println("generated", i, x, result)
		}
	}
}

// inputs is the number of arguments that each generated function is called with.
const inputs = 8

var (
	nothing *uint32
	zero    uint32
	empty   []uint32
)

//go:noinline
func recovered(kind int) (n uint32) {
	defer func() {
		runtime.Gosched()
		if recover() != nil {
			n += 100
		}
	}()
	for n = 1; n < 10; n++ {
		switch {
		case n < 3:
			runtime.Gosched()
		case kind == 0:
			n += *nothing
		case kind == 1:
			n /= zero
		case kind == 2:
			n += empty[n]
		case kind == 3:
			panic("on purpose")
		}
	}
	return n
}

//go:noinline
func deferredInLoop(count int) (n int) {
	for i := range count {
		defer func() {
			if n = 10*n + i; recover() != nil && i > 2 {
				panic("again")
			}
		}()
	}
	panic("first")
}

//go:noinline
func grow(depth uint32) uint32 {
	var frame [24]uint32
	for i := range frame {
		if frame[i] = depth * uint32(i); depth > 0 && i == 7 {
			frame[i] += grow(depth - 1)
		}
	}
	return frame[7] ^ frame[depth%24]
}

//go:noinline
func pipeline(count int) (sum int) {
	odd, even := make(chan int), make(chan int)
	go func() {
		defer close(odd)
		for i := range count {
			if i%2 == 1 {
				odd <- i
			} else {
				even <- i
			}
		}
	}()
	for {
		select {
		case n, ok := <-odd:
			if !ok {
				return sum
			}
			sum = (3*sum + n) % 1_000_003
		case n := <-even:
			sum -= n
		}
	}
}

func naturals(yield func(int) bool) {
	for n := 0; yield(n); n++ {
		runtime.Gosched()
	}
}

//go:noinline
func iterators() (sum int) {
	next, stop := iter.Pull(naturals)
	defer stop()
outer:
	for a := range naturals {
		defer func() { sum = 2*sum + a }()
		for b := range naturals {
			c, _ := next()
			if sum += a*b + c; a == 6 {
				break outer
			} else if b > a {
				continue outer
			}
		}
	}
	return sum
}

//go:noinline
func exited() int {
	done := make(chan int)
	go func() {
		n := 0
		defer func() { done <- n }()
		for ; ; n++ {
			if n == 9 {
				runtime.Goexit()
			}
		}
	}()
	return <-done
}

type list struct {
	next  *list
	value int
}

//go:noinline
func collected(count int) (sum int) {
	var head *list
	for i := range count {
		if head = (&list{head, i}); i%10 == 0 {
			runtime.GC()
		}
	}
	for ; head != nil; head = head.next {
		sum += head.value
	}
	return sum
}
