package syntax

import (
	"strconv"
	"strings"
)

// Properties reads the format of java.util.Properties. Values are trimmed, as both Kafka and ZooKeeper do.
func Properties(lines []string) (items []Item) {
	for i := 0; i < len(lines); i++ {
		line := strings.TrimLeft(lines[i], " \t")
		if line == "" || line[0] == '#' || line[0] == '!' {
			continue
		}
		first := i
		var joined strings.Builder
		for (len(line)-len(strings.TrimRight(line, `\`)))%2 == 1 {
			joined.WriteString(line[:len(line)-1])
			if line = ""; i+1 < len(lines) {
				i++
				line = strings.TrimLeft(lines[i], " \t")
			}
		}
		if line = joined.String() + line; line != "" {
			items = append(items, property(first+1, line))
		}
	}
	return items
}

func property(number int, line string) Item {
	end := 0
	for end < len(line) && !strings.ContainsRune("=: \t", rune(line[end])) {
		if line[end] == '\\' && end+1 < len(line) {
			end++
		}
		end++
	}
	it := Item{Line: number, Style: Property, Key: line[:end], Bare: true}
	rest := strings.TrimLeft(line[end:], " \t")
	if rest != "" && (rest[0] == '=' || rest[0] == ':') {
		rest, it.Bare = strings.TrimLeft(rest[1:], " \t"), false
	}
	if it.Lead = line[:len(line)-len(rest)]; it.Bare && rest == "" {
		it.Lead = it.Key + "="
	}
	name, nameOK := unescape(it.Key)
	value, valueOK := unescape(rest)
	it.Name, it.Value = name, strings.TrimSpace(value)
	if !nameOK || !valueOK {
		it.Problem = `In a properties file, \u must be followed by four hexadecimal digits. Write a backslash as \\.`
	}
	return it
}

func unescape(s string) (_ string, ok bool) {
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] != '\\' || i+1 == len(s) {
			b.WriteByte(s[i])
			continue
		}
		i++
		if control := strings.IndexByte("tnrf", s[i]); control >= 0 {
			b.WriteByte("\t\n\r\f"[control])
		} else if s[i] != 'u' {
			b.WriteByte(s[i])
		} else if code, err := strconv.ParseUint(s[i+1:min(i+5, len(s))], 16, 16); err == nil && i+5 <= len(s) {
			b.WriteRune(rune(code))
			i += 4
		} else {
			return "", false
		}
	}
	return b.String(), true
}
