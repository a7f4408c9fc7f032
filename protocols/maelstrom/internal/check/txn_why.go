package check

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/protocols/internal/trace"
)

func (v txnVersion) String() string {
	return fmt.Sprintf("key %s = %s", shorten(v.key), shorten(v.value))
}

// name is how an explanation refers to the transaction.
func (t *transaction) name() string { return t.Client + "'s transaction" }

func (h *txnHistory) citeRead(r txnRead) trace.Citation {
	t := h.txns[r.reader]
	return sent(t.Response, "%s commits %s, which reads %s.", t.Node, t.name(), r.txnVersion)
}

func (h *txnHistory) explainAbortedRead(r txnRead) trace.Finding {
	writer, reader := h.txns[r.writer], h.txns[r.reader]
	code := show(writer.Out["code"])
	f := trace.Finding{Kind: "aborted read (G1a)"}
	f.Text = fmt.Sprintf("a transaction on %s read %s, but %s aborted the transaction that wrote it",
		reader.Node, r.txnVersion, writer.Node)
	why := because(fmt.Sprintf("Error %s tells the client that the transaction had no effect, but its write became visible. "+
		"Apply and replicate writes only once a transaction commits.", code))
	if m := h.carrier(r); m != nil {
		why.citations = h.citeCarrier(r, m, "")
	}
	return why.explain(h.run, f, h.citeRead(r),
		landed(writer.Request, "%s receives %s, which writes %s.", writer.Node, writer.name(), r.txnVersion),
		sent(writer.Response, "%s aborts %s with error %s.", writer.Node, writer.name(), code))
}

func (h *txnHistory) explainIntermediateRead(r txnRead, final string) trace.Finding {
	writer, reader := h.txns[r.writer], h.txns[r.reader]
	f := trace.Finding{Kind: "intermediate read (G1b)"}
	f.Text = fmt.Sprintf("a transaction on %s read %s, which a transaction on %s wrote and then overwrote with %s",
		reader.Node, r.txnVersion, writer.Node, shorten(final))
	const rule = "Expose only a transaction's last write to each key, by applying or sending its writes together."
	why := because(rule)
	switch m := h.carrier(r); {
	case m != nil && carriesPair(trace.Decode(m.Body), r.key, final):
		why = because(fmt.Sprintf("%s got both writes in one message, but let a transaction see the earlier one. %s", m.To, rule),
			h.citeCarrier(r, m, ", along with the final value "+shorten(final))...)
	case m != nil:
		why = because(fmt.Sprintf("The intermediate write left %s in a message of its own, without the final one. %s", writer.Node, rule),
			h.citeCarrier(r, m, ", without the final value "+shorten(final))...)
	case writer.Node == reader.Node && writer.Return >= reader.Call:
		why = because(fmt.Sprintf("The two transactions overlapped on %s, and one saw the other half done. "+
			"Make a transaction's writes visible together, when it commits.", reader.Node))
	}
	return why.explain(h.run, f, h.citeRead(r),
		landed(writer.Request, "%s receives %s, which writes %s and then overwrites it with %s.",
			writer.Node, writer.name(), r.txnVersion, shorten(final)),
		citeCommitted(&writer))
}

// citeCommitted points at a transaction's response if it committed, and otherwise at nothing.
func citeCommitted(t *transaction) trace.Citation {
	if t.Outcome != trace.OK {
		return trace.Citation{}
	}
	return sent(t.Response, "%s commits %s.", t.Node, t.name())
}

// carrier returns the first message that took a version from its writer's node to a service or to its reader's node, or nil.
func (h *txnHistory) carrier(r txnRead) *trace.Message {
	writer, reader := h.txns[r.writer], h.txns[r.reader]
	if writer.Request == 0 || reader.Response == 0 {
		return nil
	}
	request, response := h.run.Message(writer.Request), h.run.Message(reader.Response)
	hosts := h.run.Services
	if reader.Node != writer.Node {
		hosts = append([]string{reader.Node}, hosts...)
	}
	for _, host := range hosts {
		for _, m := range messagesCarrying(h.run, host, request, response.ID, r.key, r.value) {
			if deliveredBy(m, response.Sent) {
				return m
			}
		}
	}
	return nil
}

// citeCarrier points at the arrival of a version, and at the loss of the write that should have replaced it.
func (h *txnHistory) citeCarrier(r txnRead, m *trace.Message, remark string) []trace.Citation {
	citations := []trace.Citation{landed(m.ID, "%s receives %s in %s from %s%s.", m.To, r.txnVersion, showType(m), m.From, remark)}
	final, replaced := h.overwrite(r)
	if !replaced {
		return citations
	}
	next := txnVersion{r.key, final}
	for _, later := range messagesCarrying(h.run, m.To, h.run.Message(h.txns[r.writer].Request), len(h.run.Messages)+1, r.key, final) {
		switch {
		case later == m:
			return citations
		case later.Fate == trace.Partitioned:
			return append(citations, landed(later.ID, "A partition drops the separate message with the final write, %s.", next))
		case later.Fate == trace.Delivered && later.Landed < m.Landed:
			return append(citations, landed(later.ID, "%s receives the final write, %s, first: it overtook the earlier one.", m.To, next))
		case later.Fate == trace.Delivered:
			return append(citations, landed(later.ID, "%s receives the final write, %s, in a separate message.", m.To, next))
		}
	}
	return citations
}

// explainCycle numbers the transactions of a cycle, and says for each why it follows the previous one.
func (h *txnHistory) explainCycle(cycle []txnRead, writes bool) trace.Finding {
	f := trace.Finding{Kind: "circular reads (G1c)"}
	relation := "read a write of"
	if writes {
		f.Kind, relation = "write cycle (G0)", "read and overwrote a write of"
	}
	var nodes []string
	var citations []trace.Citation
	for i, r := range cycle {
		t := h.txns[r.reader]
		number, previous := (i+1)%len(cycle)+1, i+1
		wrote := cycle[(i+1)%len(cycle)].txnVersion
		does := fmt.Sprintf("reads %s from T%d, and writes %s", r.txnVersion, previous, wrote)
		if final, _ := t.finalWrite(r.key); writes && wrote.key != r.key {
			does = fmt.Sprintf("reads %s from T%d, overwrites it with %s, and writes %s", r.txnVersion, previous, shorten(final), wrote)
		}
		citations = append(citations, sent(t.Response, "%s commits T%d for %s, which %s.", t.Node, number, t.Client, does))
		nodes = append(nodes, t.Node)
	}
	slices.Sort(nodes)
	nodes = slices.Compact(nodes)
	where := strings.Join(nodes[:min(3, len(nodes))], " and ")
	if len(nodes) > 2 {
		where = fmt.Sprintf("%d nodes", len(nodes))
	}
	f.Text = fmt.Sprintf("%d transactions on %s form a cycle: each %s the previous one, so none of them can be first",
		len(cycle), where, relation)
	why := because("A transaction's write became visible before that transaction had done all of its reads. " +
		"Keep writes private until a transaction commits, and then apply them together.")
	if len(cycle) > trace.EvidenceMax/2 { // there is no room to cite how the writes travelled
		return why.explain(h.run, f, citations...)
	}
	for i, r := range cycle {
		if m := h.carrier(r); m != nil {
			why.citations = append(why.citations, landed(m.ID, "%s receives T%d's write of %s in %s from %s.",
				m.To, i+1, r.txnVersion, showType(m), m.From))
		}
	}
	return why.explain(h.run, f, citations...)
}
