package label

import (
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/gorilla/websocket"
)

var webSocketUpgrade = []write{
	{true, "GET /chat HTTP/1.1\r\nUpgrade: websocket\r\nCookie: " + secret + "\r\n\r\n"},
	{false, "HTTP/1.1 101 Switching Protocols\r\nUpgrade: WebSocket\r\n\r\n"},
}

// The frames with "Hello" are the examples in section 5.7 of RFC 6455, and in section 7.2.3 of RFC 7692.
var webSocketScript = script{
	{true, webSocketUpgrade[0].data, "request: GET /chat"},
	{false, webSocketUpgrade[1].data + "\x81\x05Hello", "response: 101 Switching Protocols | then WebSocket text Hello"},
	{true, "\x81\x85\x37\xfa\x21\x3d\x7f\x9f\x4d\x51\x58", "request: WebSocket text | Hello"},
	{false, "\x01\x03Hel", "response: WebSocket text | Hel"},
	{false, "\x89\x05Hello", "control: WebSocket ping"},
	{true, "\x8a\x85\x37\xfa\x21\x3d\x7f\x9f\x4d\x51\x58", "control: WebSocket pong"},
	{false, "\x80\x02lo", "response: WebSocket text (continued) | lo"},
	{false, "\x82\x7e\x01\x00" + strings.Repeat(secret, 32), "response: WebSocket binary | 256 bytes"},
	{false, "\xc1\x07\xf2\x48\xcd\xc9\xc9\x07\x00", "response: WebSocket text | 7 bytes, compressed"},
	{false, "\x01\x0aSEND\nlogin" + "\x80\x09:" + secret, "response: WebSocket text | SEND …"},
	{false, "\x81\x00", "response: WebSocket text | 0 bytes"},
	{false, "\x88\x05\x03\xe8bye", "control: WebSocket close | 1000 bye"},
}

func TestWebSocketFramesAreDecoded(t *testing.T) { webSocketScript.check(t) }

func TestAMaskContinuesInTheNextMessage(t *testing.T) {
	writes := slices.Concat(webSocketUpgrade, []write{{true, "\x81\x85\x37\xfa\x21\x3d\x7f\x9f\x4d"}, {true, "\x51\x58"}})
	expect(t, describe(t, writes)[2:], "request: WebSocket text | Hel", "request: WebSocket text (continued) | lo")
}

func TestGorillaWebSocketIsDecoded(t *testing.T) {
	writes := capture(t, func(t *testing.T, conn net.Conn) {
		dialer := websocket.Dialer{NetDial: func(_, _ string) (net.Conn, error) { return conn, nil }}
		ws, _, err := dialer.Dial("ws://bank/chat", nil)
		if err != nil {
			t.Fatal(err)
		}
		ws.WriteJSON(map[string]int{"order": 7})
		ws.ReadMessage()
		ws.WriteMessage(websocket.BinaryMessage, make([]byte, 70_000)) // in fragments
		ws.ReadMessage()
		ws.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseGoingAway, "restart"))
	}, func(conn net.Conn) {
		http.Serve(&oneConn{conn}, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			ws, err := new(websocket.Upgrader).Upgrade(w, r, nil)
			for err == nil {
				kind, data, readErr := ws.ReadMessage()
				if readErr != nil {
					return
				}
				err = ws.WriteMessage(kind, data)
			}
		}))
	})
	expect(t, describe(t, writes), "request: GET /chat", "response: 101 Switching Protocols",
		`request: WebSocket text | {"order":7}`, `response: WebSocket text | {"order":7}`,
		"request: WebSocket binary | 70000 bytes", "response: WebSocket binary | 70000 bytes",
		"control: WebSocket close | 1001 restart", "control: WebSocket close | 1001")
}

func TestHTTPAfterAWebSocketUpgradeShowsNoHeader(t *testing.T) {
	for _, writes := range realHTTP(t) {
		expectNoSecret(t, slices.Concat(webSocketUpgrade, writes))
	}
}
