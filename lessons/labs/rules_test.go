package labs_test

import (
	"regexp"
	"slices"
	"strconv"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/script/lab"
)

var (
	numberedRule = regexp.MustCompile(`(?m)^(\d+)\. `)
	citation     = regexp.MustCompile(`\(rules? \d+(?:(?:, | and )\d+)*\)`) // an included part cites "(rule 3 of LAB)", which doesn't match
	digits       = regexp.MustCompile(`\d+`)
)

// citedRules returns the numbers in each "(rule 3)" or "(rules 3 and 4)" of a text.
func citedRules(text string) (rules []int) {
	for _, c := range citation.FindAllString(text, -1) {
		for _, number := range digits.FindAllString(c, -1) {
			n, _ := strconv.Atoi(number)
			rules = append(rules, n)
		}
	}
	return rules
}

// countRules returns how many numbered rules a lab's task has.
func countRules(t *testing.T, dir string) int {
	rules := numberedRule.FindAllStringSubmatch(read(t, dir, "lab.md"), -1)
	for i, rule := range rules {
		if rule[1] != strconv.Itoa(i+1) {
			t.Errorf("%s/lab.md: rule %d has the number %s", dir, i+1, rule[1])
		}
	}
	return len(rules)
}

// TestLabs requires that such a solution fails with fixed seeds, so under every secret, and that its message cites the rule.
func TestEveryRuleHasASolutionThatBreaksIt(t *testing.T) {
	for _, dir := range folders(t) {
		rules, all := countRules(t, dir), solutions(t, dir)
		if rules == 0 {
			t.Errorf("%s/lab.md has no numbered rules", dir)
		}
		for rule := 1; rule <= rules; rule++ {
			if !slices.ContainsFunc(all, func(s lessons.Solution) bool { return s.Breaks == rule }) {
				t.Errorf("%s: no wrong solution has the line \"# Breaks: rule %d\"", dir, rule)
			}
		}
	}
}

func TestEveryCitedRuleExists(t *testing.T) {
	for _, dir := range folders(t) {
		rules := countRules(t, dir)
		for _, c := range checks(t, dir).Checks {
			for _, part := range append([]lab.Check{c}, c.Also...) {
				if slices.ContainsFunc(citedRules(part.Advice), func(rule int) bool { return rule < 1 || rule > rules }) {
					t.Errorf("%s has %d rules, but check %s says: %s", dir, rules, c.Name, part.Advice)
				}
			}
		}
	}
}
