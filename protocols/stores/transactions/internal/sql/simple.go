package sql

// Simple reports whether package db can run the statement: it inserts at most one row, keeps keys, and sorts only by the key.
func (s *Statement) Simple() bool {
	simple := s.Kind <= Delete && s.Schema.Name != "" && s.Query == nil && len(s.Values) <= 1 && s.onlyIf == nil && s.Assigns()&1 == 0 &&
		s.Offset == 0 && !s.Enough(0) && s.Sorts() == s.InKeyOrder()
	for _, t := range scan(s.Source) {
		simple = simple && !t.in("xmin xmax current_setting txid_current pg_current_xact_id")
	}
	return simple
}
