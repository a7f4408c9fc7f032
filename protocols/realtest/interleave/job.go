package main

import (
	"context"
	"fmt"
	"sync"
)

// A job is a number of runs to record.
type job struct {
	runs     int
	settings string                                 // for postgresql.conf
	overlap  bool                                   // the backends may use all CPUs
	prepare  func(context.Context, *recorder) error // runs once on each server, unless it is nil
	record   func(ctx context.Context, r *recorder, run int) error
}

// run returns the text of each run. The servers share nothing, since SSI's state is global to a server.
func (j job) run(ctx context.Context, bin string, servers int) ([]string, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	texts := make([]string, j.runs)
	var group sync.WaitGroup
	for first := range servers {
		group.Go(func() {
			if err := j.runShare(ctx, bin, first, servers, texts); err != nil {
				cancel(err)
			}
		})
	}
	group.Wait()
	return texts, context.Cause(ctx)
}

func (j job) runShare(ctx context.Context, bin string, first, stride int, texts []string) error {
	server, err := startServer(ctx, bin, j.settings, !j.overlap)
	if err != nil {
		return err
	}
	defer server.stop()
	r := &recorder{server: server}
	if err := r.connect(ctx); err != nil {
		return err
	}
	if j.prepare != nil {
		if err := j.prepare(ctx, r); err != nil {
			return err
		}
	}
	for i := first; i < j.runs; i += stride {
		if err := j.record(ctx, r, i); err != nil {
			return fmt.Errorf("%w, in this run:%s", err, &r.text)
		}
		texts[i] = r.text.String()
	}
	return nil
}
