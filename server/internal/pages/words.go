package pages

import (
	"strconv"
	"strings"

	"quorumlab/server/catalog"
)

// Words are what pages say, in one language. A page says nothing that is not here, but for what scenarios, lessons and
// declarations say of themselves. A value stands in a sentence by its name in braces: see Put.
type Words struct {
	Lang string // of BCP 47, for the html element: "en"

	Site      SiteWords
	Home      HomeWords
	Find      FindWords
	Lessons   LessonsWords
	Map       MapWords
	Lesson    LessonWords
	Interview InterviewWords
	Play      PlayWords
	Reference ReferenceWords
	About     AboutWords
	Embed     EmbedWords
	Door      DoorWords
	Teach     TeachWords
	Failure   FailureWords
	Glossary  GlossaryWords
	Sandbox   SandboxWords
	Gallery   GalleryWords
	Outline   OutlineWords
	Syllabus  SyllabusWords
	Evidence  EvidenceWords
	Labs      LabsWords
	Design    DesignWords
	Roles     RolesWords
	Assign    *AssignWords
	Static    StaticWords
	Header    HeaderWords
	Related   RelatedWords
	Results   ResultsWords

	AssignmentLink AssignmentLinkWords
}

// SiteWords stand on every page.
type SiteWords struct {
	Name, ToContent, ToHome, Menu, Close  string
	Navigation, Player                    string // names of the two bars, for the ear
	Find, Lists                           string // the finder in the bar; lessons and playgrounds, for the ear
	Lessons, Playground, Protocols, About string // where the bar leads
	ALesson                               string // what a page is, in the picture of a link to it
	Teach, Interview                      string
	ThemeSystem                           string // the switch, before it was used
	Copy, Copied                          string
	FirstFrame                            string // what a figure shows at first, in words: the list of that, for the ear
	Scenario, Link, Keys                  string // what the player's bar opens
	Footer                                string
	Manual                                string
	Licenses, Source                      string
	Minutes                               Plural
	And                                   string // before the last of several
	Done, Begun                           string
}

// HomeWords are the front page's.
type HomeWords struct {
	Description, HeadingOne, HeadingTwo string
	AllLessons, AllPlaygrounds          string
}

// FindWords are those of the finder and of its answers.
type FindWords struct {
	Title, Description, About string
	Label, Button, Example    string // of the field; a question that somebody might ask
	Answers                   Plural
	Coming                    string // {topic}: the answers are what is nearest to it
	Nothing, NothingInstead   string
	Taken                     string         // {asked} {for}: a word was spelt in a way of its own
	Lesson, Protocol, Run     string         // what an answer is
	Page, Manual              string         // likewise
	Pages                     []catalog.Page // of the site, that can be asked for

	Definition, Figure string // kinds of result
	Uncovered          string // {topic}: the site does not cover it
	Closest            string // follows Uncovered if there are results
	Partial            string // nothing matches well
}

// GlossaryWords is the text of the glossary page, apart from the entries.
type GlossaryWords struct {
	Title, Description string
	Lede               Plural // by the number of terms
	Example            string // the placeholder of the search box
	Index, ToIndex     string // the accessible name of the A–Z index, and the link back to it
	Synonyms, Related  string // precede their lists
	Figure, Lesson     string // precede their links
	InLesson           string // {lesson}: the link to a figure in a lesson
	NoFigure           string // a lesson teaches the term, but no figure shows it
	NotCovered         string // there is neither a figure nor a lesson
}

// LessonsWords are those of the path of lessons.
type LessonsWords struct {
	Title, Description, Example string
	Count, All                  Plural
	Of                          string // {n} {all}: how many of a topic's are done
	First, GoOn, Then, AllDone  string // above the lesson that comes next
	WaysHeading                 string
	Ways                        map[string]WayWords // by the way's id
	Takes                       string              // {time}
	Hours                       Plural
	Week                        string // {number} {part}
	OneClass                    string
	None                        string
}

// MapWords are those of the map.
type MapWords struct {
	Title, Description, Lede    string
	Way, AsText, AsMap          string // what leads there; the two ways to have it
	Lessons, Protocols          string // headings
	On, Carries, RunsOn, Taught string // what a stop is tied to
	See, Begin, Play            string // what can be done with a stop
	Of                          string // {name}: behind what is done, for the ear
	ToCome                      string
}

