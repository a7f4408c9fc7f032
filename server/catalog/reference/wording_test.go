package reference

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestFieldsAreRewordedOnlyForPages(t *testing.T) {
	type params struct {
		Wait   engine.Duration   `help:"timeout" alias:"wait:ms pause"`
		Loss   engine.PerMillion `max:"100%"`
		Key    string            `max:"64"`
		End    engine.Time       `max:"86400000ms"`
		Trusts bool              `mistake:"skips the check" alias:"no-check"`
	}
	p := sample()
	p.Params = params{}
	page, err := Of(p, doc)
	if err != nil {
		t.Fatal(err)
	}
	declared, err := Declared(p)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range [][2]string{
		{page.Params[0].Help, "timeout. A bare number means ms"}, {page.Params[0].Aliases[0], "pause"},
		{page.Params[1].Type, "percentage"}, {page.Params[1].Max, ""}, {page.Params[2].Max, "64 bytes"}, {page.Params[3].Max, "24h"},
		{page.Mistakes[0].Mistake, "skips the check (alias no-check)"},
		{declared.Params[0].Aliases[0], "wait"}, {declared.Params[1].Type, "share"}, {declared.Params[2].Max, "64"},
		{declared.Params[3].Max, "86400000ms"}, {declared.Mistakes[0].Mistake, "skips the check"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
