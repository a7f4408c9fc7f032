package pages

// StaticWords are the texts that only an exported site shows.
type StaticWords struct {
	NoRooms      string
	NoRoomsAbout string // for students and teachers
	Join         string // for a student with a join code
	Host         string // for a teacher
	Guide        string // links to /setup
	Plan         string // above a class plan
	CORS         string // on /embed
	Search       string // on /find, before a query
}

func englishStatic() StaticWords {
	return StaticWords{
		NoRooms:      "Rooms need the Quorumlab server",
		NoRoomsAbout: "This site is a static copy, so it can’t create or join rooms. Lessons, labs and sandboxes work without a server.",
		Join:         "If you have a join code, ask your teacher for the address of their server and enter the code there.",
		Host:         "To teach with rooms, run `quorumlab serve` and use the site that it serves.",
		Guide:        "Setup guide for teachers",
		Plan:         "To follow this plan with a room, run `quorumlab serve` and open the plan there. On this site, you can still project each run and ask for a show of hands.",
		CORS:         "This site is a static copy. On a page with a different origin, the element works only if this site’s host sends `Access-Control-Allow-Origin: *`, as GitHub Pages does. The iframe doesn’t need that header.",
		Search:       "Enter a term, describe a symptom, or name a system. The search runs in your browser and needs JavaScript.",
	}
}

// NoRooms replaces the join form on an exported site.
type NoRooms struct{ Frame }
