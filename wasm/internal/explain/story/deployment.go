package story

import (
	"slices"
	"strings"

	"quorumlab/protocols/deployed"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/explain/faults"
	"quorumlab/wasm/internal/explain/sandbox"
)

// Doubt returns why a verdict at the end of a source says nothing about its script's deployment, or "" if it holds.
func (src *Source) Doubt(v engine.Verdict) string {
	if src.Script == nil || src.Script.Deployment == nil {
		return ""
	}
	p := src.Script.Cluster.Protocol
	var incidents []string
	for _, c := range faults.Of(p, src.Recording.Actions(), src.Marks).Changes {
		var in *engine.Incident
		if c.Mark != nil {
			in = scenario.FindIncident(p, c.Mark.Incident)
		}
		switch {
		case c.At > src.Until:
		case in != nil:
			incidents = append(incidents, in.Title)
		case !c.Repair && !c.Request:
			incidents = append(incidents, deployed.AnyFault)
		}
	}
	return src.Script.Deployment.Doubt(incidents, v)
}

// withhold takes the verdict from an outcome that the deployment need not share.
func (t *Teller) withhold(o *Outcome) {
	if o.Doubt = t.Doubt(o.Verdict); o.Doubt != "" {
		o.Label, o.Title, o.Text = "Not checked", "The model differs from your system here.", o.Doubt+"\nIn the model: "+strings.TrimSuffix(o.Title, ".")+"."
		o.Fixable = false
	}
}

// Waiver rewrites the reason why an invariant is not guaranteed with the real names of its settings, as code. It leaves out the
// alternatives that name a setting which the script's deployment lacks. It is empty if all that remains is a command of the model.
func Waiver(script *scenario.Script, because string) string {
	var kept []string
	for alternative := range strings.SplitSeq(because, " or ") {
		if text, ok := respell(script, alternative); ok {
			kept = append(kept, text)
		}
	}
	if len(kept) == 0 && namesSetting(&script.Cluster, because) {
		return "these settings"
	}
	return strings.Join(kept, " or ")
}

func namesSetting(c *scenario.Cluster, because string) bool {
	return slices.ContainsFunc(strings.Fields(because), func(word string) bool {
		key, _, assigns := strings.Cut(word, "=")
		return assigns && c.Setting(key) != ""
	})
}

func respell(script *scenario.Script, text string) (_ string, ok bool) {
	words := strings.Fields(text)
	for i, w := range words {
		if !strings.Contains(w, "=") {
			continue
		}
		setting, comma := strings.CutSuffix(w, ",")
		name, has := sandbox.Spell(script, setting)
		if !has {
			return "", false
		}
		if words[i] = "`" + name + "`"; comma {
			words[i] += ","
		} else if i+1 < len(words) && strings.Contains(words[i+1], "=") {
			words[i] += " and"
		}
	}
	return strings.Join(words, " "), true
}
