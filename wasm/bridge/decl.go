package bridge

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// declare writes what a protocol declares: all that a page knows of it.
func (d *doc) declare(p *engine.Protocol) {
	d.object(func() {
		d.kstr("name", p.Name)
		d.kstr("title", p.Title)
		d.kstr("about", p.About)
		d.kstr("layout", string(p.Layout))
		if p.Seconds {
			d.kbool("seconds", true)
		}
		if p.Minutes {
			d.kbool("minutes", true)
		}
		d.kstr("epoch", p.Epoch)
		if hasMasses(p) {
			d.kbool("masses", true)
		}
		if p.Explore.Outcomes != nil {
			d.kbool("outcomes", true)
		}
		if p.Model != nil {
			d.kbool("model", true)
			if p.Model.Accesses != nil {
				d.kbool("keyed", true)
			}
		}
		d.klist("roles", func() {
			for i := range p.Roles {
				r := &p.Roles[i]
				d.object(func() {
					d.kstr("name", r.Name)
					d.kstr("letter", string(rune(r.Letter)))
					d.kint("min", int64(r.Min))
					d.kint("max", int64(r.Max))
					d.kint("default", int64(r.Default))
					d.kbool("outside", r.Outside)
					if r.Crowd > 0 {
						d.kint("crowd", int64(r.Crowd))
					}
					d.kstr("help", r.Help)
				})
			}
		})
		d.klist("statuses", func() {
			for _, s := range p.Statuses {
				d.object(func() {
					d.kstr("name", s.Name)
					d.kstr("shape", string(s.Shape))
					d.kstr("means", s.Means)
					d.label(s.Label)
				})
			}
		})
		d.klist("kinds", func() {
			for _, k := range p.Kinds {
				d.object(func() {
					d.kstr("name", k.Name)
					d.kstr("intent", string(k.Intent))
					d.kstr("means", k.Means)
				})
			}
		})
		params, _ := engine.Describe(p.Params)
		d.klist("params", func() { d.fields(params, func(f *engine.Field) bool { return f.Mistake == "" }) })
		d.klist("mistakes", func() { d.fields(params, func(f *engine.Field) bool { return f.Mistake != "" }) })
		world, _ := engine.Describe(sim.DefaultSettings())
		d.klist("world", func() { d.fields(world, func(*engine.Field) bool { return true }) })
		d.klist("commands", func() {
			for i := range p.Roles {
				for _, c := range p.Roles[i].Commands {
					d.object(func() {
						d.kstr("name", engine.Hyphens(engine.KindOf(c)))
						d.kstr("role", p.Roles[i].Name)
						d.kstr("letter", string(rune(p.Roles[i].Letter)))
						if x, ok := c.(engine.Doer); ok {
							d.kstr("does", x.Does())
						}
						d.form(c)
					})
				}
			}
		})
		if len(p.Decisions) > 0 {
			d.klist("decisions", func() {
				for _, x := range p.Decisions {
					d.object(func() {
						d.kstr("name", x.Name)
						d.kstr("help", x.Help)
						d.kstrings("options", x.OptionNames())
					})
				}
			})
		}
		d.klist("goals", func() {
			for _, g := range sim.Goals(p) {
				d.object(func() {
					d.kstr("name", g.Name)
					d.kstr("help", g.Help)
					d.label(g.Label)
					if g.Measure {
						d.kbool("measure", true)
					}
					d.form(g.Form)
				})
			}
		})
		d.klist("panels", func() {
			for _, x := range p.Panels {
				d.object(func() {
					d.kstr("name", x.Name)
					d.kstr("kind", string(x.Kind))
					d.kstr("legend", x.Legend)
					d.label(x.Label)
					d.ktrue("onStage", x.OnStage)
					if x.Curves != nil {
						d.kint("every", int64(x.Every))
					}
				})
			}
		})
		d.klist("spans", func() {
			for i := range p.Spans {
				d.object(func() {
					d.kstr("name", p.Spans[i].Name)
					d.kstr("means", p.Spans[i].Means)
					d.label(p.Spans[i].Label)
				})
			}
		})
		d.klist("invariants", func() {
			for _, x := range p.Invariants {
				d.object(func() {
					d.kstr("name", x.Name)
					d.kstr("title", x.Title)
				})
			}
			for _, x := range p.Monitors {
				d.object(func() {
					d.kstr("name", x.Name)
					d.kstr("title", x.Title)
				})
			}
			for _, x := range p.Final {
				d.object(func() {
					d.kstr("name", x.Name)
					d.kstr("title", x.Title)
				})
			}
			for i := 0; p.Recorded != nil && i < len(p.Recorded.Checks); i++ {
				d.object(func() {
					d.kstr("name", p.Recorded.Checks[i].Name)
					d.kstr("title", p.Recorded.Checks[i].Title)
				})
			}
			if p.Model != nil && !p.Model.Measured {
				d.object(func() {
					d.kstr("name", linearizable.Name)
					d.kstr("title", linearizable.Title)
				})
			}
		})
		d.kstr("assumes", p.Assumes.Sentence())
		d.declareSandbox(p.Sandbox)
		d.declareRecording(p.Recorded)
	})
}

// hasMasses tells whether a page needs what draws masses, crowds and curves.
func hasMasses(p *engine.Protocol) bool {
	return slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return r.Crowd > 0 }) || slices.ContainsFunc(p.Kinds, func(k engine.Kind) bool { return k.Bulk }) || slices.ContainsFunc(p.Panels, func(x engine.Panel) bool { return x.Curves != nil })
}

func (d *doc) label(text string) {
	if text != "" {
		d.kstr("label", text)
	}
}

func (d *doc) form(form any) {
	fs, _ := engine.Describe(form)
	d.klist("fields", func() { d.fields(fs, func(*engine.Field) bool { return true }) })
}

func (d *doc) fields(fs []engine.Field, match func(*engine.Field) bool) {
	for i := range fs {
		f := &fs[i]
		if !match(f) {
			continue
		}
		d.object(func() {
			d.kstr("name", f.Name)
			d.kstr("type", f.Type)
			d.kstr("value", f.Value)
			d.kopt("help", f.Help)
			d.kopt("min", f.Min)
			d.kopt("max", f.Max)
			d.kopt("mistake", f.Mistake)
			d.kopt("alias", f.Alias)
			d.kopt("values", f.ValueAlias)
			if len(f.OneOf) > 0 {
				d.kstrings("oneof", f.OneOf)
			}
			if f.Arg {
				d.kbool("arg", true)
			}
			if f.Required {
				d.kbool("required", true)
			}
			if f.Optional {
				d.kbool("optional", true)
			}
		})
	}
}
