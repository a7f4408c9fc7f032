package pages

import (
	"slices"
	"strings"

	"quorumlab/server/catalog"
)

func englishFind() FindWords {
	return FindWords{
		Title:          "Search",
		Description:    "Search the lessons, scenarios, glossary and manual by term, symptom or system.",
		About:          "Enter a term, describe a symptom, or name a system. Your query is sent to this site’s server and is not stored.",
		Label:          "Search by term, symptom or system",
		Button:         "Search",
		Example:        "Why did my write vanish?",
		Answers:        Plural{"1 result", "{n} results, best match first"},
		Coming:         "No lesson covers {topic} yet. The closest material:",
		Nothing:        "No results.",
		NothingInstead: "Try a term such as “quorum”, a symptom such as “charged twice”, or a system such as “Kafka”. Or browse:",
		Taken:          "Searched for “{for}” instead of “{asked}”.",
		Lesson:         "lesson",
		Protocol:       "system",
		Run:            "scenario",
		Page:           "page",
		Manual:         "manual",
		Definition:     "definition",
		Figure:         "figure",
		Uncovered:      "Quorumlab doesn’t cover {topic}.",
		Closest:        "The closest material:",
		Partial:        "Nothing matches well. These results match only part of your query:",
		Pages: []catalog.Page{
			{Path: "/glossary", Name: "Glossary", Says: "Definitions of terms, with links to figures and lessons.", Asked: []string{"glossary, dictionary, vocabulary, terminology, jargon"}},
			{Path: "/lessons?way=new", Name: "Beginner", Says: "Introductory lessons.", Asked: []string{"where do I start", "beginner, first steps, introduction", "which lesson first"}},
			{Path: "/lessons?way=basics", Name: "The basics in two hours", Says: "The shortest learning path.", Asked: []string{"short course, quick overview", "essentials, refresher"}},
			{Path: "/lessons?way=interview", Name: "Interview prep", Says: "Lessons on the most common interview topics.", Asked: []string{"interview questions, system design interview", "prepare for a job"}},
			{Path: "/design", Name: "Design", Says: "Build a system from the real engines, and see what an incident does to it.", Asked: []string{"canvas, build my own system, architecture diagram"}},
			pastePage("kafka", "Kafka", "server.properties, producer.properties, consumer.properties", "paste configuration",
				"docker-compose.yml", "Spring Boot application.yml", "application.properties", "Strimzi"),
			pastePage("cassandra", "Cassandra", "cassandra.yaml"),
			pastePage("transactions", "PostgreSQL transactions", "postgresql.conf"),
			pastePage("replication", "PostgreSQL replication", "postgresql.conf", "patroni.yml"),
			pastePage("zookeeper", "ZooKeeper", "zoo.cfg"),
			pastePage("rabbitmq", "RabbitMQ", "rabbitmq.conf"),
			pastePage("etcd", "etcd", "etcd’s flags or etcd.conf.yml"),
			pastePage("raft", "Raft", "etcd’s flags or etcd.conf.yml"),
			{Path: "/map", Name: "Map", Says: "Every lesson and system, with its prerequisites.", Asked: []string{"map, overview, outline, table of contents", "prerequisites, what builds on what"}},
			{Path: "/interview", Name: "Interview", Says: "Interview questions that you answer on a live cluster.", Asked: []string{"interview questions with answers", "practice for a system design interview", "mock interview"}},
			{Path: "/teach", Name: "Teach", Says: "Your classes, and a class plan for every topic. Students follow on their phones.", Asked: []string{"teacher, class, classroom, students, course, school, university", "quiz, vote with a class", "gradebook, roster, 90-minute plan"}},
			{Path: "/setup", Name: "Setup guide", Says: "For teachers: the Wi-Fi, the projector, grading and privacy.", Asked: []string{"setup guide for teachers, projector, Wi-Fi"}},
			{Path: "/syllabus", Name: "Syllabus", Says: "A 12-week course, with readings from Designing Data-Intensive Applications.", Asked: []string{"syllabus, curriculum, semester, 12-week course", "DDIA, Kleppmann, textbook chapters"}},
			{Path: "/room", Name: "Join a room", Says: "Enter the room code from your teacher.", Asked: []string{"join my class, enter a code", "room code"}},
			{Path: "/embed", Name: "Embed a figure", Says: "Add a live figure to your own page with two lines of HTML.", Asked: []string{"embed in my website, blog, slides, iframe"}},
			{Path: "/evidence", Name: "Evidence", Says: "Which engines were checked against real servers, and what the others are based on.", Asked: []string{"evidence, accuracy, fidelity, conformance", "how accurate or realistic is the simulator"}},
			{Path: "/about", Name: "About", Says: "What this site is, how it handles your data, and third-party licenses.", Asked: []string{"privacy, cookies, tracking", "who made this, license, licence, open source"}},
		},
	}
}

// pastePage leads to a sandbox with its "Paste configuration" dialog open.
func pastePage(protocol, system, files string, asked ...string) catalog.Page {
	return catalog.Page{Path: "/play/" + protocol + "?paste", Name: "Paste configuration for " + system + ": " + files,
		Says:  "Run all incidents of the " + system + " sandbox on your own settings.",
		Asked: slices.Concat(strings.Split(files, ", "), asked, []string{system + " configuration", "paste or check my config file"})}
}

func englishLessons() LessonsWords {
	return LessonsWords{
		Title:       "Lessons",
		Description: "Short, interactive lessons on distributed systems. Predict what happens, run the simulation, then solve a challenge.",
		Example:     "Why did my write vanish?",
		Count:       Plural{"{n} lesson", "{n} lessons"},
		All:         Plural{"1 lesson", "All {n} lessons"},
		Of:          "{n} of {all} done",
		First:       "Start here",
		GoOn:        "Continue",
		Then:        "Next",
		AllDone:     "You have completed all of these lessons.",
		WaysHeading: "Learning paths",
		Ways: map[string]WayWords{
			"basics":    {"The basics in two hours", "One lesson for each topic that interviews ask about most. Each links to its prerequisites, in case you need them. Skip the challenges and written exercises."},
			"new":       {"Beginner", "One core idea from each topic."},
			"interview": {"Interview prep", "“The basics in two hours” first, then the topics behind the follow-up questions."},
			"on-call":   {"On call", "Common production failures and how they cascade."},
			"outages":   {"Systems and outages", "Caches, rate limits, and classic outages in systems of several engines."},
			"sceptic":   {"Correctness", "What each system guarantees, and the limits of those guarantees."},
			"term":      {"Semester course", "The lessons by week: read before class, vote on predictions in class, and do the challenge as homework."},
		},
		Takes:    "Total time: {time}.",
		Hours:    Plural{"1 hour", "{n} hours"},
		Week:     "Week {number}: {part}",
		OneClass: "Plan for a single class",
		None:     "There are no lessons yet.",
	}
}

// The words for following a learning track.
const (
	englishTrackPlace  = ": lesson {n} of {all}."
	englishTrackSkips  = "You can skip the challenge and the written exercise."
	englishTrackEnd    = "That was the last lesson of this path"
	englishTrackChosen = "You are on the path “{track}”."
	englishTrackLeave  = "Leave it"
	englishTrackWhole  = "With the challenges and exercises: {time}."
	englishTrackStart  = "New to these topics? Start with"
)
