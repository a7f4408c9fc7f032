package sql

import "strings"

// Split cuts text into statements at its semicolons, and drops comments around them and empty statements.
func Split(text string) (statements []string) {
	from, to := -1, 0
	for _, t := range scan(text) {
		if t.class != end && (t.class != symbol || t.text != ";") {
			if to = t.to; from < 0 {
				from = t.from
			}
		} else if from >= 0 {
			statements, from = append(statements, text[from:to]), -1
		}
	}
	return statements
}

// Interpolate replaces each variable outside quotes, written :name as in psql or $name, with its value.
func Interpolate(text string, value func(name string) (string, bool)) (string, Error) {
	result, from := "", 0
	for _, t := range scan(text) {
		if t.class != variable {
			continue
		}
		n, ok := value(t.text)
		if !ok {
			return text, Error{Code: "42P02", Message: `variable "` + t.text + `" is not set`, Position: position(text, t),
				Hint: "A variable holds what this session last read. Select the row first."}
		}
		result += text[from:t.from]
		if strings.HasPrefix(n, "-") && strings.HasSuffix(result, "-") {
			result += " " // two hyphens would start a comment
		}
		result, from = result+n, t.to
	}
	return result + text[from:], Error{}
}
