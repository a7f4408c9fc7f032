package main

import (
	"context"
	"fmt"
	"regexp"
	"strings"
)

var scriptStatement = regexp.MustCompile(`^([1-5])> (.*)`)

// splitScript returns the lines of each run in a script. Runs are separated by empty lines.
func splitScript(text string) (runs [][]string) {
	for run := range strings.SplitSeq(text, "\n\n") {
		if lines := strings.Split(strings.TrimSpace(run), "\n"); !strings.HasPrefix(lines[0], "#") && lines[0] != "" {
			runs = append(runs, lines)
		}
	}
	return runs
}

// recordScript leaves a run in r.text. It follows lines in the format of a recording, and ignores the responses in them.
func (r *recorder) recordScript(ctx context.Context, lines []string) error {
	if _, err := r.ask(ctx, dropTables+"; "+createTable+"; "+resetTable); err != nil {
		return err
	}
	r.begin(lines[0], true)
	for _, line := range lines[1:] {
		var err error
		switch match := scriptStatement.FindStringSubmatch(line); {
		case line == "crash":
			err = r.crash(ctx)
		case line == "sleep":
			err = r.sleep(ctx)
		case match == nil:
		case r.sessions[match[1][0]-'1'].busy:
			fmt.Fprintf(&r.text, "# The run ends early, because session %s is blocked.\n", match[1])
			return r.abandon(ctx)
		default:
			err = r.send(ctx, r.sessions[match[1][0]-'1'], match[2], match[2])
		}
		if err != nil {
			return err
		}
	}
	return r.abandon(ctx)
}

// abandon rolls back whatever a script has left open or prepared, and resets the sessions.
func (r *recorder) abandon(ctx context.Context) error {
	length := r.text.Len()
	defer r.text.Truncate(length)
	for range r.sessions { // each round releases at least one blocked session
		gids, err := r.ask(ctx, "SELECT quote_literal(gid) FROM pg_prepared_xacts")
		for _, gid := range gids {
			if err == nil {
				_, err = r.ask(ctx, "ROLLBACK PREPARED "+gid)
			}
		}
		if err == nil {
			err = r.collect(ctx, false)
		}
		for _, s := range r.sessions {
			if err == nil && !s.busy && s.sent != "" {
				err = r.step(ctx, s, "ROLLBACK; RESET ALL")
				s.sent = ""
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}
