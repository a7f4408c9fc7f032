// Package security models authentication and authorization between services on a hostile network. Users make payments and compile programs
// through a gateway, protected by a choice of TLS, mutual TLS, access tokens, signatures and nonces.
//
// The network is a Dolev-Yao attacker: it can read, drop, replay and forge packets, and can act as a client itself, but it cannot break
// cryptography. This is a symbolic model with no real ciphers (see package sealed).
//
// # Guarantees
//
// Each mechanism protects against some attacks and not others:
//
//   - TLS 1.3 encrypts a connection and numbers its records, so a replayed record fails to decrypt (RFC 8446, sections 5.2 and 5.3). It
//     does not authenticate the client. Each gateway accepts the same 0-RTT early data only once, but a replay to another gateway succeeds
//     (section 8).
//   - Mutual TLS authenticates the calling node, but not the user on whose behalf it calls.
//   - An access token names a subject, an audience and an expiration time (RFC 7519, sections 4.1.2 to 4.1.4). Anyone who holds a bearer
//     token can use it. A certificate-bound token is rejected if it is presented with a different certificate (RFC 8705, section 3).
//   - A signature proves that the user wrote a request, but does not prevent replay. For that, each transfer needs a nonce, which the
//     payments service stores and uses as an idempotency key.
//   - File permissions limit what each user can write. The gateway plays the compiler in Hardy's "The Confused Deputy": it can write to the
//     directory that holds the billing file, and with deputy=own-rights it writes its output there if a user asks. With
//     deputy=callers-rights it states whose authority each write uses, like the system call that was added in Hardy's account.
//
// A requested transfer is paid only once, and no other is paid, provided that transfers carry nonces and users are authenticated by a
// signature, a client certificate or a token that has not been stolen.
//
// The audit counts lost transfers, lost compiler output and duplicate payments. A request that is rejected, for example because it expired
// while the user retried, counts as failed-but-applied if it was paid or wrote its output. Forged payments and stale reads are not counted.
//
// # Simplifications
//
//   - Each request uses a new connection, on which each side sends one record.
//   - A record that fails to decrypt is ignored; TLS would close the connection. The attacker can drop any packet anyway.
//   - The payments and files services take 1 ms to validate a request, and its credentials can expire in that time. Expiration is a race
//     between two timers instead of a clock comparison, so the model checker explores both outcomes.
//   - All gateways share one certificate and one session ticket key. A user whose request times out tries the next gateway.
//   - Messages are named for what they do. Real ciphers, certificate chains, refresh tokens and consent are not modeled.
//
// # Injectable bugs
//
//   - no-nonce: the payments service does not check whether it has already paid a nonce.
//   - no-audience: services do not check a token's audience.
//   - trusts-inside: only the gateway authenticates requests, and the backend services trust every caller.
//   - lends-rights: the gateway uses its own permissions to write a file that the user chose.
//
// # Sources
//
//   - Dolev and Yao, "On the Security of Public Key Protocols", 1983, section I.
//   - RFC 8446 (TLS 1.3), RFC 7519 (JSON Web Token) and RFC 8705 (OAuth 2.0 mutual TLS and certificate-bound access tokens).
//   - Hardy, "The Confused Deputy", 1988.
package security
