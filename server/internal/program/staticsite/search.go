package staticsite

import "context"

// writeSearch writes what web/src/entry/search-worker.ts searches.
func (e *export) writeSearch(ctx context.Context) error {
	entries, err := e.Server.StaticSearch(ctx)
	if err != nil {
		return err
	}
	return e.folder.write("find/entries.json", entries)
}
