package label

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/internal/recording"
)

// The codes of a client's first message, and of Authentication, from "Message Formats" in PostgreSQL's manual.
const (
	pgMajorVersion  = 3
	pgCancelRequest = 80877102
	pgSSLRequest    = 80877103
	pgGSSENCRequest = 80877104

	pgAuthenticationOK = 0
	pgSASLFinal        = 12
)

// Limits.
const (
	pgStartupMax = 10_000 // bytes, as in the server
	pgNameMax    = 63     // bytes of a statement's or portal's name that the server compares
	pgNamesMax   = 2048   // statements, and portals, that are remembered
	pgValuesMax  = 32     // parameters or columns: more than a detail has room for
	pgRowsMax    = 3      // rows that are shown
)

// A pgSession ties the server's messages to the client's, by their order.
type pgSession struct {
	conn       *Conn
	negotiates bool        // the server's next byte accepts or refuses encryption
	challenged bool        // the client's next message is a password
	ready      bool        // the start-up is over
	pending    []pgRequest // without a complete response yet; at most pendingMax
	untied     bool        // never reset: there were more
}

// A pgRequest is a client's message that the server answers.
type pgRequest struct {
	kind byte
	pgPortal
}

// A pgPortal is a statement that is bound to its parameters.
type pgPortal struct {
	*sqlStatement          // never nil
	formats       []uint32 // of the result's columns
}

// A pgReader splits one direction into messages, in bounded memory.
type pgReader struct {
	untyped bool   // the next message has no type byte, as a client's first has not
	header  []byte // its type and length
	body    []byte // up to lineMax bytes
	left    int
}

// read consumes data up to the end of a message. The kind of an untyped message is 0, and body is nil until the end.
func (r *pgReader) read(data []byte) (kind byte, body *cursor, rest []byte, ok bool) {
	const headerSize = 5
	if r.untyped && len(r.header) == 0 {
		r.header = append(r.header, 0)
	}
	if len(r.header) < headerSize {
		data = fill(&r.header, headerSize, data)
		if len(r.header) < headerSize {
			return r.header[0], nil, nil, true
		}
		length := binary.BigEndian.Uint32(r.header[1:])
		if length < 4 || length > 1<<30 {
			return 0, nil, nil, false
		}
		r.left, r.body = int(length)-4, r.body[:0]
	}
	kind = r.header[0]
	n := min(r.left, len(data))
	fill(&r.body, lineMax, data[:n])
	r.left -= n
	if r.left > 0 {
		return kind, nil, nil, true
	}
	r.header = r.header[:0]
	return kind, &cursor{data: r.body}, data[n:], true
}

// startsPostgres recognizes a client's first message. A StartupMessage must be complete and name a user, because its
// first eight bytes can also begin a Kafka request.
func startsPostgres(data []byte) bool {
	c := cursor{data: data}
	length, code := c.bigEndian(4), c.bigEndian(4)
	switch {
	case c.failed || length < 8 || length > pgStartupMax:
		return false
	case code == pgSSLRequest || code == pgGSSENCRequest:
		return length == 8
	case code == pgCancelRequest:
		return length >= 16
	}
	return code>>16 == pgMajorVersion && len(startupParameter(c.take(length-8), "user")) > 0
}

func startupParameter(parameters []byte, name string) []byte {
	for c := (cursor{data: parameters}); c.more(); {
		key, value := c.terminated(), c.terminated()
		if string(key) == name && !c.failed {
			return value
		}
	}
	return nil
}

// pgClient follows what a PostgreSQL client sends.
type pgClient struct {
	session    *pgSession
	reader     pgReader
	statements map[string]*sqlStatement
	portals    map[string]pgPortal
	last       *sqlStatement // that a message referred to; never nil
	parsed     *sqlStatement // not yet in a label: if a Bind follows at once, that stands for both
	copyData   *item
}

func newPGClient(c *Conn) *pgClient {
	return &pgClient{session: &pgSession{conn: c}, reader: pgReader{untyped: true}, last: unknownStatement(),
		statements: map[string]*sqlStatement{}, portals: map[string]pgPortal{}}
}

func (p *pgClient) decode(m *message, data []byte) bool {
	defer p.reportParsed(m)
	for len(data) > 0 {
		kind, body, rest, ok := p.reader.read(data)
		if !ok || body != nil && !p.readMessage(m, kind, body) {
			p.session.untie()
			return false
		}
		if body == nil && (kind == 0 || kind == 'p') {
			m.add(control("PostgreSQL startup"), "")
		}
		data = rest
	}
	return true
}

