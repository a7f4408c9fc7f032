package atlas

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// An Expr is an expression of the stack language, such as name,requestsPerSecond,:eq,:sum.
type Expr string

const exprMax = 500 // characters

func (e Expr) String() string { return string(e) }

// ParseLiteral parses an expression, and validates it by evaluating it against an empty store.
func (e *Expr) ParseLiteral(s string) error {
	if len(s) > exprMax {
		return say.Errorf("an expression can have at most %d characters, but this one has %d", exprMax, len(s))
	}
	if s != "" {
		if _, err := evaluate(Expr(s), &store{Step: 1}); err != nil {
			return err
		}
	}
	*e = Expr(s)
	return nil
}

// A line is one time series in a query result. It has a value for each retained step, ending with the last complete one.
type line struct {
	Tags   Tags
	Values [retainedSteps]Number
}

func (l *line) last() Number { return l.Values[retainedSteps-1] }

// A stack is the interpreter's operand stack. The top is the last item.
type stack struct {
	store *store
	items []item
}

// An item is a string, a list of strings, a query or a set of time series. Aggregation is deferred, because :by may follow.
type item struct {
	word  string
	list  []string
	query func(Tags) bool
	lines []line
	kind  kind
	how   string // the pending aggregation; "" if there is none
	by    []int  // the tags to group by
}

type kind string

const (
	aWord  kind = "a string"
	aList  kind = "a list such as (,nf.node,)"
	aQuery kind = "a query such as name,ssCpuUser,:eq"
	aLine  kind = "a time series"
)

// evaluate runs an expression against a store.
func evaluate(e Expr, data *store) ([]line, error) {
	s := stack{store: data}
	column, open := 1, -1
	for _, text := range strings.Split(string(e), ",") {
		word := strings.Trim(text, " ")
		at := column
		column += len(text) + 1
		switch {
		case word == "":
		case word == "(" && open < 0:
			open = len(s.items)
		case word == ")" && open >= 0:
			list := item{kind: aList}
			for _, i := range s.items[open:] {
				list.list = append(list.list, i.word)
			}
			s.items, open = append(s.items[:open], list), -1
		case word == "(" || word == ")":
			return nil, say.Errorf("character %d: unexpected %s: parentheses must be balanced and cannot be nested", at, word)
		case word[0] != ':' || open >= 0:
			s.items = append(s.items, item{kind: aWord, word: word})
		default:
			if err := s.do(word[1:]); err != nil {
				return nil, say.Errorf("character %d: %s: %w", at, word, err)
			}
		}
	}
	if open >= 0 {
		return nil, say.Errorf("unclosed list: add ) after the last (")
	}
	if len(s.items) != 1 {
		return nil, say.Errorf("the expression must leave 1 time series on the stack, but leaves %d items", len(s.items))
	}
	return s.series()
}

// operators lists the supported operators.
func operators() []string {
	return []string{"eq", "and", "or", "sum", "avg", "min", "max", "count", "by", "gt", "lt", "mul", "div", "rolling-count", "percentiles"}
}

func (s *stack) do(word string) error {
	switch word {
	case "eq":
		return s.equal()
	case "and", "or":
		if n := len(s.items); n > 1 && s.items[n-1].kind == aQuery && s.items[n-2].kind == aQuery {
			s.join(word == "and")
			return nil
		}
		return s.combine(word)
	case "gt", "lt", "mul", "div":
		return s.combine(word)
	case "sum", "avg", "min", "max", "count":
		return s.aggregate(word)
	case "by":
		return s.group()
	case "rolling-count":
		return s.rollingCount()
	case "percentiles":
		return s.percentiles()
	}
	all := operators()
	for i := range all {
		all[i] = ":" + all[i]
	}
	return say.Errorf("expected %s", engine.OneOf(all))
}

// pop removes the top item, which must be of kind k.
func (s *stack) pop(k kind) (item, error) {
	if len(s.items) == 0 {
		return item{}, say.Errorf("expected %s, but the stack is empty", string(k))
	}
	top := s.items[len(s.items)-1]
	if top.kind != k {
		return item{}, say.Errorf("expected %s on the stack, not %s", string(k), string(top.kind))
	}
	s.items = s.items[:len(s.items)-1]
	return top, nil
}

func (s *stack) push(i item) { s.items = append(s.items, i) }

// equal implements :eq, which selects the series whose tag has a given value.
func (s *stack) equal() error {
	value, err := s.pop(aWord)
	if err != nil {
		return err
	}
	name, err := s.pop(aWord)
	if err != nil {
		return err
	}
	key, err := parseTagKey(name.word)
	if err != nil {
		return err
	}
	s.push(item{kind: aQuery, query: func(t Tags) bool { return t[key] == value.word }})
	return nil
}

func parseTagKey(name string) (int, error) {
	if key := tagIndex(name); key >= 0 {
		return key, nil
	}
	all := keys
	return 0, say.Errorf("expected %s as the tag key, not %s", engine.OneOf(all[:]), engine.Quote(name))
}

