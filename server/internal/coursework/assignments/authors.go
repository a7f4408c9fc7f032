package assignments

import (
	"context"
	"strings"
)

// RowsWithWork lists the rows that have a draft or a submission in an assignment, even a damaged one. A row can appear several times.
func (s Store) RowsWithWork(ctx context.Context, id string) ([]string, error) {
	names, err := s.Journal.Names(ctx, id, allNames("*"))
	for i, name := range names {
		names[i] = strings.Split(name, ".")[1]
	}
	return names, err
}