func (p *pgClient) readMessage(m *message, kind byte, body *cursor) bool {
	switch {
	case p.reader.untyped:
		return p.readStartup(m, body)
	case kind == 'p': // PasswordMessage, or a step of SASL or GSSAPI
		p.session.challenged = false
		m.add(control("PostgreSQL authentication"), "")
	case kind == 'X':
		m.add(control("PostgreSQL terminate"), "")
	case p.session.challenged:
		return false
	case kind == 'd' || kind == 'c' || kind == 'f': // CopyData, CopyDone, CopyFail
		p.copyData = cmp.Or(p.copyData, &item{role: recording.Request, name: "COPY data"})
		m.add(p.copyData, "")
	case kind == 'H':
		m.add(control("PostgreSQL flush"), "")
	default:
		return p.readRequest(m, kind, body)
	}
	return true
}

func (p *pgClient) readStartup(m *message, body *cursor) bool {
	switch code := body.bigEndian(4); {
	case code == pgSSLRequest:
		p.session.negotiates = true
		m.add(control("PostgreSQL SSLRequest"), "")
	case code == pgGSSENCRequest:
		p.session.negotiates = true
		m.add(control("PostgreSQL GSSENCRequest"), "")
	case code == pgCancelRequest: // the rest is a secret key
		m.add(control("PostgreSQL cancel"), "")
	case code>>16 == pgMajorVersion:
		p.reader.untyped = false
		var detail string
		if database := startupParameter(body.data, "database"); len(database) > 0 {
			detail = "database " + redact(database)
		}
		m.add(control("PostgreSQL startup"), detail)
	default:
		return false
	}
	return true
}

// readRequest reads a message that the server answers.
func (p *pgClient) readRequest(m *message, kind byte, body *cursor) bool {
	portal := pgPortal{sqlStatement: p.last}
	switch kind {
	case 'Q': // Query
		p.reportParsed(m)
		portal.sqlStatement = readStatement(body)
		m.add(&item{role: recording.Request, name: portal.verb}, portal.text)
	case 'P':
		portal.sqlStatement = p.readParse(m, body)
	case 'B':
		portal = p.readBind(m, body)
	case 'E': // Execute
		portal = p.portal(pgName(body))
		m.add(control("PostgreSQL execute"), "")
	case 'D': // Describe
		if body.bigEndian(1) == 'S' {
			portal.sqlStatement = p.statement(pgName(body))
		} else {
			portal = p.portal(pgName(body))
		}
		m.add(control("PostgreSQL describe"), "")
	case 'C': // Close
		if body.bigEndian(1) == 'S' {
			delete(p.statements, pgName(body))
		} else {
			delete(p.portals, pgName(body))
		}
		m.add(control("PostgreSQL close statement"), "")
	case 'S':
		p.reportParsed(m)
		m.add(control("PostgreSQL sync"), "")
	case 'F':
		portal.sqlStatement = &sqlStatement{verb: "function call"}
		m.add(&item{role: recording.Request, name: portal.verb}, "")
	default:
		return false
	}
	p.last, p.copyData = portal.sqlStatement, nil
	p.session.expect(pgRequest{kind, portal})
	return true
}

func (p *pgClient) readParse(m *message, body *cursor) *sqlStatement {
	p.reportParsed(m)
	name := pgName(body)
	p.parsed = readStatement(body)
	p.parsed.parameterTypes = pgNumbers(body, 4)
	remember(p.statements, name, p.parsed)
	return p.parsed
}

// reportParsed names a statement that is only prepared. Under its bare verb, it would seem to run twice.
func (p *pgClient) reportParsed(m *message) {
	if p.parsed != nil {
		m.add(&item{role: recording.Request, name: "prepare " + p.parsed.verb}, p.parsed.text)
		p.parsed = nil
	}
}

func (p *pgClient) readBind(m *message, body *cursor) pgPortal {
	name := pgName(body)
	statement := p.statement(pgName(body))
	if p.parsed == statement {
		p.parsed = nil
	}
	p.reportParsed(m)
	formats := pgNumbers(body, 2)
	var parameters list
	for i, value := range pgValues(body, formats, statement.parameterTypes) {
		parameters.add("$" + strconv.Itoa(i+1) + "=" + value)
	}
	m.add(&item{role: recording.Request, name: statement.verb}, statement.with(parameters.String()))
	portal := pgPortal{statement, pgNumbers(body, 2)}
	remember(p.portals, name, portal)
	return portal
}

func (p *pgClient) statement(name string) *sqlStatement {
	return cmp.Or(p.statements[name], unknownStatement())
}

func (p *pgClient) portal(name string) pgPortal {
	portal := p.portals[name]
	portal.sqlStatement = cmp.Or(portal.sqlStatement, unknownStatement())
	return portal
}

// remember forgets all names when there are too many. Forgetting some would make labels depend on the order of a map.
func remember[T any](names map[string]T, name string, value T) {
	if len(names) == pgNamesMax {
		clear(names)
	}
	names[name] = value
}

