package check

import (
	"fmt"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/workload"
)

// checkEcho requires that every request gets its own payload back. A timeout or an error fails too, but only Maelstrom blames a
// node for a request that it had no chance to answer.
func checkEcho(run *trace.Run, o Options) []trace.Finding {
	var findings []trace.Finding
	wrong := opsWhere(run, func(op *trace.Op) bool {
		return op.Outcome == trace.OK && trace.JSON(op.In["echo"]) != trace.JSON(op.Out["echo"])
	})
	if len(wrong) > 0 {
		op := wrong[0]
		text := fmt.Sprintf("%s echoed %s instead of %s (wrong in %d of %s)",
			op.Node, show(op.Out["echo"]), show(op.In["echo"]), len(wrong), showCount(len(run.Ops), "request"))
		findings = append(findings, whyWrongEcho(run, op).explain(run, trace.Finding{Kind: "wrong echo", Text: text}))
	}
	faults := faultPeriods(run)
	excused := func(op *trace.Op) bool {
		return !o.Maelstrom && op.Out == nil && faults.stop(op.Node, op.Call, op.Call+workload.Timeout)
	}
	if ops := opsWhere(run, func(op *trace.Op) bool { return op.Outcome != trace.OK && !excused(op) }); len(ops) > 0 {
		summary, example := outcomes(ops)
		text := fmt.Sprintf("every echo must succeed, but of %s, %s", showCount(len(run.Ops), "request"), summary)
		f := trace.Finding{Kind: "missing echo", Text: text}
		findings = append(findings, whyUnsuccessful(run, example).explain(run, f))
	}
	return findings
}

// whyWrongEcho explains a response with the wrong payload.
func whyWrongEcho(run *trace.Run, op *trace.Op) explanation {
	e := explanation{"The echo field of the response must be the echo field of the request, unchanged.", []trace.Citation{
		sent(op.Request, "%s asks %s to echo %s.", op.Client, op.Node, show(op.In["echo"])),
		sent(op.Response, "%s responds with %s.", op.Node, show(op.Out["echo"])),
	}}
	others := opsWhere(run, func(other *trace.Op) bool {
		return other.Node == op.Node && other.Call < op.Return && trace.JSON(other.In["echo"]) == trace.JSON(op.Out["echo"])
	})
	if len(others) > 0 {
		other := others[len(others)-1]
		e.hint = op.Node + " returned the payload of another request. Check for state that requests share."
		e.citations = append(e.citations, sent(other.Request, "%s asks %s to echo %s.",
			other.Client, op.Node, show(other.In["echo"])))
	}
	return e
}
