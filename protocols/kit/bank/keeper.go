package bank

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/kit/wal"
)

// A Keeper is what each participant has: accounts, what it has promised, its log, and who waits for a lock. A participant
// embeds it, and has it from Keep.
type Keeper struct {
	self self
	Books
	Log     wal.Log[Record]
	Readers []Reader // who waits for a lock, the longest first
}

// self is no part of the state.
type self struct {
	canon.Const
	id    engine.NodeID
	wiped bool // this process has restarted without its disk; only the audit reads that
}

// Keep is the Keeper of a node that is born.
func Keep(b engine.Birth) Keeper { return Keeper{self: self{id: b.ID}} }

// Kept is the Keeper of whoever embeds it.
func (k *Keeper) Kept() *Keeper { return k }

// A Participant is a node that keeps accounts: one that embeds a Keeper.
type Participant interface {
	engine.Node
	Kept() *Keeper
}

// Books are what a participant must not forget.
type Books struct {
	Accounts []Holding // in the order of their names
	Founded  int64     // the sum of all accounts at first
	Doubts   []Doubt   // voted yes, and not settled; in the order of the votes
	Known    Outcomes  // settled, and perhaps asked about: all but those that are known to be over
	Oldest   ID        // what the coordinator opened before this one is over
	Opened   uint32    // how many transactions it has opened by its own vote
}

// A Doubt is a transaction that the participant has voted yes on and does not know the outcome of. Its accounts are locked.
type Doubt struct {
	ID    ID
	Tx    string
	Moves []Move
	Op    engine.OpID // the command that waits for the outcome; 0 for none
	Asked bool        // nobody who knows has answered yet
	Ready bool        // it knows that all have voted yes (three-phase commit)
}

// NewBooks are the books of a participant with these accounts.
func NewBooks(accounts []Holding) Books {
	b := Books{Accounts: accounts}
	b.Founded = b.Sum()
	return b
}

// Open reads the books: as they were at the last checkpoint, and what the log adds. A new participant has the accounts that
// its place gives it, with so much on each.
func (k *Keeper) Open(disk *engine.Disk, balance int64, out *engine.Out) {
	if !k.read(disk) {
		k.Books = NewBooks(AccountsOf(k.self.id, balance))
		out.Persist(wal.Checkpoint, &k.Books)
	}
	for i := range k.Doubts {
		k.Doubts[i].Op, k.Doubts[i].Asked = 0, false // whoever gave the command has lost touch
	}
}

// read takes the books from a disk, and tells whether there were any.
func (k *Keeper) read(disk *engine.Disk) (had bool) {
	k.Log, had = wal.Open[Record](disk, &k.Books)
	for _, r := range k.Log {
		k.Redo(r)
	}
	return had
}

// BeginsAnew says that a participant is back without its disk.
func (k *Keeper) BeginsAnew(out *engine.Out) {
	k.self.wiped = true
	out.Note("% restarts with an empty disk. Its accounts are reset to their initial balances.", k.self.id)
}

// MayMixUnits reports whether a scenario has given the participant several accounts. Unlike the default ones, they may count different
// things, such as chairs and dollars.
func (k *Keeper) MayMixUnits() bool {
	sameName := func(a, b Holding) bool { return a.Name == b.Name }
	return len(k.Accounts) > 1 && !slices.EqualFunc(k.Accounts, AccountsOf(k.self.id, 0), sameName)
}

// Sum is what is on all accounts.
func (b *Books) Sum() (n int64) {
	for _, h := range b.Accounts {
		n += h.Amount
	}
	return n
}

// Account is the account of that name, nil when there is none.
func (b *Books) Account(name string) *Holding {
	for i := range b.Accounts {
		if b.Accounts[i].Name == name {
			return &b.Accounts[i]
		}
	}
	return nil
}

// DoubtOf is the place of a transaction in doubt, −1 when it is none.
func (b *Books) DoubtOf(id ID) int {
	for i := range b.Doubts {
		if b.Doubts[i].ID == id {
			return i
		}
	}
	return -1
}

// Lock is the transaction that has an account locked, nil for none.
func (k *Keeper) Lock(account string) *Doubt {
	for i := range k.Doubts {
		for _, m := range k.Doubts[i].Moves {
			if m.Account.Node == k.self.id && m.Account.Name == account {
				return &k.Doubts[i]
			}
		}
	}
	return nil
}

// Obstacle returns the first of the participant's moves whose account is missing, locked or too low, or nil.
func (k *Keeper) Obstacle(moves []Move) *Move {
	for i := range moves {
		if m := &moves[i]; m.Account.Node == k.self.id && (!k.Covers(m) || k.Lock(m.Account.Name) != nil) {
			return m
		}
	}
	return nil
}