func (s *pgSession) untie() { s.untied, s.pending = true, nil }

func (s *pgSession) expect(r pgRequest) {
	if len(s.pending) == pendingMax {
		s.untie()
	}
	if !s.untied {
		s.pending = append(s.pending, r)
	}
}

// current returns the request that the server is answering.
func (s *pgSession) current() pgRequest {
	if len(s.pending) > 0 {
		return s.pending[0]
	}
	return pgRequest{pgPortal: pgPortal{sqlStatement: &sqlStatement{verb: "PostgreSQL", secret: s.untied}}}
}

// complete removes the current request if it is of a kind, and reports whether it was.
func (s *pgSession) complete(kind byte) bool {
	matches := len(s.pending) > 0 && s.pending[0].kind == kind
	if matches {
		s.pending = s.pending[1:]
	}
	return matches
}

// completeCycle removes the requests that a ReadyForQuery ends. After an error, the server skips them up to a Sync.
func (s *pgSession) completeCycle() {
	end := slices.IndexFunc(s.pending, func(r pgRequest) bool { return strings.IndexByte("SQF", r.kind) >= 0 })
	s.pending = s.pending[end+1:]
}

// pgServer follows what a PostgreSQL server sends.
type pgServer struct {
	session  *pgSession
	reader   pgReader
	result   *item         // of the current Query or Execute
	rows     int           // of it so far
	prepared *sqlStatement // the first in this cycle, if nothing has run or failed since
}

func (p *pgServer) decode(m *message, data []byte) bool {
	if p.session.negotiates && len(data) > 0 && data[0] != 'E' {
		return p.readNegotiation(m, data[0], data[1:])
	}
	p.session.negotiates = p.session.negotiates && len(data) == 0
	for len(data) > 0 {
		kind, body, rest, ok := p.reader.read(data)
		if !ok || body != nil && !p.readMessage(m, kind, body) {
			return false
		}
		if body == nil && !p.session.ready {
			m.add(control("PostgreSQL startup"), "")
		} else if body == nil && kind == 'D' {
			p.addResult(m, "")
		}
		data = rest
	}
	return true
}

func (p *pgServer) readNegotiation(m *message, answer byte, rest []byte) bool {
	p.session.negotiates = false
	switch c := p.session.conn; answer {
	case 'N':
		m.add(control("PostgreSQL encryption refused"), "")
		return p.decode(m, rest)
	case 'S', 'G': // TLS or GSSAPI follows
		m.add(control("PostgreSQL encryption accepted"), "")
		c.dialer = direction{text: redactor{stopped: true}}
		c.listener = direction{text: redactor{stopped: true}}
		c.decode(&c.listener, m, rest)
		return true
	}
	return false
}

func (p *pgServer) readMessage(m *message, kind byte, body *cursor) bool {
	s := p.session
	switch kind {
	case 'R':
		code := body.bigEndian(4)
		s.challenged = code != pgAuthenticationOK && code != pgSASLFinal
		m.add(control("PostgreSQL authentication"), "")
	case 'S', 'K', 'v': // ParameterStatus, BackendKeyData, NegotiateProtocolVersion
		m.add(control("PostgreSQL parameters"), "")
	case 'N':
		m.add(control("PostgreSQL notice"), pgReport(body, s.current().secret))
	case 'E':
		p.readError(m, body)
	case 'A':
		body.take(4) // the sender's process
		channel := pgText(body)
		m.add(&item{role: recording.Response, name: "notification"}, channel+" "+pgText(body))
	case 'Z':
		p.readReady(m)
	case '1', '2', '3', 't', 'T', 'n':
		p.readAcknowledgment(kind, body)
		m.add(control("PostgreSQL acknowledgment"), "")
	case 'D':
		p.readRow(m, body)
	case 'C', 'I', 's': // CommandComplete, EmptyQueryResponse, PortalSuspended
		p.addResult(m, pgText(body)+" ")
		p.rows = 0
		if s.complete('E') {
			p.result = nil
		}
	case 'G', 'H', 'W', 'd', 'c', 'V': // COPY, and FunctionCallResponse
		p.addResult(m, "")
	default:
		return false
	}
	return true
}

func (p *pgServer) readAcknowledgment(kind byte, body *cursor) {
	s := p.session
	switch statement := s.current().sqlStatement; kind {
	case '1': // ParseComplete
		p.prepared = cmp.Or(p.prepared, statement)
		s.complete('P')
	case '2': // BindComplete
		s.complete('B')
	case '3': // CloseComplete
		s.complete('C')
	case 't': // ParameterDescription
		statement.parameterTypes = pgNumbers(body, 4)
	case 'T': // RowDescription
		statement.columnTypes = pgColumnTypes(body)
		s.complete('D')
	case 'n': // NoData
		s.complete('D')
	}
}

