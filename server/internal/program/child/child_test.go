package child

import (
	"context"
	"encoding/gob"
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	if !Is() {
		os.Exit(m.Run())
	}
	os.Exit(Serve(os.Stdin, os.Stdout, func(job string, send func(string)) error {
		send("started")
		switch job {
		case "wait":
			select {}
		case "panic":
			panic("broken")
		case "exit":
			os.Exit(0)
		}
		return nil
	}))
}

func TestRunDeliversRepliesAndSaysWhyAChildStopped(t *testing.T) {
	for job, want := range map[string]string{"finish": "", "panic": "(exit status 2) panic: broken", "exit": "ended unexpectedly"} {
		var got string
		err := Run(t.Context(), "any", Default, job, func(reply string) { got += reply })
		why, _ := errors.AsType[Stopped](err)
		if got != "started" || (err == nil) != (want == "") || !strings.Contains(string(why), want) {
			t.Errorf("%s: got %q, %v", job, got, err)
		}
	}
}

func TestAChildThatNeverFinishesIsKilled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	if err := Run(ctx, "any", Default, "wait", func(string) { cancel() }); err != context.Canceled {
		t.Errorf("after a cancellation: got %v", err)
	}
	if err := Run(t.Context(), "any", Limits{50 * time.Millisecond, 100}, "wait", func(string) {}); err != Stopped("it exceeded the time limit of 50ms") {
		t.Errorf("got %v", err)
	}
}

func TestAChildExitsWhenItsParentHasGone(t *testing.T) {
	var job strings.Builder
	if err := gob.NewEncoder(&job).Encode(request[string]{100, "wait"}); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env, cmd.Stdin = append(os.Environ(), variable+"=1"), strings.NewReader(job.String())
	if err := cmd.Run(); cmd.ProcessState.ExitCode() != exitOrphaned {
		t.Errorf("got %v", err)
	}
}
