package eventsourcing

import "strconv"

// A Type is an event type.
type Type int

// The event types.
const (
	accountCreated Type = iota
	moneyDeposited
	moneyWithdrawn
	eventCorrected
)

// String returns the type's name.
func (t Type) String() string {
	return [...]string{"AccountCreated", "MoneyDeposited", "MoneyWithdrawn", "EventCorrected"}[t]
}

// An Event is a change to the account. Its version is its position in the log, from 0.
type Event struct {
	Name     Name // event ID; zero for AccountCreated
	Type     Type
	Amount   int  // change to the balance, in dollars; negative for a debit
	Corrects int  // the version of the event that it reverses, or 0
	Any      bool // appended without an expected version
}

// String returns the event's effect: "+50".
func (e Event) String() string {
	switch {
	case e.Type == accountCreated:
		return "created"
	case e.Amount < 0:
		return "−" + strconv.Itoa(-e.Amount)
	}
	return "+" + strconv.Itoa(e.Amount)
}

// text returns the event's type and effect: "MoneyDeposited +50".
func (e Event) text() string {
	if e.Type == accountCreated {
		return e.Type.String()
	}
	return e.Type.String() + " " + e.String()
}

// An Account is the state after replaying a prefix of the log.
type Account struct {
	Next    int // the number of events applied, which is the version of the next one
	Balance int // in dollars
}

func (a *Account) apply(e Event) {
	a.Next++
	a.Balance += e.Amount
}

// fold replays events from an empty account.
func fold(events []Event) (a Account) {
	for _, e := range events {
		a.apply(e)
	}
	return a
}

// dollars formats an amount: "$50", "−$30".
func dollars(n int) string {
	if n < 0 {
		return "−$" + strconv.Itoa(-n)
	}
	return "$" + strconv.Itoa(n)
}