// Covers reports whether a move's account exists and has enough funds.
func (b *Books) Covers(m *Move) bool {
	h := b.Account(m.Account.Name)
	return h != nil && h.Amount+m.Amount >= 0
}

// CanCommit tells whether the participant can do its part, and says why not.
func (k *Keeper) CanCommit(tx string, moves []Move, out *engine.Out) bool {
	m := k.Obstacle(moves)
	if m == nil {
		return true
	}
	name := m.Account.Name
	switch h, by := k.Account(name), k.Lock(name); {
	case h == nil:
		out.Note("% votes no on %: it has no account named %.", k.self.id, tx, name)
	case by != nil:
		out.Note("% votes no on %: % is locked by %, and transactions do not wait for locks.", k.self.id, tx, name, by.Tx)
	default:
		out.Note("% votes no on %: the balance of % is %, too low for a debit of %.", k.self.id, tx, name, h.Amount, -m.Amount)
	}
	return false
}

// Voted lets those who judge the run know of a vote.
func (k *Keeper) Voted(id ID, tx string, yes bool, out *engine.Out) {
	if out.Observes() {
		out.Observe(Voted{ID: id, Tx: tx, Yes: yes})
	}
}

// After is what is on the participant's accounts once a transaction in doubt has committed.
func (k *Keeper) After(i int) []Holding {
	hs := make([]Holding, 0, 2)
	for _, m := range k.Doubts[i].Moves {
		if m.Account.Node == k.self.id {
			hs = append(hs, Holding{m.Account.Name, k.Account(m.Account.Name).Amount + m.Amount})
		}
	}
	return hs
}

// Write puts a record into the log and carries it out.
func (k *Keeper) Write(r Record, out *engine.Out) {
	k.Log.Append(r, out)
	k.Redo(r)
	r.Remember(k.Log.Full(len(k.Known)), out)
	if k.Log.Full(len(k.Known)) {
		k.Log.Checkpoint(&k.Books, out)
	}
}

// Redo carries out a record: when it is written, and again after a crash.
func (k *Keeper) Redo(r Record) {
	i := k.DoubtOf(r.ID)
	if r.Kind == Readying {
		if i >= 0 {
			k.Doubts[i].Ready = true
		}
		return
	}
	if i >= 0 {
		k.Doubts = slices.Delete(k.Doubts, i, i+1)
	}
	if r.Kind == Preparing {
		k.Doubts = append(k.Doubts, Doubt{ID: r.ID, Tx: r.Tx, Moves: r.Moves})
		if r.ID.By == k.self.id {
			k.Opened = max(k.Opened, r.ID.N)
		}
		return
	}
	for _, h := range r.After {
		if account := k.Account(h.Name); account != nil { // after a torn checkpoint, the log may name an account that was closed
			account.Amount = h.Amount
		}
	}
	k.Known.Add(Outcome{r.ID, r.Tx, r.Kind == Committing})
}

// Status is that of the participant's oldest doubt, or of its last transaction.
func (k *Keeper) Status() string {
	switch {
	case len(k.Doubts) > 0 && k.Doubts[0].Asked:
		return StatusBlocked
	case len(k.Doubts) > 0 && k.Doubts[0].Ready:
		return StatusPrecommitted
	case len(k.Doubts) > 0:
		return StatusPrepared
	case len(k.Known) == 0:
		return StatusWorking
	case k.Known[len(k.Known)-1].Committed:
		return StatusCommitted
	}
	return StatusAborted
}

// View draws a participant.
func (k *Keeper) View(v *engine.View) {
	v.Status(k.Status())
	v.Tier(1)
	if len(k.Doubts) > 0 {
		v.Locked()
	}
	if v.Brief() {
		return
	}
	for i := range k.Doubts {
		d := &k.Doubts[i]
		v.Fieldf(engine.Plain(d.Tx), "voted yes: %", MovesInWords(d.Moves))
	}
	k.Known.View(v)
	for _, r := range k.Readers {
		v.Fieldf("blocked read", "% reading %", r.Client, r.Account)
	}
	ViewLog(k.Log, v.Row(PanelLog))
	k.viewLedger(v.Row(PanelLedger))
}

func (k *Keeper) viewLedger(row *engine.Row) {
	for _, h := range k.Accounts {
		text := h.Name + " " + strconv.FormatInt(h.Amount, 10)
		d := k.Lock(h.Name)
		if d == nil {
			row.Cell(text, 0, engine.Unmarked)
			continue
		}
		for _, m := range d.Moves {
			if m.Account == (Account{k.self.id, h.Name}) {
				row.Cell(text+" ("+signed(m.Amount)+" if "+d.Tx+")", 0, engine.LockedBy)
			}
		}
	}
}

func signed(n int64) string {
	if n < 0 {
		return "−" + strconv.FormatInt(-n, 10)
	}
	return "+" + strconv.FormatInt(n, 10)
}
