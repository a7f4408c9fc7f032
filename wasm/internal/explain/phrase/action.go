package phrase

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine/say"
)

// An Action describes actions with the same verb that happen at the same time.
type Action struct {
	Verb  string
	Title string // "n1 crashes"
	Fault bool   // it changes the cluster or the network, rather than one message or timer
}

// wordings has a line for each verb, most significant first: the verb, its title, and the title for several nodes if there is one.
// % stands for the first argument, and & for the second, or for the option of decide.
const wordings = `lose|% loses its disk|% lose their disks
crash|% crashes|% crash
remove|% is removed|% are removed
partition|Network partition|
isolate|% is isolated|% are isolated
cut|Link from % to & is cut|
pause|% pauses|% pause
slow|% slows down|% slow down
skew|%'s clock is skewed|The clocks of % are skewed
fail|Random crashes begin|
add|A new % joins|
restart|% restarts|% restart
resume|% resumes|% resume
heal|The network heals|
link|Link from % to & changes|
set|Setting changes: %|
region|Nodes move to %|
drop|% is dropped|Messages are dropped
hold|% are held back|Messages are held back
release|% are released|Held messages are released
duplicate|% is duplicated|Messages are duplicated
delay|% is delayed|Messages are delayed
load|A workload begins|
decide|% will choose “&”|% will choose “&”`

// firstMinor is the rank of the first verb that is not a fault.
const firstMinor = 17

// Actions describes action lines that were applied at the same time: one Action for each verb, most significant first. It skips verbs
// that only steer the simulator, such as choose, and those whose effect is a step of a node, such as command.
func Actions(lines []string) (all []Action) {
	for rank, row := range strings.Split(wordings, "\n") {
		forms := strings.Split(row, "|")
		var args [][]string
		for _, line := range lines {
			if rest, ok := strings.CutPrefix(line+" ", forms[0]+" "); ok {
				args = append(args, append(strings.Fields(rest), "", ""))
			}
		}
		if len(args) > 0 {
			a := describe(forms, args)
			a.Fault = rank < firstMinor && !isSchedule(a.Verb, args)
			all = append(all, a)
		}
	}
	return all
}

// isSchedule reports whether actions schedule crashes at fixed times, rather than at random ones. The crashes themselves are the faults.
func isSchedule(verb string, args [][]string) bool {
	isRandom := func(word string) bool {
		return strings.HasPrefix(word, "every=") && (strings.Contains(word, "(") || strings.Contains(word, ".."))
	}
	return verb == "fail" && !slices.ContainsFunc(args, func(words []string) bool { return slices.ContainsFunc(words, isRandom) })
}

// describe fills in one line of wordings. args are the arguments of each action with its verb.
func describe(forms []string, args [][]string) Action {
	verb, title, several := forms[0], forms[1], forms[2]
	var subjects []string
	for _, a := range args {
		if len(a[0]) == 1 && verb != "region" { // "a loses its disk" would read as an article
			a[0] = "region " + a[0]
		}
		if !slices.Contains(subjects, a[0]) {
			subjects = append(subjects, a[0])
		}
	}
	subject, second := subjects[0], args[0][1]
	if verb == "decide" { // the option says more than the decision's name
		second = args[0][2]
	}
	switch {
	case verb == "decide" && slices.ContainsFunc(args, func(a []string) bool { return a[2] != second }):
		title, subject = "Decisions are set for %", List(subjects, "and")
	case verb == "cut" && len(args) > 1 && len(subjects) == 1:
		title = "% is cut off"
	case verb == "cut" && len(args) > 1:
		title = "Network partition"
	case isSchedule(verb, args) && len(args) == 1 && slices.Contains(args[0], "count=1") && !strings.Contains(subject, ","):
		title = "A crash is scheduled"
	case isSchedule(verb, args):
		title = "Crashes are scheduled"
	case verb == "link" && len(args) > 1:
		title = "The network changes"
	case verb == "slow" && args[0][1] == "speed=100%":
		title = "% is back to full speed"
	case verb == "skew" && len(args) == 1 && args[0][1] == "rate=100%" && args[0][2] == "":
		title = "%'s clock runs at the normal rate"
	case verb == "drop" && subject == "held":
		title = "Held messages are dropped"
	case (verb == "hold" || verb == "release") && len(args) == 1 && subject != "":
		subject = messages(args[0])
	case verb == "hold" || verb == "release":
		title = several
	case (verb == "drop" || verb == "duplicate" || verb == "delay") && len(subjects) == 1:
		subject = Message(subject)
	case several != "" && len(subjects) > 2:
		title, subject = several, say.Sprintf("%d nodes", len(subjects))
	case several != "" && len(subjects) > 1:
		title, subject = several, List(subjects, "and")
	}
	if before, after, found := strings.Cut(title, "&"); found {
		title = before + second + after
	}
	if before, after, found := strings.Cut(title, "%"); found {
		title = before + subject + after
	}
	return Action{Verb: verb, Title: title}
}

// Message names a message by its ID, to begin a sentence: "A message from n1".
func Message(id string) string {
	sender, _, _ := strings.Cut(id, ".")
	return "A message from " + sender
}

// messages names the messages that a hold's arguments select, to begin a sentence: "Vote messages from n2".
func messages(args []string) string {
	name, ends := "Messages", ""
	for _, arg := range args {
		switch key, value, _ := strings.Cut(arg, "="); key {
		case "kind":
			name = value + " messages"
		case "from", "to":
			ends += " " + key + " " + value
		}
	}
	return name + ends
}
