package sql

import "strings"

// Lists of words, as in the appendix "SQL Key Words" of PostgreSQL's manual.
const (
	// reserved words can't name a table or a column.
	reserved = "all analyse analyze and any array as asc asymmetric both case cast check collate column constraint create default " +
		"deferrable desc distinct do else end except false fetch for foreign from grant group having in initially intersect into " +
		"lateral leading limit not null offset on only or order placing primary references returning select some symmetric table then " +
		"to trailing true union unique using variadic when where window with " + niladic + " " + functionNames

	// niladic functions are called without parentheses.
	niladic = "current_catalog current_date current_role current_schema current_time current_timestamp current_user localtime " +
		"localtimestamp session_user user"

	// functionNames are reserved, but can name a function or a type.
	functionNames = "authorization binary collation concurrently cross freeze full ilike inner is isnull join left like natural " +
		"notnull outer overlaps right similar tablesample verbose"

	// afterList are the words that can follow a select list.
	afterList = "except fetch for from group having intersect into limit offset on order returning union where window"

	// needAS are the words that can't label an output column without AS.
	needAS = afterList + " array as char character create day filter grant hour isnull minute month notnull over overlaps precision " +
		"second to varying with within without year"

	commands = "abort alter analyse analyze begin call checkpoint close cluster comment commit copy deallocate declare discard do end " +
		"execute explain fetch grant import listen load lock merge move notify prepare reassign refresh reindex release reset revoke " +
		"rollback savepoint security set show unlisten vacuum values with"

	// objects are the words other than TABLE that can follow CREATE or DROP.
	objects = "access aggregate assertion cast collation constraint conversion database default domain event extension foreign function " +
		"global group index language local materialized operator or owned policy procedural procedure publication recursive role routine " +
		"rule schema sequence server statistics subscription tablespace temp temporary text transform trigger trusted type unique " +
		"unlogged user view"

	systemColumns = "cmax cmin ctid tableoid xmax xmin"
)

// listed reports whether a list that is separated by spaces has an item.
func listed(list, item string) bool {
	for at := 0; item != "" && !strings.Contains(item, " "); at++ {
		i := strings.Index(list[at:], item)
		if i < 0 {
			break
		}
		at += i
		if after := at + len(item); (at == 0 || list[at-1] == ' ') && (after == len(list) || list[after] == ' ') {
			return true
		}
	}
	return false
}
