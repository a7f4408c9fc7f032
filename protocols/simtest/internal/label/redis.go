package label

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/internal/recording"
)

var (
	// redisStart matches a command up to its name, so a stream is recognized before any argument can be shown.
	redisStart = regexp.MustCompile(`^\*[1-9]\d{0,8}\r\n\$[1-9]\d?\r\n[A-Za-z][\w.-]*\r\n`)
	redisName  = regexp.MustCompile(`^[A-Za-z][\w.-]{0,39}$`)

	// redisContainers are the commands whose first argument is a subcommand.
	redisContainers = strings.Fields(`ACL CLIENT CLUSTER COMMAND CONFIG FUNCTION LATENCY MEMORY MODULE OBJECT PUBSUB
		SCRIPT SENTINEL SLOWLOG XGROUP XINFO`)
	redisSubscriptions = strings.Fields(`SUBSCRIBE PSUBSCRIBE SSUBSCRIBE UNSUBSCRIBE PUNSUBSCRIBE SUNSUBSCRIBE`)
	redisMessages      = strings.Fields(`MESSAGE PMESSAGE SMESSAGE`)

	// redisSetup are the commands that clients send by themselves on a new connection. Clients expect older servers to
	// reject some of them, so only the errors in redisRefusals are failures.
	redisSetup = []string{"HELLO", "AUTH", "SELECT", "READONLY", "CLIENT SETINFO", "CLIENT SETNAME", "CLIENT TRACKING",
		"CLIENT MAINT_NOTIFICATIONS"}
	redisRefusals = []string{"WRONGPASS", "DENIED", "ERR invalid password", "ERR max number of clients",
		"ERR DB index is out of range"}

	// redisSecrets has the commands that can carry or return a password, and how many of their words are shown.
	redisSecrets = map[string]int{"AUTH": 1, "HELLO": 2, "MIGRATE": 4, "CONFIG": 3, "ACL": 2, "SENTINEL": 3,
		"SLOWLOG": 2, "COMMAND": 3}
	// redisSafeReplies are the only text shown of a reply to those. An error may quote the command, password included.
	redisSafeReplies = append([]string{"OK", "QUEUED", "NOAUTH", "NOPERM", "NOPROTO", "ERR unknown command"},
		append(slices.Clone(redisRefusals), "ERR")...)
)

// A redisSession ties replies to commands, by their order.
type redisSession struct {
	pending       []redisCommand // without a reply yet; at most pendingMax
	untied        bool           // never reset: replies no longer match commands, so any of them may hold a password
	secretInMulti bool           // since the last MULTI, so the reply to EXEC may hold a password
}

type redisCommand struct {
	name    string
	secret  bool
	replies int // that are still due: a subscription is confirmed once for each channel
}

func (s *redisSession) untie() { s.untied, s.pending = true, nil }

func startsRedis(data []byte) bool {
	return bytes.HasPrefix(data, []byte("*")) && redisStart.Match(data)
}

// answersRedis recognizes the first byte of a reply.
func answersRedis(data []byte) bool {
	return len(data) > 0 && strings.IndexByte(respLines+respBlobs+respAggregates, data[0]) >= 0
}

// redisCommands follows what a Redis client sends.
type redisCommands struct {
	session *redisSession
	reader  respReader

	// The current command.
	item  *item // nil until its name is complete
	next  int   // the index of the next word to show
	limit int   // the number of words that may be shown
}

func (r *redisCommands) decode(m *message, data []byte) bool {
	for len(data) > 0 {
		var ok bool
		data, ok = r.reader.read(data)
		if !ok || !r.report(m, &r.reader.value) {
			r.session.untie()
			return false
		}
	}
	return true
}

