package assignments

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"quorumlab/protocols/play/roomlog"
)

var newKey = regexp.MustCompile(`^[A-Za-z0-9]{26,64}$`)

// CheckNewKey refuses a key from a student's browser that is too short to be random.
func CheckNewKey(key string) error {
	if !newKey.MatchString(key) {
		return errNewKey
	}
	return nil
}

// CleanName normalizes a name's spaces and accents.
func CleanName(typed string) (string, error) {
	name := norm.NFC.String(strings.Join(strings.Fields(typed), " "))
	switch {
	case name == "":
		return "", errNoName
	case utf8.RuneCountInString(name) > NameMax:
		return "", errLongName
	case !roomlog.Legible(name):
		return "", errInvisible
	}
	return name, nil
}
