package security

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line.
type Params struct {
	Channel string          `help:"transport security: plain is unencrypted, tls encrypts and authenticates the server (RFC 8446), and mtls also authenticates the client" oneof:"plain tls mtls"`
	Token   string          `help:"the type of access token: none, bearer (anyone who holds it can use it) or bound (valid only with the user’s client certificate, RFC 8705; without mtls it acts as a bearer token)" oneof:"none bearer bound"`
	Signed  bool            `help:"users sign their requests, so an attacker cannot alter or forge them"`
	Expires engine.Duration `help:"the lifetime of a token or signature; 0s means no expiration (our default is 5m)" min:"0s" max:"24h"`
	Nonce   bool            `help:"each transfer carries a unique nonce, which the payments service uses as an idempotency key"`
	Early   bool            `help:"users send requests as 0-RTT early data in their first packet, under a key from an earlier session (RFC 8446, section 2.3; requires tls or mtls)" alias:"early-data ssl_early_data:on=true,off=false"`
	Deputy  string          `help:"whose permissions apply when the gateway writes a file that the user chose: only the user’s (callers-rights) or also the gateway’s (own-rights)" oneof:"callers-rights own-rights"`
	Retry   engine.Duration `help:"how long a user waits for a response before retrying (our default)" min:"1ms" max:"1h"`

	NoNonce      bool `mistake:"the payments service does not check whether it has already paid a nonce"`
	NoAudience   bool `mistake:"services do not check a token’s audience"`
	TrustsInside bool `mistake:"only the gateway authenticates requests, and the backend services trust every caller" alias:"perimeter-only"`
	LendsRights  bool `mistake:"the gateway uses its own permissions to write a file that the user chose" alias:"confused-deputy"`
}

// The values of channel, token and deputy.
const (
	plain = "plain"
	tls   = "tls"
	mtls  = "mtls"

	noToken = "none"
	bearer  = "bearer"
	bound   = "bound"

	callersRights = "callers-rights"
	ownRights     = "own-rights"
)

func defaults() Params {
	return Params{Channel: tls, Token: bearer, Expires: 5 * engine.Minute, Deputy: callersRights, Retry: engine.Second}
}

// unsafePayments names the setting under which a payment can be repeated or forged without a stolen token, or returns "".
func unsafePayments(p Params) string {
	switch {
	case !p.Signed && p.Token == noToken && p.Channel != mtls:
		return "token=none"
	case !p.Nonce:
		return "nonce=false"
	}
	return ""
}

// unsafeAfterTheft is like unsafePayments, for an attacker who holds a user's token.
func unsafeAfterTheft(p Params) string {
	switch {
	case p.Signed:
	case p.Token == bearer:
		return "token=bearer"
	case p.Channel != mtls:
		return "channel=" + p.Channel
	}
	return unsafePayments(p)
}

// unsafeFiles names the setting under which a user can write to a file that it does not own, or returns "".
func unsafeFiles(p Params) string {
	if p.Deputy == ownRights {
		return "deputy=own-rights"
	}
	return ""
}
