// Findbrowser prints the path of the browser that the tests would use. If there is none, it prints installation
// advice on standard error and exits with status 1.
//
// Usage:
//
//	go run ./web/tests/internal/findbrowser [-full | -shell]
package main

import (
	"flag"
	"fmt"
	"os"

	"quorumlab/web/tests/internal/browserpath"
)

func main() {
	full := flag.Bool("full", false, "do not accept Chromium's headless shell")
	shell := flag.Bool("shell", false, "accept only the headless shell")
	flag.Parse()
	if flag.NArg() > 0 {
		fmt.Fprintf(os.Stderr, "findbrowser takes no arguments, but got %q. To choose a browser, set %s.\n",
			flag.Args(), browserpath.Env)
		os.Exit(2)
	}
	find := browserpath.Find
	if *full {
		find = browserpath.FindFull
	}
	if *shell {
		find = browserpath.FindShell
	}
	path, err := find()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(path)
}
