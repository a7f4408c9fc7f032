package label

import (
	"crypto/tls"
	"encoding/binary"
	"slices"
	"strings"
	"testing"
)

func int16Of(n int) string { return string(binary.BigEndian.AppendUint16(nil, uint16(n))) }
func int32Of(n int) string { return string(binary.BigEndian.AppendUint32(nil, uint32(n))) }

// pg encodes a message.
func pg(kind byte, fields ...string) string {
	body := strings.Join(fields, "")
	return string(rune(kind)) + int32Of(4+len(body)) + body
}

func pgList(values ...string) string {
	data := int16Of(len(values))
	for _, value := range values {
		data += int32Of(len(value)) + value
	}
	return data
}

func pgQuery(sql string) string       { return pg('Q', sql, "\x00") }
func pgParse(name, sql string) string { return pg('P', name, "\x00", sql, "\x00", int16Of(0)) }
func pgRow(values ...string) string   { return pg('D', pgList(values...)) }
func pgDone(tag string) string        { return pg('C', tag, "\x00") }
func pgError(code, text string) string {
	return pg('E', "SERROR\x00C", code, "\x00M", text, "\x00D", secret, "\x00\x00")
}

func pgBind(statement string, values ...string) string {
	return pg('B', "\x00", statement, "\x00", int16Of(0), pgList(values...), int16Of(0))
}

var (
	pgSSL     = int32Of(8) + int32Of(80877103)
	pgStartup = pg(0, int32Of(3<<16), "user\x00ann\x00database\x00shop\x00options\x00", secret, "\x00\x00")[1:]
	pgReady   = pg('Z', "I")
	pgWelcome = pg('R', int32Of(0)) + pg('S', "TimeZone\x00UTC\x00") + pg('K', secret) + pgReady
	pgExecute = pg('E', "\x00", int32Of(0))
	pgRun     = pg('D', "P\x00") + pgExecute + pg('S')
	pgInteger = pg('T', int16Of(1), "n\x00", int32Of(0), int16Of(0), int32Of(23), int16Of(4), int32Of(-1), int16Of(0))
	pgBinary  = int16Of(1) + int16Of(1)
)

var postgresScript = script{
	{true, pgSSL, "control: PostgreSQL SSLRequest"},
	{false, "N", "control: PostgreSQL encryption refused"},
	{true, pgStartup, "control: PostgreSQL startup | database shop"},
	{false, pg('R', int32Of(3)), "control: PostgreSQL authentication"},
	{true, pg('p', secret, "\x00"), "control: PostgreSQL authentication"},
	{false, pgWelcome, "control: PostgreSQL authentication"},
	{true, pgQuery("begin"), "request: BEGIN | begin"},
	{false, pgDone("BEGIN") + pgReady, "response: BEGIN response | BEGIN"},
	{true, pgParse("s1", "/* pay */ UPDATE t\n  SET n = $1 WHERE id = $2") + pg('D', "Ss1\x00") + pg('S'),
		"request: prepare UPDATE | /* pay */ UPDATE t SET n = $1 WHERE id = $2"},
	{false, pg('1') + pg('t', int16Of(2), int32Of(23), int32Of(25)) + pg('n') + pgReady,
		"response: prepare UPDATE response"},
	{true, pgBind("s1", "5", "order-7") + pgRun,
		"request: UPDATE | /* pay */ UPDATE t SET n = $1 WHERE id = $2 with $1=5 $2='order-7'"},
	{false, pg('2') + pg('n') + pgDone("UPDATE 1") + pgReady, "response: UPDATE response | UPDATE 1"},
	{true, pg('B', "\x00s1\x00", pgBinary, pgList(int32Of(-5), "x"), int16Of(0)) + pgRun + pgQuery("COMMIT"),
		"request: UPDATE | /* pay */ UPDATE t SET n = $1 WHERE id = $2 with $1=-5 $2='x'; then COMMIT COMMIT"},
	{false, pgError("40001", "could not serialize access") + pgReady,
		"error: UPDATE error | 40001 could not serialize access"},
	{false, pgDone("ROLLBACK") + pgReady, "response: COMMIT response | ROLLBACK"},
	{true, pgParse("", "(select n from t)") + pg('B', "\x00\x00", int16Of(0), pgList(), pgBinary) + pgRun,
		"request: SELECT | (select n from t)"},
	{false, pg('1') + pg('2') + pgInteger + strings.Repeat(pgRow(int32Of(9)), 5) + pgDone("SELECT 5") + pgReady,
		"response: SELECT response | (9) (9) (9) … SELECT 5"},
	{false, pg('A', int32Of(1), "jobs\x00new\x00"), "response: notification | jobs new"},
	{true, pgQuery("ALTER ROLE ann PASSWORD '" + secret + "' x"), "request: ALTER | ALTER ROLE ann PASSWORD…"},
	{false, pgError("42601", "syntax error at or near "+secret) + pgReady, "error: ALTER error | 42601"},
	{true, pgParse("", "update u set password = $1") + pgBind("", secret) + pgRun, "request: UPDATE | update u set password…"},
	{false, pg('1') + pg('2') + pg('n') + pgDone("UPDATE 0") + pgReady, "response: UPDATE response | UPDATE 0"},
	{true, pgQuery("-- ping"), "request: empty query | -- ping"},
	{false, pg('I') + pgReady, "response: empty query response"},
	{false, pgError("57P01", "terminating connection"), "error: PostgreSQL error | 57P01 terminating connection"},
	{true, pg('X'), "control: PostgreSQL terminate"},
}

func TestPostgresResponsesAreTiedToStatements(t *testing.T) { postgresScript.check(t) }

func TestAFailedPostgresAuthenticationIsAnError(t *testing.T) {
	writes := append(postgresScript[:5].writes(), write{false, pgError("28P01", "password authentication failed")})
	expect(t, describe(t, writes)[5:], "error: PostgreSQL startup error | 28P01 password authentication failed")
}

func postgresLabels(t *testing.T, request, response string) []string {
	return describe(t, []write{{true, pgStartup}, {false, pgWelcome}, {true, request}, {false, response}})[2:]
}

func TestAnErrorNamesAPostgresBatch(t *testing.T) {
	expect(t, postgresLabels(t, pgParse("", "DELETE a")+pgBind("")+pgExecute+pgParse("", "INSERT b")+pgBind("")+pgRun,
		pg('1')+pg('2')+pgDone("DELETE 2")+pg('1')+pg('2')+pg('n')+pgError("23505", "duplicate key")+pgReady),
		"request: DELETE | DELETE a; then INSERT INSERT b",
		"error: INSERT error | 23505 duplicate key; after DELETE response DELETE 2")
}

func TestLongSQLMakesRoomForItsParameters(t *testing.T) {
	long := strings.Repeat("x", 2*lineMax)
	expect(t, postgresLabels(t, pgParse("", "SELECT "+long)+pgBind("", "order-7")+pgRun, pg('1')+pg('2')+pgRow(long)),
		"request: SELECT | SELECT "+long[:132]+"… with $1='order-7'", "response: SELECT response | ('"+long[:155]+"…")
}

func TestPostgresCanSwitchToTLS(t *testing.T) {
	client, server := tlsConfigs(t, tls.VersionTLS13)
	client.ServerName = "other"
	expect(t, describe(t, slices.Concat([]write{{true, pgSSL}, {false, "S"}}, httpsTraffic(t, 1, client, server))),
		"control: PostgreSQL SSLRequest", "control: PostgreSQL encryption accepted",
		"control: TLS handshake", "control: TLS handshake", "error: TLS alert")
}
