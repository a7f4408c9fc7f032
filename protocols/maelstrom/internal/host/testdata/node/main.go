// Command node is the program that the host's tests run, as a guest and as a process. It runs one command from each line of input.
// With the argument "busy" it polls for input without ever waiting.
package main

import (
	"bufio"
	"bytes"
	crypto "crypto/rand"
	"fmt"
	"math/rand/v2"
	"os"
	"os/signal"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"
)

func main() {
	busy := len(os.Args) > 1 && os.Args[1] == "busy"
	for buffer := make([]byte, 100); busy; {
		if n, _ := syscall.Read(0, buffer); n > 0 {
			os.Stdout.Write(buffer[:n])
		}
	}
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 16<<20)
	for lines.Scan() {
		name, argument, _ := strings.Cut(lines.Text(), " ")
		run(name, argument)
	}
}

func run(name, argument string) {
	number, _ := strconv.Atoi(argument)
	duration, _ := time.ParseDuration(argument)
	switch name {
	case "echo":
		fmt.Println(argument)
	case "log":
		fmt.Fprintln(os.Stderr, argument)
	case "args":
		fmt.Printf("%q\n", os.Args[1:])
	case "settings":
		fmt.Println(os.Getenv("BATCH_DELAY"), os.Getenv(argument))
	case "env":
		fmt.Println(os.Getenv(argument))
	case "pwd":
		fmt.Println(os.Getwd())
	case "pid":
		fmt.Println(os.Getpid())
	case "now":
		fmt.Println(time.Now().UTC().Format("2006-01-02 15:04:05.000"))
	case "after":
		time.AfterFunc(duration, func() { fmt.Println("after", argument) })
	case "watch-clock":
		for start := time.Now(); time.Since(start) < duration; {
		}
		fmt.Println("done")
	case "random":
		printRandomness()
	case "signals":
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, os.Interrupt)
		runtime.Gosched()
		signal.Stop(signals)
		fmt.Println("done")
	case "flood":
		fmt.Println(strings.Repeat("x", number))
	case "flood-log":
		for range number / 1000 {
			os.Stderr.Write(bytes.Repeat([]byte("x"), 1000))
		}
		fmt.Fprint(os.Stderr, "end")
	case "spin":
		for {
		}
	case "gosched":
		for {
			runtime.Gosched()
		}
	case "exit":
		os.Exit(number)
	case "panic":
		panic(argument)
	case "allocate":
		fmt.Println(len(make([]byte, number)))
	case "write":
		path, text, _ := strings.Cut(argument, " ")
		fmt.Println(os.WriteFile(path, []byte(text), 0o666))
	case "read":
		text, err := os.ReadFile(argument)
		fmt.Println(string(text), err)
	case "grow":
		fmt.Println(os.Truncate("big", int64(number)))
	case "stat":
		info, _ := os.Stat(argument)
		fmt.Println(info.ModTime().UTC().Format(time.DateTime), info.Size())
	case "files":
		useFiles(uint64(number))
	default:
		runOnPlatform(name, argument)
	}
}

// printRandomness depends on map order, select, scheduling, garbage collection, the clock and both random generators.
func printRandomness() {
	ready, done := make(chan int), make(chan int)
	close(ready)
	for key := range map[int]bool{1: true, 2: true, 3: true, 4: true} {
		go func() {
			garbage := make([]byte, 3<<20+key)
			select {
			case <-ready:
				fmt.Println(key, rand.Int(), &garbage[0])
			case <-ready:
				fmt.Println(key, crypto.Text(), time.Now().UnixNano())
			}
			done <- 0
		}()
	}
	for range 4 {
		<-done
	}
}