// join replaces the top two queries with their conjunction or disjunction.
func (s *stack) join(both bool) {
	b, a := s.items[len(s.items)-1].query, s.items[len(s.items)-2].query
	s.items = s.items[:len(s.items)-2]
	s.push(item{kind: aQuery, query: func(t Tags) bool {
		if both {
			return a(t) && b(t)
		}
		return a(t) || b(t)
	}})
}

// matching returns the series that match a query.
func (s *stack) matching(query func(Tags) bool) []line {
	var lines []line
	for i := range s.store.Series {
		x := &s.store.Series[i]
		if !query(x.Tags) {
			continue
		}
		l := line{Tags: x.Tags}
		for at := range l.Values {
			l.Values[at] = x.value(s.store.complete()-retainedSteps+1+int64(at), s.store.Step)
		}
		lines = append(lines, l)
	}
	return lines
}

// series pops the top item as time series. A number becomes a constant line, and a query is summed.
func (s *stack) series() ([]line, error) {
	if len(s.items) == 0 {
		return nil, say.Errorf("expected %s, but the stack is empty", string(aLine))
	}
	top := s.items[len(s.items)-1]
	s.items = s.items[:len(s.items)-1]
	switch {
	case top.kind == aQuery:
		return aggregated(s.matching(top.query), "sum", nil), nil
	case top.kind == aLine && top.how != "":
		return aggregated(top.lines, top.how, top.by), nil
	case top.kind == aLine:
		return top.lines, nil
	case top.kind == aWord:
		if n, ok := parseNumber(top.word); ok {
			var l line
			for i := range l.Values {
				l.Values[i] = n
			}
			return []line{l}, nil
		}
		return nil, say.Errorf("expected %s or a number, not %s", string(aLine), engine.Quote(top.word))
	}
	return nil, say.Errorf("expected %s, not %s", string(aLine), string(top.kind))
}

// aggregate sets the aggregation that reduces the lines to one, or to one per group if :by follows.
func (s *stack) aggregate(how string) error {
	if n := len(s.items); n > 0 && s.items[n-1].kind == aQuery {
		lines := s.matching(s.items[n-1].query)
		s.items[n-1] = item{kind: aLine, lines: lines, how: how}
		return nil
	}
	lines, err := s.series()
	if err == nil {
		s.push(item{kind: aLine, lines: lines, how: how})
	}
	return err
}

// group implements :by. A bare query is aggregated with :sum.
func (s *stack) group() error {
	list, err := s.pop(aList)
	if err != nil {
		return err
	}
	if n := len(s.items); n > 0 && s.items[n-1].kind == aQuery {
		if err := s.aggregate("sum"); err != nil {
			return err
		}
	}
	of, err := s.pop(aLine)
	if err != nil {
		return err
	}
	if of.how == "" || of.by != nil || len(list.list) == 0 {
		return say.Errorf("expected an aggregation and a list of tag keys, as in :sum,(,nf.node,),:by")
	}
	for _, name := range list.list {
		key, err := parseTagKey(name)
		if err != nil {
			return err
		}
		of.by = append(of.by, key)
	}
	s.push(of)
	return nil
}

// rollingCount counts the nonzero values in the last n steps. A missing value counts as 0.
func (s *stack) rollingCount() error {
	word, err := s.pop(aWord)
	if err != nil {
		return err
	}
	n, err := strconv.Atoi(word.word)
	if err != nil || n < 1 || n > retainedSteps {
		return say.Errorf("expected a window of 1 to %d steps, not %s", retainedSteps, engine.Quote(word.word))
	}
	lines, err := s.series()
	if err != nil {
		return err
	}
	counts := make([]line, len(lines))
	for i := range lines {
		counts[i].Tags = lines[i].Tags
		for at := range retainedSteps {
			for back := max(0, at-n+1); back <= at; back++ {
				if v := lines[i].Values[back]; v != noData && v != 0 {
					counts[i].Values[at] += one
				}
			}
		}
	}
	s.push(item{kind: aLine, lines: counts})
	return nil
}

// percentiles estimates each listed percentile, in seconds, from a timer's buckets.
func (s *stack) percentiles() error {
	list, err := s.pop(aList)
	if err != nil {
		return err
	}
	of, err := s.pop(aQuery)
	if err != nil {
		return err
	}
	var buckets [retainedSteps][bucketCount]Number
	matching, hasBuckets := s.matching(of.query), false
	for _, l := range matching {
		if bucket, ok := parseBucketTag(l.Tags[tagPercentile]); ok {
			hasBuckets = true
			for at, v := range l.Values {
				if v != noData {
					buckets[at][bucket] += v
				}
			}
		}
	}
	var lines []line
	for _, word := range list.list {
		percent, ok := parseNumber(word)
		if !ok || percent < 0 || percent > 100*one {
			return say.Errorf("expected percentiles from 0 to 100, not %s", engine.Quote(word))
		}
		l := mean(percent, matching)
		for at := range l.Values {
			if hasBuckets {
				l.Values[at] = percentile(percent, &buckets[at])
			}
		}
		l.Tags = Tags{tagPercentile: word}
		lines = append(lines, l)
	}
	if len(lines) == 0 {
		return say.Errorf("expected at least one percentile, as in (,50,99,)")
	}
	s.push(item{kind: aLine, lines: lines})
	return nil
}
