// Package edit is the model behind the canvas at /design. [Describe] says what a system's text contains and what can be done to it, and
// [Apply] does one of those things. The text is the only state.
//
// Both parse the text anew. Describe lists each possible connection as an [Offer], whose gesture the page sends back when the reader
// picks it. Apply makes the same list, lets that offer insert its lines, and then updates the lines that depend on them, such as
// the audit's. For example, "connect api db write" adds `call db put key=$id value=$id` to a handler of api, if db is a part with
// the engine replication and the load has no keys. The next Describe recognizes that line, and titles its arrow "api writes each
// request to db". One table, in patterns.go, has both the line and the words.
//
// A gesture is one line of words:
//
//	add KIND [at=X,Y]                          a service, job, clients or note, or a part with that engine
//	rename NAME NEW
//	route NAME ROUTE                           a new handler, and for visitors its load
//	rename-route ROUTE NEW                     in all services, loads, audits and targets
//	move-up LINE                               exchanges an outermost statement with the one before it
//	remove-statement LINE                      also a handler that nothing needs
//	interval LINE DURATION                     of an every handler
//	region MACHINE NAME|none
//	remove NAME                                also its connections, load and incidents
//	connect FROM TO HOW [on=HANDLER] [with=…]  inserts working lines; Describe lists the possible ones
//	disconnect FROM TO [on=HANDLER]            without on=, from all handlers; the next three take it too
//	timeout FROM TO DURATION|none              around FROM's calls to TO
//	retry FROM TO ATTEMPTS|none
//	idempotency-key FROM TO KEY|none           of FROM's charges at TO
//	set NAME SETTING VALUE
//	rate LINE REQUESTS                         per second, of the load on that line
//	keys LINE N|""                             of that load; the canvas's steps then use $key, or without keys $id
//	after LINE ROUTE|none                      that load takes the key of the route's last confirmed request
//	incident KIND MACHINE AT FOR
//	break KIND BOX|MACHINE AT                  an incident at the nearest free time
//	move-incident LINE AT FOR
//	remove-incident LINE
//	bound LINE VALUE                           of a target
//	target LINE|0 TEXT                         replaces the target on that line with `expect TEXT`, or adds it
//	targets                                    replaces the expect lines with the text's "# Target:" lines, or the defaults
//	place NAME=X,Y …                           this and the following change only comments, and so no run
//	tidy                                       forgets all positions
//	title TEXT
//	note NAME TEXT
//
// A gesture changes only the lines that it is about. Other comments always stay. The result always parses; otherwise the
// gesture is refused.
//
// A new kind of part needs an entry in palette.go, and a template in catalog.go before the canvas can connect it. The
// notes about parts that the palette lacks are in server/internal/pages/design_missing.go, and the page is web/src/pages/design.
// inspect.NewTrial computes the page's verdict, and exercise.Breaks lists the other faults that it tries.
package edit
