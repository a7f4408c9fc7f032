package desk

import "quorumlab/server/internal/pages"

// Guide is the setup guide. Details belong in web/docs/users/teaching.md.
type Guide struct {
	pages.Frame
	Addresses []string // where phones can reach the site
}

// The guide's title and description.
const (
	GuideTitle       = "Setup guide"
	GuideDescription = "Set up once, then teach a whole term under one code. Students need a browser from 2024 or later, and no account."
)

// guideSections follow the one on the server. web/src/pages/desk/old-anchors.ts names their IDs.
var guideSections = []struct {
	id, heading string
	paragraphs  []string
}{
	{"class", "Create a class", []string{
		"On the Teach page, press “New class” and save its private link. The link opens the class on any computer, so keep it to yourself.",
		"Students enter the class code and their name once. After the first meeting, you admit each newcomer. " +
			"A student with a new phone joins again: compare the four digits on both screens, then confirm that it is the same student.",
	}},
	{"meeting", "Teach a meeting", []string{
		"Press “Start class” on a topic and show the code. The phones follow you, and the blue button is always the plan’s next step: " +
			"a poll, “Play a node” or a challenge. Press “Projector” for a window without your controls.",
		"If 35% to 70% get a poll right, let neighbors discuss it, and ask again before you play the answer.",
	}},
	{"homework", "Assign and grade", []string{
		"Assign a lab, lesson or design exercise from the gradebook. Between meetings, the class code opens each student’s homework.",
		"Your browser grades the work. Add comments, then release the grades. The gradebook has one row per student, and downloads as one CSV file.",
	}},
	{"network", "If a connection drops", []string{
		"No one needs to reload. A phone that sleeps or loses Wi-Fi reconnects and catches up, and a server restart loses nothing that was saved.",
	}},
	{"privacy", "Privacy", []string{
		"The server stores names, answers, homework and grades, by default until 180 days after the term ends. You can delete a student or " +
			"the class sooner. There are no cookies or tracking.",
		"Students see only their own grades. Everyone in a meeting can read its log of short names and actions, so don’t use played rounds for exams.",
	}},
}
