package main

import (
	"context"
	"fmt"
	"regexp"
	"strings"
)

// planSettings pin the query plans, on which SSI's false positives depend: the costs make an equality on the whole key use the index,
// and any other statement scan the table.
const planSettings = `enable_bitmapscan = off
enable_indexonlyscan = off
random_page_cost = 1.1
cpu_tuple_cost = 0
cpu_index_tuple_cost = 0
cpu_operator_cost = 0
`

var byKey = regexp.MustCompile(`WHERE .*\b(k|id|room|name) (=|IN) `)

// pinPlan returns a statement as the server gets it. Adding 0 to a key column keeps a range, a part of the key, or ORDER BY with a LIMIT
// from using the index. No planner setting does only that.
func pinPlan(sql string) string {
	if !byKey.MatchString(sql) {
		return strings.NewReplacer("ORDER BY k LIMIT", "ORDER BY k + 0 LIMIT", "~", " + 0").Replace(sql)
	}
	return unpinned(sql)
}

// unpinned returns a statement as the recording has it.
func unpinned(sql string) string { return strings.ReplaceAll(sql, "~", "") }

// checkPlans confirms, on a sample of statements, that the plans are pinned.
func (r *recorder) checkPlans(ctx context.Context, f features) error {
	for seed := range uint64(40) {
		w := newWorkload(seed, f)
		if _, err := r.ask(ctx, strings.Join(append([]string{resetFor(f)}, w.setup()...), "; ")); err != nil {
			return err
		}
		for range 25 {
			sql, want := w.access(), "Seq Scan"
			if byKey.MatchString(sql) {
				want = "Index Scan"
			}
			lines, err := r.ask(ctx, "EXPLAIN "+pinPlan(sql))
			if err != nil {
				return fmt.Errorf("%s: %w", sql, err)
			}
			scans := strings.Contains(sql, " FROM ") || strings.HasPrefix(sql, "UPDATE")
			if plan := strings.Join(lines, "\n"); scans && !strings.Contains(plan, want) {
				return fmt.Errorf("the plan of %s has no %s:\n%s", sql, want, plan)
			}
		}
	}
	return nil
}
