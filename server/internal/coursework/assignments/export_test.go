package assignments

// The tests need package classes, which imports this one, so they are outside it.
var (
	ErrPast, ErrFar, ErrSooner, ErrKeptLong         = errPast, errFar, errSooner, errKeptLong
	ErrNoName, ErrLongName, ErrInvisible, ErrNewKey = errNoName, errLongName, errInvisible, errNewKey
	ErrNoVersion, ErrStale, ErrEmpty                = errNoVersion, errStale, errEmpty

	Digest = digest
)

const DamagedFile = damagedFile

func (a *Arrivals) Pending() int { return len(a.pending) }