func (p *pgServer) addResult(m *message, detail string) {
	if p.result == nil {
		p.result = rpcResponse(p.session.current().verb, false)
	}
	p.prepared = nil
	m.add(p.result, detail)
}

func (p *pgServer) readRow(m *message, body *cursor) {
	var row string
	switch request := p.session.current(); {
	case request.secret:
	case p.rows < pgRowsMax:
		row = "(" + strings.Join(pgValues(body, request.formats, request.columnTypes), ", ") + ") "
	case p.rows == pgRowsMax:
		row = "… "
	}
	p.rows++
	p.addResult(m, row)
}

func (p *pgServer) readError(m *message, body *cursor) {
	request := p.session.current()
	name := request.verb
	if !p.session.ready {
		name = "PostgreSQL startup"
	}
	m.addFailure(rpcResponse(name, true), pgReport(body, request.secret))
	p.prepared = nil
}

func (p *pgServer) readReady(m *message) {
	if p.prepared != nil {
		m.add(rpcResponse("prepare "+p.prepared.verb, false), "")
	}
	m.add(control("PostgreSQL ready"), "")
	if p.session.ready {
		p.session.completeCycle()
	}
	p.session.ready = true
	p.result, p.rows, p.prepared = nil, 0, nil
}

// pgReport returns the SQLSTATE and message of an error or a notice. The message may quote a part of its statement.
func pgReport(body *cursor, secret bool) string {
	var code, text string
	for body.more() {
		switch field := body.bigEndian(1); {
		case field == 'C':
			code = pgText(body)
		case field == 'M' && !secret:
			text = pgText(body)
		default:
			body.terminated()
		}
	}
	return code + " " + text
}

func pgName(body *cursor) string {
	name := body.terminated()
	return string(name[:min(len(name), pgNameMax)])
}

// pgText returns the excerpt of a string, which may go on past the end of a clipped body.
func pgText(body *cursor) string {
	text := body.terminated()
	length := len(text)
	if body.failed && length > 0 {
		length++
	}
	excerpt, _ := excerptOf(text, length)
	return excerpt
}

// pgNumbers reads a count and that many numbers of a size, and returns the first pgValuesMax.
func pgNumbers(body *cursor, size uint64) (numbers []uint32) {
	for n := body.bigEndian(2); n > 0 && body.more(); n-- {
		number := uint32(body.bigEndian(size))
		if len(numbers) < pgValuesMax {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

func pgColumnTypes(body *cursor) (types []uint32) {
	for n := min(body.bigEndian(2), pgValuesMax); n > 0 && body.more(); n-- {
		body.terminated() // name
		body.take(4 + 2)  // table and column
		types = append(types, uint32(body.bigEndian(4)))
		body.take(2 + 4 + 2) // size, modifier and format
	}
	return types
}

// pgValues reads the parameters of a Bind or the columns of a DataRow, and formats the first pgValuesMax.
func pgValues(body *cursor, formats, types []uint32) (values []string) {
	const null = 1<<32 - 1
	count := int(body.bigEndian(2))
	for i := 0; i < count && body.more(); i++ {
		length := body.bigEndian(4)
		value := "NULL"
		if length != null {
			start := body.take(min(length, uint64(len(body.data))))
			isBinary := elementOrZero(formats, i) == 1 || len(formats) == 1 && formats[0] == 1
			value = pgValue(start, int(length), isBinary, elementOrZero(types, i))
		}
		if i < pgValuesMax && !body.failed {
			values = append(values, value)
		}
	}
	return values
}

func elementOrZero(numbers []uint32, i int) uint32 {
	if i >= len(numbers) {
		return 0
	}
	return numbers[i]
}

// The OIDs of the types whose binary format is decoded, from pg_type.dat.
const (
	pgBool    = 16
	pgInt8    = 20
	pgInt2    = 21
	pgInt4    = 23
	pgString  = 25
	pgVarchar = 1043
)

// pgValue formats a value of a length, given its start.
func pgValue(start []byte, length int, isBinary bool, oid uint32) string {
	isInteger := oid == pgInt2 || oid == pgInt4 || oid == pgInt8
	switch {
	case !isBinary || oid == pgString || oid == pgVarchar:
		text, ok := excerptOf(start, length)
		isNumber := text != "" && strings.Trim(text, "-.0123456789") == ""
		if ok && !isNumber {
			return "'" + text + "'"
		}
		return text
	case oid == pgBool && length == 1:
		return strconv.FormatBool(!bytes.Equal(start, []byte{0}))
	case isInteger && 0 < length && length <= 8:
		c, unused := cursor{data: start}, 64-8*length
		return strconv.FormatInt(int64(c.bigEndian(uint64(length)))<<unused>>unused, 10)
	}
	return "(" + size(length) + ")"
}
