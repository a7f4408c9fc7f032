package parts

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/payments"
)

const httpPaymentRequired = 402

// paymentsKind returns a charge's ID from charge, and a number of charges from list and refund.
func paymentsKind() *Kind {
	return &Kind{Protocol: &payments.Protocol, Title: "Payment provider", Icon: engine.ServerIcon, Client: "client", Headline: "charges", Caption: "charges: %",
		Trail: paymentsTrail(), Defers: true,
		declines: func(result any) bool {
			rejected, _ := result.(payments.Rejected)
			return rejected.Status == httpPaymentRequired
		},
		Use: func(_, command any) Use {
			_, lists := command.(payments.List)
			return Use{Counts: lists}
		},
		Read: func(result any) (o Output) {
			switch r := result.(type) {
			case payments.Charged:
				o.Values = []string{r.ID}
			case payments.Refunded:
				o.Values = []string{strconv.Itoa(r.Count)}
			case payments.NothingToRefund:
				o.Values = []string{"0"}
			case payments.Listed:
				o.Values = []string{strconv.Itoa(r.Count)}
			}
			return o
		}}
}
