package answerkey

import (
	"encoding/json/jsontext"
	"errors"
	"io"
	"strings"
)

// An object is a JSON object. Struct fields would match names in any case, which a lesson's page doesn't.
type object map[string]any

// member returns the zero value for a member that is missing or has another type.
func member[T any](o object, name string) T {
	value, _ := o[name].(T)
	return value
}

// submissionDepth counts a submission, its list and an answer.
const submissionDepth = 3

// decodeObject returns nil unless text is one JSON object. Lists and objects below submissionDepth become nil. It reads tokens,
// because json.Unmarshal is recursive, and deeply nested junk would overflow a browser's stack.
func decodeObject(text string) object {
	d := jsontext.NewDecoder(strings.NewReader(text), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	value, err := decodeValue(d)
	if _, end := d.ReadToken(); err != nil || !errors.Is(end, io.EOF) {
		return nil
	}
	o, _ := value.(object)
	return o
}

// decodeValue returns an object, a list, a string or a number, and nil for anything else.
func decodeValue(d *jsontext.Decoder) (any, error) {
	if kind := d.PeekKind(); (kind == '{' || kind == '[') && d.StackDepth() == submissionDepth {
		return nil, d.SkipValue()
	}
	token, err := d.ReadToken()
	if err != nil {
		return nil, err
	}
	switch token.Kind() {
	case '"':
		return token.String(), nil
	case '0':
		number, _ := token.Float() // a number that is out of range is no version either
		return number, nil
	case '[':
		return decodeUntil(d, ']')
	case '{':
		pairs, err := decodeUntil(d, '}')
		o := object{}
		for i := 0; i+1 < len(pairs); i += 2 {
			o[pairs[i].(string)] = pairs[i+1] // the decoder accepts only a string as a name
		}
		return o, err
	}
	return nil, nil
}

// decodeUntil returns the values before the closing bracket, which it reads too.
func decodeUntil(d *jsontext.Decoder, closing jsontext.Kind) (values []any, err error) {
	for d.PeekKind() != closing {
		value, err := decodeValue(d)
		if err != nil {
			return nil, err
		}
		values = append(values, value)
	}
	_, err = d.ReadToken()
	return values, err
}
