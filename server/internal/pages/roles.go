package pages

import "quorumlab/server/catalog"

// Games lists the protocols whose nodes people can play.
type Games struct {
	Frame
	Games []catalog.Game
}

// Game is the start screen of one of them.
type Game struct {
	Frame
	Game    catalog.Game
	Games   []catalog.Game   // all of them
	Lessons []catalog.Lesson // about the protocol, the closest first
	Rooms   bool             // the site has rooms
	InRoom  bool             // the URL names a room
}

// RolesWords is the text of "Play a node". The text that its script shows is in web/src/base/words/roles.ts.
type RolesWords struct {
	Title, Description   string
	Named, About         string // {protocol}, and {guarantee} in About
	Asked, AskedOf       string // search terms; {protocol}
	NoGame, NoGameCalled string // {name}
	Lede, Guarantee      string
	Seats                string
	ChooseSeat, Alone    string
	Friends, Class       string
	FriendsNote          string
	ClassNote            string
	NoScript, Joining    string
	Others, Lesson       string // {title} in Lesson
	BeANode, Pitch       string // for links from other pages; {protocol} in BeANode
}

// Describe summarizes a game for search engines and link previews.
func (w RolesWords) Describe(g catalog.Game) string {
	return Put(w.About, "protocol", g.Title, "guarantee", g.Guarantee)
}

func englishRoles() RolesWords {
	return RolesWords{
		Title:        "Play a node",
		Description:  "Be one node of a protocol and make its decisions. You see only what that node knows. Wrong choices run too, and a debrief shows what they broke.",
		Named:        "Play a node: {protocol}",
		About:        "{protocol}, with you as one of the nodes. Can you keep its guarantee? {guarantee}",
		Asked:        "game, role-play, roleplay, be the node, multiplayer, classroom activity",
		AskedOf:      "{protocol} game",
		NoGame:       "No such game",
		NoGameCalled: "You can’t play a node of “{name}”.",
		Lede:         "You are one node. You see only what it knows, and you make its decisions.",
		Guarantee:    "Keep this guarantee",
		Seats:        "Nodes you can play",
		ChooseSeat:   "Choose your node",
		Alone:        "Play alone",
		Friends:      "Play with friends",
		FriendsNote:  "One node each, on your own phones",
		Class:        "Play with a class",
		ClassNote:    "One code, split into tables",
		NoScript:     "Playing needs JavaScript and WebAssembly.",
		Joining:      "Joining the room…",
		Others:       "Also play",
		Lesson:       "Lesson: {title}",
		BeANode:      "{protocol}, with you as a node",
		Pitch:        "Make its decisions yourself, and see what a wrong one breaks.",
	}
}