// report adds what is new of a command, and returns false if the value is not one.
func (r *redisCommands) report(m *message, v *respValue) bool {
	if v.mixed || v.kind != 0 && v.kind != '*' {
		return false
	}
	if r.item == nil {
		first := strings.ToUpper(v.word(0))
		awaitsName := v.count == 0 || v.count == 1 && slices.Contains(redisContainers, first)
		if awaitsName && !v.complete {
			return true
		}
		if !redisName.MatchString(first) {
			return false
		}
		r.begin(v, first)
	}
	m.add(r.item, r.arguments(v))
	if v.complete {
		r.session.expect(r.item.name, v)
		r.item = nil
	}
	return true
}

func (r *redisCommands) begin(v *respValue, first string) {
	r.item, r.next = &item{role: recording.Request, name: first}, 1
	if slices.Contains(redisContainers, first) && redisName.MatchString(v.word(1)) {
		r.item.name += " " + strings.ToUpper(v.word(1))
		r.next = 2
	}
	if slices.Contains(redisSetup, r.item.name) {
		r.item.role = recording.Control
	}
	r.limit = cmp.Or(redisSecrets[first], wordsMax)
}

func (r *redisCommands) arguments(v *respValue) string {
	var words list
	for ; r.next < len(v.words) && r.next <= r.limit; r.next++ {
		if r.next == r.limit {
			words.add("…")
			continue
		}
		words.add(v.words[r.next].String())
		if r.limit < wordsMax && isAuth(v.word(r.next)) { // it came early, because an argument is missing
			r.limit = r.next + 1
		}
	}
	return words.spaced()
}

func isAuth(word string) bool {
	return strings.EqualFold(word, "AUTH") || strings.EqualFold(word, "AUTH2")
}

// expect notes that a complete command awaits its reply.
func (s *redisSession) expect(name string, v *respValue) {
	first, _, _ := strings.Cut(name, " ")
	command := redisCommand{name: name, secret: redisSecrets[first] > 0, replies: 1}
	switch {
	case s.untied:
		return
	case name == "MONITOR" || name == "CLIENT REPLY" || len(s.pending) == pendingMax:
		s.untie()
		return
	case name == "MULTI":
		s.secretInMulti = false
	case name == "EXEC":
		command.secret = s.secretInMulti
	case command.secret:
		s.secretInMulti = true
	case slices.Contains(redisSubscriptions, name):
		command.replies = max(1, v.count-1)
	}
	s.pending = append(s.pending, command)
}

// redisReplies follows what a Redis server sends.
type redisReplies struct {
	session *redisSession
	reader  respReader

	// In RESP2, a push is an array like any other. It can only be told from a reply while there are subscriptions.
	subscribed, shardSubscribed bool

	// The current reply or push.
	item   *item // nil until enough of it has arrived to name it
	next   int   // the index of the next word to show
	secret bool
}

func (r *redisReplies) decode(m *message, data []byte) bool {
	for len(data) > 0 {
		var ok bool
		data, ok = r.reader.read(data)
		if !ok {
			return false
		}
		r.report(m, &r.reader.value)
	}
	return true
}

func (r *redisReplies) report(m *message, v *respValue) {
	if r.item == nil {
		namedByFirstWord := v.kind == 0 || v.is("*>"+respErrors)
		if namedByFirstWord && v.count == 0 && !v.complete {
			return
		}
		r.begin(v)
	}
	if r.item.role == recording.Error {
		m.addFailure(r.item, r.detail(v))
	} else {
		m.add(r.item, r.detail(v))
	}
	if !v.complete {
		return
	}
	if kind := strings.ToUpper(v.word(0)); v.kind == '*' && r.item.name == kind+" response" {
		r.noteSubscriptions(kind, v.word(2) != "0")
	} else if r.item.name == "RESET response" {
		r.subscribed, r.shardSubscribed = false, false
	}
	r.item = nil
}

func (r *redisReplies) noteSubscriptions(kind string, remain bool) {
	if kind == "SSUBSCRIBE" || kind == "SUNSUBSCRIBE" {
		r.shardSubscribed = remain
	} else if slices.Contains(redisSubscriptions, kind) {
		r.subscribed = remain
	}
}

