package trace

import (
	"bytes"
	"encoding/json"
	"strconv"
)

// Decode returns a JSON object, or nil if the text is anything else. Numbers keep all their digits.
func Decode(body []byte) Object {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	var object Object
	if decoder.Decode(&object) != nil {
		return nil
	}
	return object
}

// JSON returns the text of a value, with its keys in order. So two decoded values are equal if their texts are.
func JSON(value any) string {
	switch v := value.(type) {
	case json.Number:
		return string(v)
	case nil:
		return "null"
	}
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		panic(err) // values come from Decode or from a workload
	}
	return string(bytes.TrimSuffix(text.Bytes(), []byte("\n")))
}

// Int returns a decoded value as an integer, and whether it is one that fits in 64 bits.
func Int(value any) (int64, bool) {
	number, _ := value.(json.Number)
	n, err := strconv.ParseInt(string(number), 10, 64)
	return n, err == nil
}
