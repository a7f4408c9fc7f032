package security

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sealed"
)

const fixedAddresses = "the other nodes have a fixed list of addresses and would never contact it"

// Protocol is the security engine.
var Protocol = engine.Protocol{
	Name:  "security",
	Title: "Authentication: TLS, tokens and signatures",
	About: "TLS, mutual TLS, access tokens and signatures each stop some attacks on a hostile network, but not others. In this model, users make payments and compile programs " +
		"through a gateway while an attacker reads, replays and forges packets. It follows Dolev and Yao, 1983; RFCs 8446, 7519 and 8705; and Hardy, The Confused Deputy, 1988.",
	RealKeys: []engine.RealKeys{
		{System: "nginx", Names: "ssl_verify_client proxy_ssl_verify", Advice: "channel=mtls verifies client certificates"},
	},
	Roles: []engine.Role{
		{Name: "network", Letter: 'x', Min: 1, Default: 1, Max: 1, NoAdd: fixedAddresses, Help: "the attacker, who carries every packet and can read, drop, replay or forge it",
			Commands: []any{Replay{}, Forge{Amount: 100}, Drop{Packet: 1}},
			New:      newNode},
		{Name: "issuer", Letter: 'i', Min: 1, Default: 1, Max: 1, NoAdd: fixedAddresses, Help: "the authorization server, which issues access tokens", Commands: []any{Revoke{User: engine.ID('c', 1)}},
			New: newNode},
		{Name: "gateway", Letter: 'g', Min: 1, Default: 1, Max: 2, NoAdd: fixedAddresses, Help: "forwards user requests to the backend services and runs the compiler",
			New: newNode},
		{Name: "payments", Letter: 'p', Min: 1, Default: 1, Max: 1, NoAdd: fixedAddresses, Help: "the backend service that executes transfers", Commands: []any{Leak{}},
			New: newNode},
		{Name: "files", Letter: 'f', Min: 1, Default: 1, Max: 1, NoAdd: fixedAddresses, Help: "the backend service that stores user files and the gateway’s billing file", Commands: []any{Leak{}},
			New: newNode},
		{Name: "user", Letter: 'c', Min: 1, Default: 1, Max: 2, Help: "requests transfers and compilations", Sequential: true, Outside: true,
			Commands: []any{Transfer{To: "Bob", Amount: 10}, Compile{Source: "c1/prog", Output: "c1/out"}},
			New:      newNode},
	},
	Params: defaults(),
	Messages: []any{Packet{}, ClientHello{}, Finished{}, sealed.Box{}, Said{}, Login{}, Token{}, Request{},
		sealed.Share{}, Shares{}, Claims{}, Terms{}},
	Timers:   []any{retry{}, checked{}, expired{}},
	Results:  []any{Paid{}, Compiled{}, Unauthorized{}, Forbidden{}, OK{}, NoSuchPacket{}},
	Facts:    []any{Asked{}, Moved{}, Stolen{}, Named{}},
	Monitors: monitors(),
	Audit:    engine.Audit{Lost: lostWrites, Duplicated: duplicatePayments, FailedButApplied: rejectedButApplied, Overwrites: true},
	Goals:    goals(),
	Explore:  exploration(),

	Stage:    stage,
	Sandbox:  sandbox(),
	Answer:   answer,
	Layout:   engine.Star,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels: []engine.Panel{
		{Name: panelOverheard, Label: "captured packets", Kind: engine.LogPanel, Legend: "recent packets: filled cells are plaintext, and the others are protected by TLS"},
		{Name: panelRights, Label: "file permissions", Kind: engine.TablePanel, Legend: "each file, its owner, and the user who last had it written"},
	},
}

// newNode creates a node of any role.
func newNode(b engine.Birth) engine.Node {
	return engine.New(func(c engine.Config[Params]) engine.Node { return node(endpoint{Config: c}) })(b)
}

func node(p endpoint) engine.Node {
	switch p.ID.Letter() {
	case 'x':
		return &network{endpoint: p}
	case 'i':
		return &issuer{endpoint: p}
	case 'g':
		return &gateway{service: service{endpoint: p}}
	case 'p':
		return &payments{service: service{endpoint: p}}
	case 'f':
		return &files{service: service{endpoint: p}}
	}
	return &user{endpoint: p}
}

// exploration is the default search: a signed transfer with a nonce, while the attacker forges another and replays any packet. A second
// user, if there is one, compiles a program over the billing file.
func exploration() engine.Exploration {
	p := defaults()
	p.Channel, p.Token, p.Signed, p.Nonce, p.Expires = plain, noToken, true, true, 0
	return engine.Exploration{Params: p, Faults: engine.Faults{Timeouts: engine.NoTimeouts}, Commands: func(members []engine.NodeID) []engine.Asked {
		c1, c2, x1 := engine.ID('c', 1), engine.ID('c', 2), engine.ID('x', 1)
		all := []engine.Asked{{To: c1, Event: Transfer{"Bob", 10}}, {To: x1, Event: Forge{Amount: 100, At: forPayments}}, {To: x1, Event: Replay{}}}
		if slices.Contains(members, c2) {
			all = append(all, engine.Asked{To: c2, Event: Compile{"c2/prog", bills}})
		}
		return all
	}}
}
