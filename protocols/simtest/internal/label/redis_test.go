package label

import (
	"fmt"
	"strings"
	"testing"
)

// resp encodes each line as an array of strings.
func resp(lines ...string) (data string) {
	for _, line := range lines {
		words := strings.Fields(line)
		data += fmt.Sprintf("*%d\r\n", len(words))
		for _, word := range words {
			data += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
		}
	}
	return data
}

func crlf(text string) string { return strings.ReplaceAll(text, "\n", "\r\n") }

var redisScript = script{
	{true, resp("hello 3 auth default " + secret), "control: HELLO | 3 …"},
	{false, crlf("-ERR unknown command `hello`, with args beginning with: `3`, `auth`, `default`, `" + secret + "`\n"),
		"control: HELLO error | ERR unknown command"},
	{true, resp("auth " + secret), "control: AUTH | …"},
	{false, crlf("+OK\n"), "control: AUTH response | OK"},
	{true, resp("client setinfo LIB-NAME go-redis"), "control: CLIENT SETINFO | LIB-NAME go-redis"},
	{false, crlf("-ERR Unknown subcommand\n"), "control: CLIENT SETINFO error | ERR Unknown subcommand"},
	{true, resp("incr visits"), "request: INCR | visits"},
	{false, crlf(":7\n"), "response: INCR response | 7"},
	{true, resp("get k"), "request: GET | k"},
	{false, crlf("$11\nhello world\n"), `response: GET response | "hello world"`},
	{true, resp("hgetall h"), "request: HGETALL | h"},
	{false, crlf("|1\n+ttl\n:9\n%2\n+a\n~2\n#t\n,1.5\n$1\nb\n_\n"), "response: HGETALL response | a t 1.5 b (nil)"},
	{true, resp("lrange l 0 -1"), "request: LRANGE | l 0 -1"},
	{false, crlf(">2\n$10\ninvalidate\n*1\n$1\nk\n"), "response: push invalidate | k"},
	{false, resp("message a b"), "response: LRANGE response | message a b"},
	{true, resp("keys x"), "request: KEYS | x"},
	{false, crlf("*0\n"), "response: KEYS response | (empty)"},
	{true, resp("lpop visits"), "request: LPOP | visits"},
	{false, crlf("!9\nWRONGTYPE\n"), "error: LPOP error | WRONGTYPE"},
	{true, resp("subscribe a b", "ping"), "request: SUBSCRIBE | a b; then PING"},
	{false, crlf("*3\n$9\nsubscribe\n$1\na\n:1\n"), "response: SUBSCRIBE response | a 1"},
	{false, resp("message a hi"), "response: push message | a hi"},
	{false, crlf("*3\n$9\nsubscribe\n$1\nb\n:2\n"), "response: SUBSCRIBE response | b 2"},
	{false, resp("pong"), "response: PING response | pong"},
	{true, resp("unsubscribe", "lrange l 0 2"), "request: UNSUBSCRIBE | then LRANGE l 0 2"},
	{false, crlf("*3\n$11\nunsubscribe\n$1\na\n:1\n*3\n$11\nunsubscribe\n$1\nb\n:0\n"),
		"response: UNSUBSCRIBE response | a 1; then UNSUBSCRIBE response b 0"},
	{false, resp("message a b"), "response: LRANGE response | message a b"},
}

func TestRedisRepliesAreTiedToCommands(t *testing.T) { redisScript.check(t) }

func TestAnErrorNamesARedisPipeline(t *testing.T) {
	expect(t, describe(t, []write{{true, resp("set k \x00", "incr k", "get x")}, {false, crlf("+OK\n-ERR no\n$-1\n")}}),
		"request: SET | k (1 byte); then INCR k; then GET x",
		"error: INCR error | ERR no; after SET response OK; then GET response (nil)")
}

func TestAWrongRedisPasswordIsAnError(t *testing.T) {
	expect(t, describe(t, []write{{true, resp("auth x")}, {false, crlf("-WRONGPASS invalid username-password pair\n")}}),
		"control: AUTH | …", "error: AUTH error | WRONGPASS")
}

func TestNoRedisPasswordReachesALabel(t *testing.T) {
	for _, command := range []string{"AUTH ~", "auth ~ ~", "HELLO 3 AUTH ~ ~", "HELLO AUTH ~ ~", "MIGRATE h 1 k 0 9 AUTH ~",
		"MIGRATE h 1 k 0 9 COPY AUTH2 ~ ~ KEYS a", "MIGRATE AUTH ~", "CONFIG SET requirepass ~",
		"config set maxmemory 1 masterauth ~", "ACL SETUSER bob on >~", "SENTINEL SET m auth-pass ~"} {
		command = strings.ReplaceAll(command, "~", secret)
		quoted := write{false, crlf("-ERR unknown command, with args beginning with: " + command + "\n")}
		for _, data := range []string{resp(command), crlf(command + "\n")} {
			for _, before := range []string{"", resp("ping"), resp("client reply skip", "ping"), crlf("PING\n"),
				crlf("PROXY TCP4 10.0.0.1 10.0.0.2 1 6379\n"), crlf("\n\n\x00\nQUIT\n!\x00\x00\x00"),
				crlf("*3\n$3\nget\n$1\nk\n")} {
				writes := []write{{true, before + data}, quoted}
				if before == resp("ping") {
					writes[1].data = crlf("+PONG\n") + quoted.data
				}
				expectNoSecret(t, writes)
			}
		}
	}
	for _, writes := range [][]write{
		{{true, resp("config get *")}, {false, resp("requirepass " + secret)}},
		{{true, resp("acl genpass")}, {false, crlf("$8\n" + secret + "\n")}},
		{{true, resp("multi", "config get *", "exec")}, {false, crlf("+OK\n+QUEUED\n*1\n") + resp("requirepass "+secret)}},
		{{true, resp("monitor", "ping")}, {false, crlf("+OK\n+1.0 [0 a:1] \"auth\" \"" + secret + "\"\n")}},
	} {
		expectNoSecret(t, writes)
	}
}

func TestAnEndlessRedisPipelineLosesOnlyNames(t *testing.T) {
	lines := describe(t, []write{{true, strings.Repeat(resp("get k"), pendingMax+1)}, {false, crlf(":1\n")}})
	expect(t, lines[1:], "response: Redis response")
}
