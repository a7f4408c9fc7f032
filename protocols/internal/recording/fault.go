package recording

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Fault is a scenario action that names hosts instead of nodes. It means what it means in a scenario.
type Fault struct {
	Verb    string
	Groups  [][]string // the hosts; only a partition has more than one group, and there is always one
	Both    bool
	Silent  bool
	Latency *engine.Dist
	Loss    *engine.PerMillion
}

// A faultForm is the syntax of one verb.
type faultForm struct {
	verb    string
	hosts   []int // how many it takes; nil for a partition
	options []string
	usage   string
}

// faultForms returns the verbs of a version of the format.
func faultForms(version int) []faultForm {
	forms := []faultForm{
		{"crash", []int{1}, []string{"silent"}, "crash HOST [silent=true]"},
		{"restart", []int{1}, nil, "restart HOST"},
		{"partition", nil, nil, "partition HOST... | HOST..."},
		{"isolate", []int{1}, nil, "isolate HOST"},
		{"cut", []int{2}, []string{"both"}, "cut FROM TO [both=true]"},
		{"heal", []int{0, 2}, nil, "heal [HOST HOST]"},
		{"link", []int{2}, []string{"latency", "loss", "both"}, "link FROM TO [latency=5ms] [loss=10%] [both=true]"},
		{"set", []int{0}, []string{"latency", "loss"}, "either set latency=5ms or set loss=10%"},
	}
	if version == 1 {
		return forms
	}
	return append(forms, faultForm{"pause", []int{1}, nil, "pause HOST"}, faultForm{"resume", []int{1}, nil, "resume HOST"})
}

// ParseFault reads an action of format 1, such as "partition a | b c".
func ParseFault(line string, hosts []Host) (*Fault, error) {
	words, err := engine.Words(strings.ReplaceAll(strings.TrimSpace(line), "|", " | "))
	if err != nil {
		return nil, err
	}
	return parseFault(words, hosts, 1)
}

func parseFault(words []engine.Word, hosts []Host, version int) (*Fault, error) {
	form, err := formOf(words, version)
	if err != nil {
		return nil, err
	}
	f := &Fault{Verb: form.verb, Groups: [][]string{nil}}
	var seen []string
	for _, w := range words[1:] {
		name := w.Value
		switch {
		case w.Key != "" && !slices.Contains(form.options, w.Key):
			return nil, say.Errorf("%s has no option %s; expected %s", f.Verb, engine.Quote(w.Key), form.usage)
		case w.Key != "":
			name, err = w.Key+"=", f.setOption(w)
		case w.Value == "|" && form.hosts == nil:
			f.Groups = append(f.Groups, nil)
			continue
		default:
			err = f.addHost(name, hosts)
		}
		if err != nil {
			return nil, err
		}
		if slices.Contains(seen, name) {
			return nil, say.Errorf("%s is given twice", name)
		}
		seen = append(seen, name)
	}
	if !f.fits(form) {
		return nil, say.Errorf("expected %s", form.usage)
	}
	return f, nil
}

func formOf(words []engine.Word, version int) (faultForm, error) {
	var verb string
	if len(words) > 0 {
		verb = words[0].String()
	}
	var verbs []string
	for _, form := range faultForms(version) {
		if form.verb == verb {
			return form, nil
		}
		verbs = append(verbs, form.verb)
	}
	problem, hint := verb+" is not supported", ""
	switch verb {
	case "pause", "resume", "slow":
		problem += ", because Go can't suspend a host's goroutines"
	case "skew":
		problem += ", because all hosts share one clock"
	case "drop", "duplicate", "delay", "deliver", "hold", "release", "lose", "fail", "load", "add", "remove":
	default:
		problem, hint = "unknown action "+engine.Quote(verb), engine.DidYouMean(verb, verbs)
	}
	return faultForm{}, say.Errorf("%s; expected %s%s", problem, engine.OneOf(verbs), hint)
}

func (f *Fault) fits(form faultForm) bool {
	if form.hosts == nil {
		return len(f.Groups) > 1 && !slices.ContainsFunc(f.Groups, func(g []string) bool { return len(g) == 0 })
	}
	return slices.Contains(form.hosts, len(f.Groups[0])) && (f.Verb != "set" || (f.Latency == nil) != (f.Loss == nil))
}

func (f *Fault) addHost(name string, hosts []Host) error {
	i, err := FindHost(hosts, name)
	if err != nil {
		return err
	}
	if hosts[i].Client && (f.Verb == "crash" || f.Verb == "restart") {
		return say.Errorf("cannot %s %s: clients don't crash; make it a server", f.Verb, name)
	}
	last := len(f.Groups) - 1
	f.Groups[last] = append(f.Groups[last], name)
	return nil
}

func (f *Fault) setOption(w engine.Word) error {
	switch {
	case w.Key == "latency":
		latency, err := engine.ParseDist(w.Value)
		f.Latency = &latency
		return err
	case w.Key == "loss":
		loss, err := engine.ParsePerMillion(w.Value)
		if f.Loss = &loss; err != nil || loss < 0 || loss > 1_000_000 {
			return say.Errorf("expected a loss from 0%% to 100%%, not %s", engine.Quote(w.Value))
		}
	case w.Value != "true" && w.Value != "false":
		return say.Errorf("expected %s=true or %s=false, not %s", w.Key, w.Key, w.String())
	case w.Key == "both":
		f.Both = w.Value == "true"
	default:
		f.Silent = w.Value == "true"
	}
	return nil
}

// Process returns the host whose process the action crashes, restarts, pauses or resumes, or else "".
func (f *Fault) Process() string {
	switch f.Verb {
	case "crash", "restart", "pause", "resume":
		return f.Groups[0][0]
	}
	return ""
}

// IsRepair reports whether the action only undoes faults.
func (f *Fault) IsRepair() bool {
	removesLoss := f.Latency == nil && (f.Loss == nil || *f.Loss == 0)
	switch f.Verb {
	case "heal", "restart", "resume":
		return true
	case "link", "set":
		return removesLoss
	}
	return false
}

// SaveCrashLog begins the last log of a process that crashes at a Save. The rest is like `before Save("key")`.
const SaveCrashLog = "about to crash, just "

// SavePoint returns the rest of the [SaveCrashLog] of the crash at a step, or "" if it is no crash at a Save.
func (r *Recording) SavePoint(step int) string {
	if !r.Steps[step].Is("crash") {
		return ""
	}
	for _, s := range slices.Backward(r.Steps[:step]) {
		if s.Host != r.Steps[step].Host || !s.RunsCode() {
			continue
		}
		for _, e := range s.Events {
			if point, ok := strings.CutPrefix(e.Text, SaveCrashLog); ok && e.Kind == Log {
				return point
			}
		}
		// A step that only sends may be the rest of what the process wrote before that Save.
		onlySends := s.Kind == Wake && !slices.ContainsFunc(s.Events, func(e Event) bool { return e.Kind != Send })
		if !onlySends {
			break
		}
	}
	return ""
}

// String returns the line that [ParseFault] reads.
func (f *Fault) String() string {
	words := []string{f.Verb}
	for i, group := range f.Groups {
		if i > 0 {
			words = append(words, "|")
		}
		words = append(words, group...)
	}
	if f.Latency != nil {
		words = append(words, "latency="+f.Latency.String())
	}
	if f.Loss != nil {
		words = append(words, "loss="+f.Loss.String())
	}
	if f.Both {
		words = append(words, "both=true")
	}
	if f.Silent {
		words = append(words, "silent=true")
	}
	return strings.Join(words, " ")
}
