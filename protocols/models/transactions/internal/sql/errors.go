package sql

import (
	"strconv"
	"strings"
)

// The model's limits. A statement that passes one gets 0A000.
const (
	MaxLength     = 2000 // of a statement, in bytes
	MaxKeyLength  = 32   // of a preset table's key, in bytes
	MaxTextLength = 100  // of a stored text value, in bytes
	maxColumns    = 16
	maxDepth      = 100  // of an expression
	maxTerms      = 4000 // in a statement's expressions, after BETWEEN, IN and CASE are expanded
	maxDigits     = 200  // of a numeric value
)

// An Error is an ErrorResponse. The zero value is no error.
type Error struct {
	Code                  string // SQLSTATE
	Message, Detail, Hint string
	Position              int // the character of the statement that the error refers to, from 1; 0 if none
}

func (e Error) Error() string { return e.Message }

// Failed reports whether there is an error.
func (e Error) Failed() bool { return e.Code != "" }

const unmodeled = " is not supported by this model"

// Unmodeled reports whether the error is a refusal of the model. PostgreSQL has errors with the code 0A000 too.
func (e Error) Unmodeled() bool { return e.Code == "0A000" && strings.HasSuffix(e.Message, unmodeled) }

// Unsupported is the error for SQL that may be valid but is outside the model.
func Unsupported(what string) Error { return Error{Code: "0A000", Message: what + unmodeled} }

func overLimit(what string, limit int, unit string) Error {
	return Unsupported(what + " of more than " + strconv.Itoa(limit) + " " + unit)
}

func outOfRange(t Type) Error { return Error{Code: "22003", Message: t.String() + " out of range"} }

func named(name string) string { return `"` + name + `"` }
