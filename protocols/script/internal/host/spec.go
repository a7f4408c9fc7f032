package host

import (
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/interp"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/script/internal/value"
)

// specBudget is the budget of one method of Spec. It is small because checking a history takes many calls.
const specBudget = 20_000

// Limits of the cache of Spec's results.
const (
	specCacheMax = 20_000 // entries
	specEntryMax = 2_000  // bytes of a state
)

// A specCall applies a command to a state of Spec. The zero value stands for __init__.
type specCall struct {
	state   string
	command record.Command
	result  value.Value // only for a method that checks the result
}

type specResult struct {
	state    string
	returned value.Value
	err      error // the operation is not allowed in that state
}

// Model implements [program.Runtime].
func (r *runtime) Model() *engine.Model {
	return &engine.Model{
		Init: func() any { return r.applySpec(specCall{}).state },
		Step: func(state, in, out any) (bool, any) {
			c := specCall{state: state.(string), command: in.(record.Command)}
			result, known := out.(record.Result)
			method, checks := r.specMethod(c.command)
			if method == nil || out != nil && !known || checks && !known {
				return true, state // unspecified, refused, or a pending operation whose effect depends on its result
			}
			if checks {
				c.result = result.Value
			}
			next := r.applySpec(c)
			if checks {
				return next.err == nil && next.returned.Tag() != value.False, next.state
			}
			return next.err == nil && (!known || value.Equal(next.returned, result.Value)), next.state
		},
		Answer: func(state, in any) any {
			c := specCall{state: state.(string), command: in.(record.Command)}
			if method, checks := r.specMethod(c.command); method == nil || checks {
				return nil
			}
			next := r.applySpec(c)
			if next.err != nil {
				return record.Refusal{Why: next.err.Error()}
			}
			return record.Result{Value: next.returned}
		},
	}
}

// specMethod returns the method of Spec for a command, or nil, and whether it checks the result instead of computing it.
func (r *runtime) specMethod(c record.Command) (method *program.Method, checks bool) {
	method = r.Spec.Handler(program.OnCommand + c.Kind())
	return method, method != nil && slices.Contains(method.Fields, program.ResultField) && !slices.Contains(c.Names(), program.ResultField)
}

// trySpec applies a command to Spec's initial state, and panics if that is an error. The linearizability checker can only take an
// error for "not allowed", so this is where a mistake in Spec is reported on its line.
func (r *runtime) trySpec(c record.Command) {
	result := r.applySpec(specCall{})
	if method, checks := r.specMethod(c); result.err == nil && method != nil && !checks {
		result = r.applySpec(specCall{state: result.state, command: c})
	}
	if result.err != nil && !isAssertion(result.err) {
		panic(program.Located(result.err))
	}
}

func (r *runtime) applySpec(c specCall) specResult {
	r.mu.Lock()
	result, ok := r.specs[c]
	r.mu.Unlock()
	if ok {
		return result
	}
	result = r.evaluateSpec(c)
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.specs) >= specCacheMax {
		clear(r.specs)
	}
	if len(c.state)+len(result.state) <= specEntryMax {
		r.specs[c] = result
	}
	return result
}

func (r *runtime) evaluateSpec(c specCall) (result specResult) {
	result.state = string(state{}.appendTo(nil))
	defer func() {
		switch failure := recover().(type) {
		case nil:
		case *engine.ProgramError: // from the top level, which the first step of the run has already reported
			result.err = failure
		default:
			panic(failure)
		}
	}()
	m := r.acquire(r.Params)
	defer m.release()
	self, method := &object{m: m, class: r.Spec}, r.Spec.Methods["__init__"]
	args := call{args: starlark.Tuple{self}}
	if c.state != "" {
		result.state, self.state = c.state, parseState(c.state)
		method, _ = r.specMethod(c.command)
		if args, result.err = m.specArguments(self, method, c); result.err != nil {
			return result
		}
	} else if method == nil && r.Spec.GeneratedInit {
		method = &program.Method{Name: "__init__", Line: r.Spec.Line}
	}
	if method == nil {
		return result
	}
	v, err := self.call(method.Name, interp.StepBudget-specBudget, args)
	if err != nil {
		result.err = err
		return result
	}
	if result.returned, err = m.encode(v); err != nil {
		result.err = program.ErrorAt(method.Line, "the result %v", err)
		return result
	}
	next, err := self.save(method.Line)
	if result.err = err; err == nil {
		result.state = string(next.appendTo(nil))
	}
	return result
}

// specArguments picks the fields that a method of Spec asks for from the command and its result.
func (m *machine) specArguments(self *object, method *program.Method, c specCall) (call, error) {
	var given starlark.Tuple
	var err error
	for _, role := range m.Roles {
		if h := role.Handler(method.Name); h != nil && given == nil && err == nil {
			given, err = m.fieldsOf(self, role, h, c.command.Body)
		}
	}
	names, fields := c.command.Names(), make(starlark.Tuple, len(method.Fields))
	for i := 0; err == nil && i < len(fields); i++ {
		if at := slices.Index(names, method.Fields[i]); at >= 0 {
			fields[i] = given[at]
		} else {
			fields[i], err = self.decode(c.result)
		}
	}
	return arguments(method, starlark.Tuple{self}, fields), err
}
