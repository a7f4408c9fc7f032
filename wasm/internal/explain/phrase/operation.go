// Package phrase puts operations, actions and nodes into short English, for chapter titles, captions and outcomes.
package phrase

import (
	"strings"
	"unicode/utf8"

	"quorumlab/protocols/engine"
)

const briefMax = 40 // characters of a command or a result

// Call returns a command in few words: its name and its arguments, as in "put x=9", "get x at n3" or "set x=1 (ttl 30s)".
func Call(command any) string {
	a := argumentsOf(command)
	call := join(name(command), a.object, a.phrases)
	if a.options != "" {
		call += " (" + a.options + ")"
	}
	return shorten(call)
}

// Result returns an operation's result in as few words as possible, so that it can follow "returns".
func Result(v any) string {
	if l, ok := v.(engine.Labeler); ok {
		return shorten(engine.Plain(l.Label()))
	}
	return shorten(strings.TrimPrefix(strings.TrimPrefix(engine.TextOf(v), "value "), "found "))
}

// Tidy rewrites the command and the result of an operation, where a text quotes them in scenario syntax, as [Call] and [Result] do.
func Tidy(text string, command, result any) string {
	if before, after, ok := strings.Cut(text, "'s "+engine.Print(command)+" "); ok {
		text = before + "'s " + Call(command) + " " + after
	}
	if before, ok := strings.CutSuffix(text, " returned "+engine.TextOf(result)); ok {
		text = before + " returned " + Result(result)
	}
	return text
}

// Brief is like [Call], but it leaves out options, and of a long list of arguments it keeps only the first: "begin t1".
func Brief(command any) string {
	a := argumentsOf(command)
	call := join(name(command), a.object, a.phrases)
	if words := strings.Fields(call); a.label && (len(words) > 3 || len(words) == 3 && len(call) > briefMax/2) {
		return words[0] + " " + words[1]
	}
	if len(call) > briefMax*2/3 {
		call = join(name(command), a.object)
	}
	return shorten(call)
}

// Item names what a command writes: "m1", "x=9", "transfer of $10". For several words, or only a key, it returns [Brief].
func Item(command any) string {
	a := argumentsOf(command)
	onlyKey := (a.field == "key" || a.field == "row") && !strings.Contains(a.object, "=")
	if !onlyKey && !strings.Contains(a.object, " ") && !isNumber(a.object) {
		return shorten(a.object)
	}
	brief := Brief(command)
	if a.field == "amount" && brief == join(name(command), a.object) {
		return join(name(command), "of", "$"+a.object)
	}
	return brief
}

// Request returns a noun for a command, to follow "c1's": "put x=9", "order", "request".
func Request(command any) string {
	if d, ok := command.(engine.Doer); ok && !strings.HasPrefix(d.Does(), "call ") || name(command) == "buy" {
		return "request"
	}
	if argumentsOf(command).field == "item" {
		return name(command)
	}
	return Brief(command)
}

// withoutObject says what a command does if its verb needs an object and it has none.
var withoutObject = map[string]string{
	"acquire": "request the lock", "buy": "place an order", "call": "make a call", "cancel": "cancel an order", "elect": "start an election",
	"get": "issue a get", "put": "issue a put", "run": "start a job", "tell": "start a rumor", "update": "issue an update",
	"write": "issue a write",
}

// Command returns a clause for a node that gets a command: "c1 sends m1".
func Command(node engine.NodeID, command any) string {
	does, verb, a := Brief(command), name(command), argumentsOf(command)
	switch d, isDoer := command.(engine.Doer); {
	case isDoer:
		does = d.Does()
	case a.object == "" && withoutObject[verb] != "":
		does = join(withoutObject[verb], a.phrases)
	case strings.Contains(verb, "-") || strings.HasSuffix(verb, "s") || verb == "incr" || verb == "decr": // not a plain verb
		does = "call " + does
	case verb == "order" && a.field == "item":
		does = "order a " + a.object
	case verb == "look" && a.object != "":
		does = "look at the " + a.object
	}
	verb, rest, _ := strings.Cut(does, " ")
	return join(node.String(), thirdPerson(verb), rest)
}

func thirdPerson(verb string) string {
	if verb == "lookup" {
		return "looks up"
	}
	if stem, ok := strings.CutSuffix(verb, "y"); ok && stem != "" && !strings.Contains("aeou", stem[len(stem)-1:]) {
		return stem + "ies"
	}
	for _, ending := range []string{"sh", "ch", "x", "o"} {
		if strings.HasSuffix(verb, ending) {
			return verb + "es"
		}
	}
	return verb + "s"
}

func name(command any) string { return engine.Hyphens(engine.KindOf(command)) }

func shorten(s string) string {
	if utf8.RuneCountInString(s) <= briefMax {
		return s
	}
	return string([]rune(s)[:briefMax-1]) + "…"
}

// List joins items as prose does: "a, b and c".
func List(items []string, conjunction string) string {
	if len(items) < 2 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:len(items)-1], ", ") + " " + conjunction + " " + items[len(items)-1]
}

// Capital capitalizes a clause, unless it begins with a name such as n1 or x=9.
func Capital(s string) string {
	first, _, _ := strings.Cut(s, " ")
	if first == "" || first[0] < 'a' || first[0] > 'z' || strings.ContainsAny(first, "0123456789=") || len(first) == 1 && first != "a" {
		return s
	}
	return string(s[0]-'a'+'A') + s[1:]
}

// Sentence capitalizes a clause and ends it with a period.
func Sentence(s string) string { return Capital(strings.TrimSuffix(s, ".")) + "." }
