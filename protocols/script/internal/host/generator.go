package host

import (
	"errors"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/interp"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/value"
)

// generatorName is the function that writes a scenario.
const generatorName = "scenario"

// A generator runs a lab's code that writes a scenario. It reads nodes as an invariant does.
type generator struct {
	*machine
	run engine.Generated
}

// Generator implements the function of that name in [engine.Program].
func (r *runtime) Generator(source string) (generate func(string, engine.Generated) error, err error) {
	defer catchProgramError(&err)
	g := &generator{machine: r.load(r.Params, nil)}
	g.interp.Extend(g.draw, starlark.StringDict{
		"do":      g.function("do", `do("line")`, 1, g.do),
		"wait":    g.function("wait", "wait(condition, milliseconds)", 2, g.wait),
		"goal":    g.function("goal", `goal("name")`, 1, g.goal),
		"choose":  g.function("choose", "choose(options)", 1, g.choose),
		"now":     g.function("now", "now()", 0, g.now),
		"explain": g.function("explain", `explain("sentence")`, 1, g.explain),
	})
	above := strings.Count(r.Protocol.Program.Source, "\n")
	located := func(err error) error {
		e := *program.Located(err)
		e.Line = max(e.Line-above, 0)
		return &e
	}
	if err := g.interp.Add(strings.Repeat("\n", above) + source); err != nil {
		return nil, located(err)
	}
	return func(name string, run engine.Generated) (err error) {
		defer catchProgramError(&err)
		g.run, g.global = run, nil
		if _, err := g.callFunction(program.Function{Name: name, Module: len(r.Modules)}); err != nil {
			return located(err)
		}
		return nil
	}, nil
}

// catchProgramError, when deferred, turns a panic in a top level or a goal into an error.
func catchProgramError(err *error) {
	switch failure := recover().(type) {
	case nil:
	case *engine.ProgramError:
		*err = say.Errorf("%s", failure.Text) // its line is not one of the generator
	default:
		panic(failure)
	}
}

func (g *generator) function(name, usage string, arguments int, run func(starlark.Tuple) (starlark.Value, error)) starlark.Value {
	return starlark.NewBuiltin(name, func(_ *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, keywords []starlark.Tuple) (starlark.Value, error) {
		switch {
		case len(args) != arguments || len(keywords) > 0:
			return nil, say.Errorf("TypeError: expected %s", usage)
		case g.run == nil:
			return nil, say.Errorf("%s can only be called while %s runs", name, generatorName)
		case g.global == nil && (name == "wait" || name == "goal" || name == "now"):
			return nil, say.Errorf("%s needs a cluster line first", name)
		}
		return run(args)
	})
}

// do carries out scenario lines. Each gives the generator a fresh budget, because the run limits their number.
func (g *generator) do(args starlark.Tuple) (starlark.Value, error) {
	text, ok := args[0].(starlark.String)
	if !ok {
		return nil, say.Errorf("TypeError: do takes a line of a scenario, not %s", interp.TypeName(args[0]))
	}
	for line := range strings.Lines(string(text)) {
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		if err := g.run.Do(line); err != nil {
			return nil, err
		}
		g.global = g.run.Global()
		g.interp.Reset()
	}
	return starlark.None, nil
}

// wait lets time pass until a function returns a true value, or for at most some milliseconds. It returns the function's last value.
func (g *generator) wait(args starlark.Tuple) (v starlark.Value, err error) {
	left, err := starlark.AsInt32(args[1])
	if err != nil {
		return nil, errors.New("TypeError: wait takes a whole number of milliseconds")
	}
	for changed := true; ; left-- {
		if changed {
			if v, err = g.interp.Call(args[0]); err != nil {
				return nil, err
			}
		}
		if bool(v.Truth()) || left <= 0 {
			return v, nil
		}
		if changed, err = g.run.Advance(); err != nil {
			return nil, err
		}
		g.global = g.run.Global()
		g.interp.Reset()
	}
}

func (g *generator) goal(args starlark.Tuple) (starlark.Value, error) {
	text, ok := args[0].(starlark.String)
	if !ok {
		return nil, say.Errorf("TypeError: goal takes a goal as on an expect line, not %s", interp.TypeName(args[0]))
	}
	n, err := g.run.Goal(string(text))
	if err != nil {
		return nil, err
	}
	return starlark.MakeInt64(n), g.interp.Charge(callCost)
}

func (g *generator) now(starlark.Tuple) (starlark.Value, error) {
	return starlark.MakeInt64(int64(g.run.Now()) / int64(engine.Millisecond)), nil
}

func (g *generator) explain(args starlark.Tuple) (starlark.Value, error) {
	text, ok := args[0].(starlark.String)
	if !ok {
		return nil, say.Errorf("TypeError: explain takes a sentence, not %s", interp.TypeName(args[0]))
	}
	g.run.Explain(value.Shorten(string(text), printMax))
	return starlark.None, nil
}

func (g *generator) choose(args starlark.Tuple) (starlark.Value, error) {
	return g.pick(args[0], func(n int) int { return int(g.run.Draw(uint64(n))) })
}

func (g *generator) draw(n uint64) (uint64, error) {
	if g.run == nil {
		return 0, say.Errorf("random numbers can only be drawn while %s runs", generatorName)
	}
	return g.run.Draw(n), nil
}
