package bridge_test

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/wasm/bridge"
)

// Programs outside the repository can't use the schema, so they build their responses in this way.
func TestAVerbRespondsWithAnObject(t *testing.T) {
	scene := &engine.Scene{Cards: []*engine.Card{{End: "n1", Title: "Server"}}}
	for want, object := range map[string]bridge.Object{
		`{}`: nil,
		`{"a":["\"x\",",-12,true,[],{},{"b":1.5}],"c":""}`: {
			{Name: "a", Value: bridge.List{`"x",`, int64(-12), true, bridge.List{}, bridge.Object{}, bridge.Object{{Name: "b", Value: []byte("1.5")}}}},
			{Name: "c", Value: ""},
		},
		`{"s":{"cards":[{"id":"n1","title":"Server","icon":"","tier":0}],"thumbnail":[]}}`: {{Name: "s", Value: bridge.StageOf(scene)}},
		`{"s":{"cards":[],"thumbnail":[]}}`:                                                {{Name: "s", Value: bridge.StageOf(&engine.Scene{})}},
		`{"v":{"reached":true,"event":0,"t":0,"line":0,"seed":7,"text":""}}`: {
			{Name: "v", Value: bridge.VerdictOf(&challenge.Verdict{Reached: true, Seed: 7})},
		},
	} {
		b := bridge.New(nil).With(map[string]bridge.Verb{"own": func([]string, string) ([]byte, error) { return object.Members(), nil }})
		got := b.Handle([]byte("own"))
		b.Handle([]byte("list")) // it must not overwrite the first response
		if string(got) != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAnUnknownRequestIsNamed(t *testing.T) {
	p := newPage(t)
	p.b.Handle([]byte("open 1\ncluster mutex"))
	if got := p.refused("fram 1"); got != "0: unknown request fram" {
		t.Errorf("got %q", got)
	}
}