func (r *redisReplies) begin(v *respValue) {
	s, kind := r.session, strings.ToUpper(v.word(0))
	isDue := len(s.pending) > 0 && s.pending[0].name == kind
	mayBePush := v.kind == '>' || v.kind == '*' && (r.subscribed || r.shardSubscribed)
	r.next, r.secret = 1, false
	switch {
	case slices.Contains(redisSubscriptions, kind) && (mayBePush || isDue):
		r.item = rpcResponse(kind, false)
		if isDue { // an UNSUBSCRIBE without arguments has further confirmations, which answer no command
			s.confirm()
		}
	case mayBePush && slices.Contains(redisMessages, kind), v.kind == '>' && redisName.MatchString(kind):
		r.item = &item{role: recording.Response, name: "push " + strings.ToLower(kind)}
	default:
		command := s.answer()
		r.item, r.next, r.secret = command.reply(v), 0, command.secret
	}
}

func (s *redisSession) confirm() {
	s.pending[0].replies--
	if s.pending[0].replies == 0 {
		s.pending = s.pending[1:]
	}
}

// answer removes the command that the next reply belongs to.
func (s *redisSession) answer() redisCommand {
	if len(s.pending) == 0 {
		return redisCommand{name: "Redis", secret: true}
	}
	command := s.pending[0]
	s.pending = s.pending[1:]
	return command
}

func (c redisCommand) reply(v *respValue) *item {
	it := rpcResponse(c.name, v.is(respErrors))
	refused := v.is(respErrors) && firstPrefix(v.word(0), redisRefusals) != ""
	if slices.Contains(redisSetup, c.name) && !refused {
		it.role = recording.Control
	}
	return it
}

// detail returns the words that are new.
func (r *redisReplies) detail(v *respValue) string {
	switch {
	case r.secret && v.complete && v.is("+"+respErrors):
		return firstPrefix(v.word(0), redisSafeReplies)
	case r.secret:
		return ""
	case v.complete && v.count == 0:
		return "(empty)"
	}
	var words list
	for ; r.next < len(v.words); r.next++ {
		words.add(v.words[r.next].String())
	}
	return words.spaced()
}

// firstPrefix returns the first of the prefixes that text has, or "".
func firstPrefix(text string, prefixes []string) string {
	for _, prefix := range prefixes {
		if strings.HasPrefix(text, prefix) {
			return prefix
		}
	}
	return ""
}

// A passwordGuard finds Redis's passwords in text that no decoder follows: in inline commands such as "AUTH secret",
// and in commands that come after a proxy's preamble.
type passwordGuard struct {
	word    []byte // the unfinished word in upper case, clipped
	midLine bool   // the line has a complete word
	command bool   // which is HELLO or MIGRATE
}

// find returns the length of the data up to a word that announces a password, and whether there is one.
func (g *passwordGuard) find(data []byte) (n int, found bool) {
	for i, c := range data {
		if c > ' ' {
			if 'a' <= c && c <= 'z' {
				c -= 'a' - 'A'
			}
			fill(&g.word, 16, []byte{c})
			continue
		}
		if len(g.word) > 0 && g.endWord() {
			return i, true
		}
		if c == '\n' || isBinary(c) {
			g.midLine, g.command = false, false
		}
	}
	return len(data), false
}

// endWord reports whether a password may follow.
func (g *passwordGuard) endWord() (announces bool) {
	switch string(bytes.Trim(g.word, `"'`)) {
	case "AUTH", "AUTH2":
		announces = !g.midLine || g.command
	case "REQUIREPASS", "MASTERAUTH", "PRIMARYAUTH", "SETUSER", "AUTH-PASS":
		announces = true
	case "HELLO", "MIGRATE":
		g.command = g.command || !g.midLine
	}
	g.word, g.midLine = g.word[:0], true
	return announces
}
