package schema

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

// fill sets a value at random, with many zeros, nil pointers, and nil and empty slices.
func fill(v reflect.Value, r *rand.Rand, depth int) {
	if !v.CanSet() || v.Kind() != reflect.Struct && (depth > 12 || r.IntN(4) == 0) {
		return
	}
	switch v.Kind() {
	case reflect.String:
		texts := []string{"n1", "a,", `"\`, "\n\t\x00", "<é→😀>", "broken \xff"}
		v.SetString(texts[r.IntN(len(texts))])
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), r, depth+1)
	case reflect.Slice, reflect.Array:
		if n := r.IntN(3); v.Kind() == reflect.Slice {
			v.Set(reflect.MakeSlice(v.Type(), n, n))
		}
		for i := range v.Len() {
			fill(v.Index(i), r, depth+1)
		}
	case reflect.Struct:
		for _, field := range v.Fields() {
			fill(field, r, depth+1)
		}
	default:
		v.Set(reflect.ValueOf([]int64{-1, 1, 9, 10, 1 << 40}[r.IntN(5)]).Convert(v.Type()))
	}
}

// described applies the rules of the package comment by reflection.
func described(v reflect.Value) any {
	if d, ok := v.Interface().(Dictionary); ok {
		object := map[string]any{}
		for _, entry := range d {
			object[entry.Key] = entry.Value
		}
		return object
	}
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			return nil
		}
		return described(v.Elem())
	case reflect.Slice, reflect.Array:
		list := []any{}
		for i := range v.Len() {
			list = append(list, described(v.Index(i)))
		}
		return list
	case reflect.Struct:
		return describedStruct(v)
	}
	return v.Interface()
}

func describedStruct(v reflect.Value) any {
	object, list, marker := map[string]any{}, []any{}, ""
	for f, value := range v.Fields() {
		switch key, omit, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case f.Name == "_":
			marker = f.Type.Name()
		case (omit != "" || marker == "union") && value.IsZero():
		case omit == "omitempty" && value.Kind() == reflect.Slice && value.Len() == 0:
		case marker != "":
			list = append(list, described(value))
		case f.Anonymous:
			members, _ := described(value).(map[string]any)
			maps.Copy(object, members)
		default:
			object[key] = described(value)
		}
	}
	return map[string]any{"": object, "tuple": list, "union": append(list, nil)[0]}[marker]
}

func decoded(t *testing.T, text []byte) (v any) {
	t.Helper()
	if err := json.Unmarshal(text, &v); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	return v
}

// These tables use every construct that the generator has.
func TestRandomResponsesEncodeAsTheirTagsSay(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, table := range []reflect.Type{reflect.TypeFor[ModuleRequests](), reflect.TypeFor[SessionRequests](), reflect.TypeFor[RoomRequests]()} {
		for request := range table.Methods() {
			for range 30 {
				v := reflect.New(request.Type.Out(0).Elem())
				fill(v.Elem(), r, 0)
				response, ok := v.Interface().(Response)
				if !ok {
					t.Fatalf("%s has no encoder; run make generate", v.Type())
				}
				want, err := json.Marshal(described(v))
				if got := Marshal(response, nil); err != nil || !reflect.DeepEqual(decoded(t, got), decoded(t, want)) {
					t.Fatalf("%s (%v):\n got %s\nwant %s", request.Name, err, got, want)
				}
			}
		}
	}
}

func TestNamesReplaceNodeIDsExceptInSource(t *testing.T) {
	id := string(rune(engine.HostLetter)) + "1"
	names := &engine.Protocol{Recorded: &engine.Recorded{Hosts: []string{"bank"}}}
	got := string(Marshal(&Variation{Text: Source(id), Dropped: []DroppedLine{{Line: "crash " + id}}}, names))
	if want := `{"text":"\u00011","dropped":[{"line":"crash bank","why":""}]}`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
