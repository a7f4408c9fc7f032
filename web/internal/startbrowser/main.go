// Command startbrowser starts the browser with a profile in the given folder, and prints the address of its DevTools endpoint. The browser
// runs until standard input is closed. It serves server/cmd/bench, which may not import package chromium.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/web/chromium"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "startbrowser:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) != 1 {
		return errors.New("usage: startbrowser PROFILE")
	}
	_, stop, err := chromium.Start(args[0])
	if err != nil {
		return err
	}
	defer stop()
	endpoint, err := os.ReadFile(filepath.Join(args[0], "DevToolsActivePort")) // the port, and the path on the next line
	if err != nil {
		return err
	}
	fmt.Println("ws://127.0.0.1:" + strings.Join(strings.Fields(string(endpoint)), ""))
	_, err = io.Copy(io.Discard, os.Stdin)
	return err
}
