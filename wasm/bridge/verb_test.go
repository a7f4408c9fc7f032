package bridge_test

import (
	"testing"

	"quorumlab/wasm/bridge"
)

func TestAVerbRespondsWithAnObject(t *testing.T) {
	for members, want := range map[string]string{``: `{}`, `"a":[1,{}],"b":""`: `{"a":[1,{}],"b":""}`} {
		b := bridge.New(nil).With(map[string]bridge.Verb{"own": func([]string, string) ([]byte, error) { return []byte(members), nil }})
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
