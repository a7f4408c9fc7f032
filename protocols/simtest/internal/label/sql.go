package label

import (
	"regexp"
	"strings"

	"quorumlab/protocols/internal/recording"
)

var (
	// sqlVerb matches the first word of a statement, after any comments and parentheses.
	sqlVerb     = regexp.MustCompile(`^(?:[\s(;]|--[^\n]*(?:\n|$)|/\*(?s:.*?)\*/)*([A-Za-z]{0,20})`)
	sqlPassword = regexp.MustCompile(`(?i)\bpassword\b`)
)

// An sqlStatement is what labels need of the text of a query.
type sqlStatement struct {
	verb   string
	text   string // an excerpt
	secret bool   // it may have a password, as CREATE ROLE does, so its values and error messages are not shown

	parameterTypes, columnTypes []uint32 // OIDs, where known
}

// unknownStatement stands for one that was prepared with SQL's PREPARE, or has been forgotten.
func unknownStatement() *sqlStatement { return &sqlStatement{verb: "EXECUTE", secret: true} }

func readStatement(body *cursor) *sqlStatement {
	sql := body.terminated()
	s := &sqlStatement{verb: "empty query"}
	if verb := sqlVerb.FindSubmatch(sql)[1]; len(verb) > 0 {
		s.verb = strings.ToUpper(string(verb))
	} else if len(sqlVerb.Find(sql)) < len(sql) {
		s.verb = "query"
	}
	shown := sql
	if at := sqlPassword.FindIndex(sql); at != nil {
		s.secret = true
		shown = sql[:at[1]]
	}
	text, _ := excerptOf(shown, len(sql))
	s.text = tidy(text, detailMax)
	return s
}

// with returns the detail of a statement with its parameters. They tell one run from the next, so the SQL makes room.
func (s *sqlStatement) with(parameters string) string {
	if s.secret || parameters == "" {
		return s.text
	}
	const separator = " with "
	room := max(detailMax/2, detailMax-len(separator)-len(parameters))
	return recording.Clip(s.text, room) + separator + parameters
}