// WayWords are what a way in is called, and for whom it is.
type WayWords struct{ Name, About string }

// PlayWords are those of the catalogue of what can be played.
type PlayWords struct {
	Title, Description, Example     string
	Count, AllOf                    Plural
	Begin                           string // to whom all of it is new
	OfProtocol                      string // {protocol}
	Scenarios                       Plural
	Runs, GoesWrong, GoesWrongAbout string
	Beside                          string // {run}: another that is worth seeing beside this one
	Shortest, Lessons, LessonsAbout string
	LiveRun                         string // {protocol} {scenario}
	WithoutScript                   string
	Reference, All, FoundBy         string
	BeginWith                       string // {run}: leads to a protocol's first

}

// ReferenceWords are those of a protocol's reference.
type ReferenceWords struct {
	Title, Description                  string // {protocol}
	PlayIt                              string
	Contents                            string // the list of the page's own sections, for the ear
	SystemModel                         string
	World, WorldAbout                   string
	Roles, RolesAbout                   string
	RoleCounts                          string // {min} {max} {default}
	RoleCount                           string // {n}
	Outside, OneAtATime                 string
	Statuses, StatusesAbout, Epoch      string // {epoch}
	Messages, MessagesAbout             string
	Commands, CommandsAbout             string
	Decisions, DecisionsAbout           string
	Options                             string // {options}
	Params, ParamsAbout                 string
	Mistakes, MistakesAbout, SeeMistake string
	Always, AlwaysAbout                 string
	Goals, GoalsAbout                   string
	Measures, MeasuresAbout, Shared     string
	Panels, PanelsAbout                 string
	Surroundings, SurroundingsAbout     string
	Source, SourceAbout                 string            // {folder}
	Default                             string            // {value}
	Alias, AliasWithUnit                string            // {key} {unit}
	AtLeast, AtMost, Between            string            // {min} {max}
	None                                string            // in a table, where there is no value
	Shapes, Intents                     map[string]string // what a mark means, by its name
}

// AboutWords are those of the page about the site itself.
type AboutWords struct {
	Title, Description, Lede                 string
	What, Law, Made, Privacy, Licenses       string // headings
	WhatText, LawText, MadeText, PrivacyText []string
	LicensesText                             string // {count}
	LawLine                                  string
	Used                                     map[string]string // where a component is used, by the word of package licenses
	Build                                    string            // {build}
	Version, Unversioned                     string            // {version}
}

// FailureWords say what went wrong and what can be done.
type FailureWords struct {
	NoPage, NoScenario, NoProtocol, NoLesson, NoQuestion string // titles
	NoPageAt                                             string // {path}
	NoScenarioCalled, NoProtocolCalled                   string // {name}
	NoLessonCalled, NoQuestionCalled                     string // {name}
	Instead, Played                                      string
	Method, MethodTitle, MethodText                      string // {method} {allowed}
	Ours, OursTitle, OursText                            string
	LeftOut, LeftOutTitle, LeftOutText                   string
	Logged                                               string // before the id
	Home                                                 string
}

// A Plural is a sentence that counts, by {n}.
type Plural struct{ One, Other string }

// Of is the sentence for n.
func (p Plural) Of(n int) string {
	s := p.Other
	if n == 1 {
		s = p.One
	}
	return Put(s, "n", strconv.Itoa(n))
}

// Put puts values into a sentence: Put("at {path}", "path", "/play"). What it puts in is not looked through again.
func Put(sentence string, namesAndValues ...string) string {
	pairs := make([]string, len(namesAndValues))
	for i := 0; i < len(namesAndValues); i += 2 {
		pairs[i], pairs[i+1] = "{"+namesAndValues[i]+"}", namesAndValues[i+1]
	}
	return strings.NewReplacer(pairs...).Replace(sentence)
}

// between is what stands before the thing at i of so many.
func (w *Words) between(i, of int) string {
	switch i {
	case 0:
		return ""
	case of - 1:
		return " " + w.Site.And + " "
	}
	return ", "
}
