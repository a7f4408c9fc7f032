package atlas

// aggregated reduces each group of lines to one. Lines that lack a group-by tag are dropped.
func aggregated(lines []line, how string, by []int) []line {
	var groups []line
	var counts [][retainedSteps]Number
	if by == nil {
		groups, counts = []line{empty()}, make([][retainedSteps]Number, 1)
	}
	for i := range lines {
		tags, whole := Tags{}, true
		for _, key := range by {
			tags[key] = lines[i].Tags[key]
			whole = whole && tags[key] != ""
		}
		if !whole {
			continue
		}
		at := 0
		for at < len(groups) && groups[at].Tags != tags {
			at++
		}
		if at == len(groups) {
			groups, counts = append(groups, empty()), append(counts, [retainedSteps]Number{})
			groups[at].Tags = tags
		}
		for step, v := range lines[i].Values {
			if v != noData {
				counts[at][step] += one
				groups[at].Values[step] = reduce(how, groups[at].Values[step], v)
			}
		}
	}
	for i := range groups {
		for step, n := range counts[i] {
			switch {
			case n == 0:
			case how == "count":
				groups[i].Values[step] = n
			case how == "avg":
				groups[i].Values[step] = quotient(groups[i].Values[step], n)
			}
		}
	}
	return groups
}

// empty returns a line with no data.
func empty() (l line) {
	for i := range l.Values {
		l.Values[i] = noData
	}
	return l
}

func reduce(how string, a, b Number) Number {
	switch {
	case a == noData:
		return b
	case how == "min":
		return min(a, b)
	case how == "max":
		return max(a, b)
	}
	return a + b
}

func product(a, b Number) Number  { return Number(scaled(int64(a), int64(b), int64(one))) }
func quotient(a, b Number) Number { return Number(scaled(int64(a), int64(one), int64(b))) }

// combine applies a binary operator step by step. An ungrouped line is paired with every line of the other operand.
func (s *stack) combine(word string) error {
	b, err := s.series()
	if err != nil {
		return err
	}
	a, err := s.series()
	if err != nil {
		return err
	}
	var lines []line
	for i := range a {
		for j := range b {
			alone := a[i].Tags == Tags{}
			if !alone && a[i].Tags != b[j].Tags && b[j].Tags != (Tags{}) {
				continue
			}
			l := line{Tags: a[i].Tags}
			if alone {
				l.Tags = b[j].Tags
			}
			for at := range l.Values {
				l.Values[at] = applyBinary(word, a[i].Values[at], b[j].Values[at])
			}
			lines = append(lines, l)
		}
	}
	s.push(item{kind: aLine, lines: lines})
	return nil
}

// applyBinary follows Atlas's MathExpr: comparisons with a missing value are false, 0 ÷ 0 is 0, and any other division by 0 has no value.
func applyBinary(word string, a, b Number) Number {
	known := a != noData && b != noData
	yes := false
	switch word {
	case "gt":
		yes = known && a > b
	case "lt":
		yes = known && a < b
	case "and":
		yes = known && a != 0 && b != 0
	case "or":
		yes = a != noData && a != 0 || b != noData && b != 0
	case "mul":
		if known {
			return product(a, b)
		}
		return noData
	default:
		switch {
		case !known || b == 0 && a != 0:
			return noData
		case b == 0:
			return 0
		}
		return quotient(a, b)
	}
	if yes {
		return one
	}
	return 0
}
