package journal

import (
	_ "embed"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
)

//go:embed schema.sql
var schema string

// format is the version of the schema.
const format = 1

func checkFormat(stored int64) error {
	if stored != format {
		return fmt.Errorf("the database has format %d, and this program reads format %d; upgrade quorumlab, or restore a backup", stored, format)
	}
	return nil
}

// The buckets.
const (
	RoomsBucket      = "rooms"      // documents that go with their room
	CourseworkBucket = "coursework" // documents that outlive rooms
	CodesBucket      = "codes"      // the owner is a code, and the name "code" or "once"
	LogBucket        = "log"        // JSON arrays of entries, under a [MessageName]
	VotesBucket      = "votes"      // answers, under a [VoteName]

	buildsBucket = "builds" // the owner is a build, and the name the number of a part
	siteBucket   = "site"   // facts about the store itself
)

// SiteOwner has the coursework bucket's documents that belong to no class.
const SiteOwner = "site"

// A State says whether a record has a body.
type State = int64

// The states. The schema names Lost by its number.
const (
	Live    State = iota
	Deleted       // a marker, which says that the name was in use
	Lost          // damage has destroyed the body
)

// A Record is one row of the store.
type Record struct {
	Bucket, Owner string
	Name          string // one to four words, with dots between them
	Stamp         int64  // when it was written, in µs since 1970
	State         State
	Body          []byte

	attempt int64 // a random number, by which a retry recognizes its own write; or accepted
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func (r Record) sum() int64 {
	head := []byte(r.Bucket + " " + r.Owner + " " + r.Name)
	for _, n := range []int64{r.Stamp, r.State, r.attempt} {
		head = binary.LittleEndian.AppendUint64(head, uint64(n))
	}
	return int64(crc32.Update(crc32.Checksum(head, castagnoli), castagnoli, r.Body))
}

// words are the parts of a name, followed by empty ones.
type words [4]string

func split(name string) (w words) {
	copy(w[:], strings.Split(name, "."))
	return w
}

func (w *words) String() string { return strings.TrimRight(strings.Join(w[:], "."), ".") }

const (
	keyColumns    = `bucket, owner, w1, w2, w3, w4`
	recordColumns = keyColumns + `, state, stamp, attempt, sum, body`
)

// A row receives keyColumns or recordColumns.
type row struct {
	Record
	words     words
	storedSum int64
}

func (r *row) keyColumns() []any {
	return []any{&r.Bucket, &r.Owner, &r.words[0], &r.words[1], &r.words[2], &r.words[3]}
}

func (r *row) columns() []any {
	return append(r.keyColumns(), &r.State, &r.Stamp, &r.attempt, &r.storedSum, &r.Body)
}

// verified returns the row's record, and whether it matches its checksum.
func (r *row) verified() (Record, bool) {
	r.Name = r.words.String()
	return r.Record, r.sum() == r.storedSum
}

// lost returns what stands in for the record with the row's key.
func (r *row) lost() Record {
	return Record{Bucket: r.Bucket, Owner: r.Owner, Name: r.words.String(), State: Lost}
}

var wildcards = strings.NewReplacer("*", "_", ">", "_")

// isWord reports whether a text has 1 to 64 letters, digits, - and _. A regular expression would take a tenth of a short transaction.
func isWord(text string) bool {
	isOther := func(r rune) bool {
		return !('a' <= r && r <= 'z' || '0' <= r && r <= '9' || 'A' <= r && r <= 'Z' || r == '-' || r == '_')
	}
	return text != "" && len(text) <= 64 && !strings.ContainsFunc(text, isOther)
}

func checkName(owner, name string) error {
	parts := strings.Split(name, ".")
	if len(parts) > len(words{}) || slices.ContainsFunc(parts, func(part string) bool { return !isWord(part) }) {
		return fmt.Errorf("journal: invalid document name %q: expected dot-separated words of letters, digits, - and _", name)
	}
	return checkRoom(owner)
}

// A selection is an SQL condition on records, with its arguments.
type selection struct {
	where string
	args  []any
}

// matching selects an owner's records. In names, "*" stands for any word, and a final ">" for any words.
func matching(bucket, owner, names string) selection {
	s := selection{`bucket = $1 AND owner = $2`, []any{bucket, owner}}
	for i, word := range split(names) {
		column := "w" + strconv.Itoa(i+1)
		switch word {
		case ">":
			return s.then("AND " + column + " <> ''")
		case "*":
			s = s.then("AND " + column + " <> ''")
		default:
			s = s.and(column+" =", word)
		}
	}
	return s
}

// and adds a comparison, such as "w1 >=", with a value.
func (s selection) and(comparison string, value any) selection {
	return selection{s.where + " AND " + comparison + " $" + strconv.Itoa(len(s.args)+1), append(s.args, value)}
}

// then adds a constant condition, an order or a limit.
func (s selection) then(sql string) selection { return selection{s.where + " " + sql, s.args} }

// everything selects all records.
var everything = selection{where: `TRUE`}
