// Command realtest runs scenarios on real servers and compares the results with the simulator's.
// web/docs/contributors/real-programs.md explains how to use it.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"quorumlab/protocols/realtest/internal/suite"
	"quorumlab/protocols/realtest/internal/tools"
)

// recordedRuns is how many times a scenario runs when it is recorded.
const recordedRuns = 5

func main() {
	suite.Sandboxed(systems())
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "realtest:", err)
		os.Exit(1)
	}
}

func run() error {
	root, err := filepath.Abs("../..")
	if err != nil {
		return err
	}
	o := suite.Options{Root: root, Out: os.Stdout}
	only := flag.String("only", "", "comma-separated systems, protocols or scenarios, such as rabbitmq,etcd/dies,'etcd/sandbox-*' (default all)")
	toolsDir := flag.String("tools", filepath.Join(root, "build", "real", "tools"), "directory in which to install the programs")
	flag.BoolVar(&o.Record, "record", false, "store the results instead of checking them against the stored ones")
	flag.IntVar(&o.Runs, "runs", 0, "runs of each scenario (default 1, or 5 with -record)")
	flag.IntVar(&o.Parallel, "parallel", 4, "clusters that run at once")
	flag.BoolVar(&o.Verbose, "v", false, "log each line and operation as it happens")
	flag.Parse()
	switch _, err := os.Stat(filepath.Join(root, "protocols", "realtest")); {
	case err != nil:
		return errors.New("run this command in protocols/realtest, or use make real")
	case flag.NArg() > 0:
		return fmt.Errorf("unexpected argument %q; select scenarios with -only", flag.Arg(0))
	case o.Parallel < 1 || o.Runs < 0:
		return errors.New("-parallel and -runs must be at least 1")
	case o.Runs == 0 && o.Record:
		o.Runs = recordedRuns
	case o.Runs == 0:
		o.Runs = 1
	}
	dir, err := filepath.Abs(*toolsDir)
	if err != nil {
		return err
	}
	o.Tools, o.Only = tools.Dir(dir), strings.FieldsFunc(*only, func(r rune) bool { return r == ',' || r == ' ' })
	if err := os.Setenv("PATH", os.Getenv("PATH")+":/usr/sbin:/sbin"); err != nil { // for ip
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	return suite.Run(ctx, systems(), o)
}
