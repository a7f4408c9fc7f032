// Command gob encodes and decodes a fixed sequence of generated streams, and prints a digest of all that happens in each.
package main

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"math/rand/v2"
	"reflect"
	"strconv"
)

type (
	Term  uint64
	Entry struct {
		Term    int
		Command any
	}
	WideEntry struct {
		Command, Extra any
		Term           Term
		Index          int64
	}
	HiddenEntry struct {
		index   int
		Term    int
		Command any
	}
	NarrowEntry struct{ Term, Index int32 }
	TextEntry   struct{ Term Text }
	SealedEntry struct{ Term int }
	Text        int
	Count       int

	Request struct {
		Term    int
		Entries []Entry
		Data    []byte
		Last    *Entry
	}
	OtherRequest struct {
		Entries []WideEntry
		Term    int8
		Votes   map[string]Entry
	}
	Op struct {
		Key   string
		Pair  [2]bool
		Inner any
		Log   []Entry
	}
	// A Tree does not fit a WrongTree, which shows only after Branch has been compiled.
	Tree struct {
		Branch *Branch
		Size   int
	}
	Branch    struct{ Trees []Tree }
	WrongTree struct {
		Branch *WrongBranch
		Size   string
	}
	WrongBranch  struct{ Trees []WrongTree }
	Unregistered struct{ N int }
)

func (t Text) GobEncode() ([]byte, error) { return strconv.AppendInt(nil, int64(t), 10), nil }

func (t *Text) GobDecode(b []byte) error {
	n, err := strconv.Atoi(string(b))
	*t = Text(n)
	return err
}

func (e SealedEntry) GobEncode() ([]byte, error) { return Text(e.Term).GobEncode() }
func (e *SealedEntry) GobDecode(b []byte) error  { return (*Text)(&e.Term).GobDecode(b) }

var (
	random   = rand.New(rand.NewPCG(1, 2))
	commands = []any{"", Count(0), int64(0), Op{}, &Request{}, []Entry{}, Tree{}}

	// The types of a family can be mistaken for each other.
	families = [][]any{
		{[]Entry{}, []WideEntry{}, []HiddenEntry{}, []NarrowEntry{}, []TextEntry{}, []SealedEntry{}, []*Entry{}, []struct{}{}, [2]Entry{}},
		{Request{}, OtherRequest{}, Entry{}, Op{}},
		{Tree{}, Branch{}, WrongTree{}, WrongBranch{}},
		{0, "", Term(0), []any{}, map[int]any{}},
	}
)

func pick[T any](among []T) T { return among[random.IntN(len(among))] }

func oneIn(n int) bool { return random.IntN(n) == 0 }

func generate(example any, depth int) reflect.Value {
	v := reflect.New(reflect.TypeOf(example)).Elem()
	fill(v, depth)
	return v
}

// fill leaves some parts zero. A map gets one key, since the order of several is random.
func fill(v reflect.Value, depth int) {
	if depth == 0 || !v.CanSet() || oneIn(8) {
		return
	}
	switch number := int64(random.Uint64()) >> random.IntN(64); v.Kind() {
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int8, reflect.Int32, reflect.Int64:
		v.SetInt(number)
	case reflect.Uint8, reflect.Uint64:
		v.SetUint(uint64(number))
	case reflect.String:
		v.SetString(fmt.Sprint(number))
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), depth)
	case reflect.Slice, reflect.Array:
		if n := random.IntN(6); v.Kind() == reflect.Slice {
			v.Set(reflect.MakeSlice(v.Type(), n, n))
		}
		for _, element := range v.Seq2() {
			fill(element, depth-1)
		}
	case reflect.Map:
		key, element := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		fill(key, depth)
		fill(element, depth-1)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(key, element)
	case reflect.Struct:
		for _, field := range v.Fields() {
			fill(field, depth-1)
		}
	case reflect.Interface:
		switch {
		case oneIn(200):
			v.Set(reflect.ValueOf(Unregistered{}))
		case oneIn(3):
			v.Set(generate(pick(commands), depth))
		default:
			v.Set(generate(0, depth))
		}
	}
}

// dump is like %#v, but follows pointers.
func dump(v reflect.Value) string {
	if !v.IsValid() {
		return "nil"
	}
	text := ""
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		text = dump(v.Elem())
	case reflect.Struct:
		for _, field := range v.Fields() {
			text += dump(field)
		}
	case reflect.Slice, reflect.Array:
		for i := range min(v.Len(), 100) { // a corrupt length may be in the millions
			text += dump(v.Index(i))
		}
		text += fmt.Sprint(v.Len(), v.IsZero())
	case reflect.Map:
		var sum uint64 // in any order
		for key, element := range v.Seq2() {
			h := fnv.New64a()
			io.WriteString(h, dump(key)+dump(element))
			sum += h.Sum64()
		}
		text = fmt.Sprint(sum, v.IsNil())
	default:
		text = fmt.Sprint(v)
	}
	return v.Type().String() + "(" + text + ")"
}

// A wire logs each write, and sometimes fails.
type wire struct {
	bytes.Buffer
	log io.Writer
}

func (w *wire) Write(p []byte) (int, error) {
	fmt.Fprintf(w.log, "%x\n", p)
	if oneIn(200) {
		return 0, errors.New("the wire is broken")
	}
	return w.Buffer.Write(p)
}

// decode sometimes discards the value, decodes it as another type, or decodes it over an earlier one.
func decode(log io.Writer, decoder *gob.Decoder, sent any, family []any) (ok bool) {
	defer func() { fmt.Fprintln(log, recover()) }()
	if oneIn(3) {
		sent = pick(family)
	}
	target := generate(sent, pick([]int{0, 0, 3}))
	if oneIn(10) {
		target = reflect.Value{}
	} else if oneIn(2) {
		target = target.Addr() // which has an engine of its own
	}
	err := decoder.DecodeValue(target)
	fmt.Fprintln(log, err, dump(target))
	return err == nil
}

// stream sends a few values through one Encoder, and reads them with two Decoders in turn.
func stream(log io.Writer) (decoded, failed int) {
	w, family := &wire{log: log}, pick(families)
	encoder := gob.NewEncoder(w)
	var sent []any
	for range 1 + random.IntN(4) {
		sent = append(sent, pick(family))
		fmt.Fprintln(log, encoder.EncodeValue(generate(sent[len(sent)-1], 6)))
	}
	if oneIn(8) && w.Len() > 0 {
		w.Bytes()[random.IntN(w.Len())] ^= 1 << random.IntN(8)
	} else if oneIn(8) {
		w.Truncate(random.IntN(w.Len() + 1))
	}
	decoders := []*gob.Decoder{gob.NewDecoder(bytes.NewReader(w.Bytes())), gob.NewDecoder(bytes.NewReader(w.Bytes()))}
	for _, example := range sent {
		for _, decoder := range decoders {
			if decode(log, decoder, example, family) {
				decoded++
			} else {
				failed++
			}
		}
	}
	return decoded, failed
}

func main() {
	for _, command := range commands {
		gob.Register(command)
	}
	for i := range 5000 {
		digest := fnv.New64a()
		decoded, failed := stream(digest)
		fmt.Printf("stream %d: %d decoded, %d failed, digest %x\n", i, decoded, failed, digest.Sum64())
	}
}
