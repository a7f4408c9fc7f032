package parts

// A Use is what a call does with a part's data.
type Use struct {
	Table      string // "" if the part has no tables
	Counts     bool   // it returns a number of rows or charges
	Increments bool   // it adds 1 to a value
	Scans      bool   // it returns rows without naming their keys
	Filters    bool   // it has a condition on the value
	Updates    bool
	Deletes    bool
}
