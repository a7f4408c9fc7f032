package wire

import "encoding/json"

// What a client says. The frame do is an entry of package roomlog, with m.
type (
	Hello struct {
		M      string `json:"m"`
		V      int    `json:"v"`
		Room   string `json:"room,omitempty"`
		Who    string `json:"who,omitempty"`
		Secret string `json:"secret,omitempty"`
		Code   string `json:"code,omitempty"` // a screen; the three before say whose it is, if it is anybody's
		N      int    `json:"n,omitempty"`
	}
	Vote struct {
		M     string `json:"m"`
		Q     int    `json:"q"`
		X     string `json:"x"`
		Named bool   `json:"named,omitempty"` // the voter was told that the poll is named
	}
	Try struct {
		M    string `json:"m"`
		C    int    `json:"c"`
		Text string `json:"text"`
		Acts int    `json:"acts"`
		Goal bool   `json:"goal,omitempty"`

		Earlier bool `json:"earlier,omitempty"` // it is a solution to keep, and doesn't replace the latest attempt
	}
	Open struct {
		M      string `json:"m"`
		C      int    `json:"c"`
		P      int    `json:"p"`
		Digest string `json:"digest,omitempty"` // "" for the latest attempt
	}
	Plan struct { // also the server's response to a read
		M    string `json:"m"`
		Text string `json:"text,omitempty"` // at most PlanMax bytes
	}
	Here struct {
		M     string  `json:"m,omitempty"`
		Hand  bool    `json:"hand,omitempty"`
		Roam  bool    `json:"roam,omitempty"`
		B     int     `json:"b,omitempty"`
		At    []int64 `json:"at,omitempty"`
		On    string  `json:"on,omitempty"`    // what he looks at, in the player's words: at most OnMax bytes
		Apart bool    `json:"apart,omitempty"` // his run is not the others', though it was computed anew
		Finds bool    `json:"finds,omitempty"` // they look for a bad run
	}
	Move struct {
		M string `json:"m"`
		P int    `json:"p,omitempty"` // 0: of who asks
	}
	Door struct {
		M    string `json:"m"`
		Open bool   `json:"open,omitempty"`
	}
	Hash struct {
		M  string `json:"m"`
		B  int    `json:"b"`
		Ev int64  `json:"ev"`
		A  int    `json:"a"`
		X  string `json:"x"`
	}
)

// What the server says.
type (
	Welcome struct {
		M     string `json:"m"`
		V     int    `json:"v"`
		Room  string `json:"room"`
		Code  string `json:"code"`
		P     int    `json:"p"`
		K     int64  `json:"k"`
		N     int    `json:"n"`
		H     int64  `json:"h"`
		Build string `json:"build"`
		Keep  int    `json:"keep"` // seconds
	}
	Log struct {
		M string            `json:"m"`
		N int               `json:"n"`
		H int64             `json:"h"`
		E []json.RawMessage `json:"e"`
	}
	Tick struct {
		M string `json:"m"`
		H int64  `json:"h"`
	}
	No struct {
		M    string `json:"m"`
		K    int64  `json:"k,omitempty"`
		Q    int    `json:"q,omitempty"`
		C    int    `json:"c,omitempty"`
		Plan bool   `json:"plan,omitempty"`
		Code string `json:"code"`
		Say  string `json:"say"`
	}
	OK struct {
		M string `json:"m"`
		Q int    `json:"q,omitempty"`
		C int    `json:"c,omitempty"`
	}
	Votes struct {
		M   string `json:"m"`
		Q   int    `json:"q"`
		Who []int  `json:"who"`
	}
	Tries struct {
		M string    `json:"m"`
		C int       `json:"c"`
		T []Attempt `json:"t"`
	}
	Attempt struct {
		P         int        `json:"p"`
		Acts      int        `json:"acts,omitempty"`
		Goal      bool       `json:"goal,omitempty"`
		Digest    string     `json:"digest,omitempty"`    // changes when the text does
		Solutions []Solution `json:"solutions,omitempty"` // earlier attempts that are said to reach the goal, oldest first
	}
	Solution struct {
		Acts   int    `json:"acts,omitempty"`
		Try    int    `json:"try"` // from 1
		Digest string `json:"digest"`
	}
	Solved struct {
		M    string `json:"m"`
		C    int    `json:"c"`
		Text string `json:"text"`
	}
	Tried struct {
		M      string `json:"m"`
		C      int    `json:"c"`
		P      int    `json:"p"`
		Digest string `json:"digest,omitempty"` // as in the request
		Text   string `json:"text"`
	}
	Who struct {
		M    string     `json:"m"`
		Here []Presence `json:"here"`
	}
	Presence struct {
		P    int  `json:"p"`
		Gone bool `json:"gone,omitempty"`
		Here
	}
	Moved struct { // and door
		M    string `json:"m"`
		P    int    `json:"p,omitempty"`
		Code string `json:"code"`
	}
	Differ struct {
		M      string `json:"m"`
		B      int    `json:"b,omitempty"`
		Ev     int64  `json:"ev"`
		Yours  string `json:"yours"`
		Others string `json:"others"`
	}
	State struct {
		M   string `json:"m"`
		Is  string `json:"is"`
		Say string `json:"say"`
	}
	Bye struct {
		M     string `json:"m"`
		Code  int    `json:"code"`
		Say   string `json:"say"`
		After int    `json:"after"`
	}
)

// How the server is, as the frame state tells.
const (
	Well    = ""
	Saving  = "saving"  // it takes longer than usual; nothing is lost
	Down    = "down"    // nothing is saved until it is well again
	NoRoom  = "full"    // what is new is refused
	Crowded = "crowded" // the room soon takes nothing more: for who teaches
)
