package roomlog

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols/sim"
)

func TestAnEntryIsReadAsItWasWritten(t *testing.T) {
	for _, want := range []string{
		`{"t":1764000123400000,"by":8,"k":101,"is":"act","do":"deliver n1.482","node":"n3"}`,
		`{"t":1764000123400811,"by":1,"k":8,"is":"pause","at":[12345678]}`,
		`{"by":1,"k":9,"is":"seek","at":[-5,0]}`,
		`{"is":"grant","to":"*","can":3,"net":10,"lock":["nodes","cluster"]}`,
		`{"is":"grant","to":[3,5]}`,
		`{"is":"ask","text":"\"é\" \\ \u0007 😀?","options":["n1",""],"free":true}`,
		`{}`,
	} {
		e, err := ParseEntry([]byte(want))
		if err != nil {
			t.Errorf("%s: %v", want, err)
			continue
		}
		if got := string(e.Append(nil)); got != want {
			t.Errorf("expected %s, got %s", want, got)
		}
	}
}

func TestEveryFieldOfAnEntryIsWritten(t *testing.T) {
	var e Entry
	v := reflect.ValueOf(&e).Elem()
	for i := range v.NumField() {
		switch f := v.Field(i); f.Kind() {
		case reflect.Int, reflect.Int64:
			f.SetInt(int64(i + 1))
		case reflect.String:
			f.SetString(v.Type().Field(i).Name)
		case reflect.Bool:
			f.SetBool(true)
		case reflect.Slice:
			f.Set(reflect.MakeSlice(f.Type(), 2, 2))
		case reflect.Pointer:
			f.Set(reflect.ValueOf(&sim.Position{At: 7, Place: 2}))
		}
	}
	text := e.Append(nil)
	got, err := ParseEntry(text)
	if err != nil || !reflect.DeepEqual(got, e) {
		t.Errorf("expected %+v, got %+v (%v) from %s", e, got, err, text)
	}
}

func TestMembersThatAreNotKnownArePassedOver(t *testing.T) {
	es, err := Parse([]byte(` [ {"m":"act","x":[1.5e3,{"y":[null,true,"\ud83d\ude00"]}],"is":"play"} , {"is":"beat"} ] `))
	if err != nil || len(es) != 2 || es[0].Is != "play" || es[1].Is != "beat" {
		t.Errorf("expected play and beat, got %+v (%v)", es, err)
	}
}

func TestAnEntryThatCanNotBeReadSaysWhereAndWhatWasExpected(t *testing.T) {
	for text, want := range map[string]string{
		``:                                 "byte 1: expected {",
		`{"k":1,"k":2}`:                    "byte 12: duplicate key k",
		`{"by":3000000000}`:                "byte 7: expected an integer of at most 2147483647",
		`{"at":[]}`:                        "byte 9: expected a position, such as [507000] or [507000,2]",
		`{"at":[1,2,3]}`:                   "byte 12: expected a list of at most 2 items",
		`{"to":"all"}`:                     `byte 12: expected a participant, a list of them, or "*"`,
		"{\"do\":\"a\nb\"}":                "byte 9: expected a closing quote",
		"{\"do\":\"\xff\"}":                "byte 10: expected valid UTF-8",
		`{"do":"\ud83d"}`:                  "byte 14: expected a complete surrogate pair",
		`{"is":"play"} {}`:                 "byte 15: unexpected data after the value",
		`{"is":"play",}`:                   "byte 14: expected a quoted string",
		`{"x":` + strings.Repeat("[", 1e4): "byte 22: expected at most 16 levels of nesting",
		`{"hold":null}`:                    "byte 9: expected true or false",
		`{"x":nan}`:                        "byte 6: expected a value",
	} {
		_, err := ParseEntry([]byte(text))
		if err == nil || err.Error() != "roomlog: "+want {
			t.Errorf("%.40s: expected %q, got %v", text, want, err)
		}
	}
}

// What is read can be folded, is written as JSON, and is read again as the same.
func FuzzAnyTextIsReadToEntriesOrRefused(f *testing.F) {
	f.Add(`[{"t":1764000123400000,"by":8,"k":101,"is":"act","b":1,"do":"deliver n1.482","at":[5,2]}]`)
	f.Add(`[{"x":{"y":[1e9,-0.5,"\u00e9"]},"to":"*","acts":["a","b"]},{}]`)
	f.Add(`[{"do":"\ud83d\ude00\/"}]`)
	f.Fuzz(func(t *testing.T, text string) {
		es, err := Parse([]byte(text))
		if err != nil {
			return
		}
		r := New(lookup)
		r.Apply(Entry{Is: "open", Scenario: "cluster mutex"})
		r.Apply(Entry{Is: "join", U: "1", Name: "Ana"})
		for _, e := range es {
			r.Apply(e)
			written := e.Append(nil)
			again, err := ParseEntry(written)
			if !json.Valid(written) || err != nil || string(again.Append(nil)) != string(written) {
				t.Fatalf("%s is read as %+v (%v)", written, again, err)
			}
		}
	})
}
