// Package pages is the HTML that the server answers with: a template a page, and a struct a page that holds all that
// the template shows. Templates ask nothing of anybody; handlers write no markup; what a page says stands in Words, a
// catalogue for each language.
//
// The scripts make pages better and none of them necessary: what a page is about can be read without them. There is no
// inline script and no inline style, since the Content-Security-Policy forbids both.
package pages

import (
	"strings"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/build/licenses"
)

// A Frame is what every page shares.
type Frame struct {
	Title       string // in the browser's tab, before the product's name; "" on the home page
	Description string // for search engines and previews of links
	Canonical   string // the page's full address; "" when the server was not told its own
	Picture     string // the full address of what a chat shows with a link to it: a picture of 1200 × 630 px
	Path        string // the page's own: "/lessons"
	Asks        bool   // it has the finder
	Words       *Words
	Marks       Marks
	LoadFirst   func(key string) (First, bool) // by catalog.FirstKey; may be nil
	Thumbnails  map[string]string              // SVG, by catalog.ProtocolThumbnail or catalog.LessonThumbnail; any may be missing
	Files       Files
	Styles      []string // addresses of what it loads beside quorumlab.css
	Scripts     []string // addresses of the modules that it runs
	Preloads    []string // addresses of what these import as they are loaded
	Static      bool     // the page is for an exported site, which has no rooms
	Assignable  string   // the work that the page offers to assign, such as "lab/echo"; "" for none
	Engine      Engine   // the WebAssembly module to preload; zero for none
}

// An Engine is the WebAssembly module of a page's first figure.
type Engine struct {
	Module string // as in the figure's module attribute: "raft"
	URL    string
}

// Files are the addresses of what pages load.
type Files struct {
	Styles      string   // quorumlab.css: tokens, controls, figures
	Reading     string   // site.css: pages to read
	First       string   // first.js, which runs before the first paint
	Fold        string   // fold.js, the part of it that figures need
	Lacking     string   // lacking.js, for what a browser lacks
	Player      string   // quorum-lab.js, which defines the element
	Icon        string   // favicon.svg
	Fonts       []string // faces of the first paint
	PlayerNeeds []string // what quorum-lab.js imports as it is loaded
	WholeNeeds  []string // the same, where it makes the whole player

	SandboxNeeds []string // WholeNeeds, and the sandbox's controls

	LessonStyles, LessonScript string // lesson.css and lesson.js: a lesson's page
	Interview, InterviewScript string // interview.css and interview.js: what a question's page has besides
	PracticeScript             string // practice.js: where a practice begins and ends
	Own                        string // the protocols of the module own, with spaces between them; "" for none
	Finder, Lists              string // find.js and lists.css: the finder, and what there is by topic
	Manual                     string // manual.css: the pages under /docs
	Map, MapScript             string // map.css and map.js: what stands on what
	Begin                      string // begin.js: a run that is played at once
	RoomStyles                 string // room.css: a room, and the way into it

	ConsoleStyles string // console.css: the consoles of a prerendered figure
}

// Marks are shapes and intents as SVG, by name, drawn by the player's own renderer when the site was built.
type Marks map[string]string

// A First is what stands in a page before a figure is alive there: the figure itself at its first picture, made when the site
// was built, without what it can't do until then.
type First struct {
	Class string   `json:"class"`
	Label string   `json:"label"`
	Parts []string `json:"parts"` // HTML: up to the page's note, up to what can be done, and the rest
	List  []string `json:"list"`  // nodes and messages, in words
	Signs []Sign   `json:"signs"` // of a lesson's figure: what its marks mean

	// Heights has the least height of a framed figure at several widths, in px, narrowest first: "344:410 680:520".
	Heights string `json:"heights,omitempty"`
}

// A Sign is a mark of a figure with what it means, the same mark by the same key.
type Sign struct {
	Key   string `json:"key"`
	Drawn string `json:"drawn"` // SVG
	Name  string `json:"name"`  // as it stands in the picture; may be ""
	Says  string `json:"says"`
}

// part is the HTML with a number; nothing where the figure has fewer.
func (x First) part(i int) string {
	if i < len(x.Parts) {
		return x.Parts[i]
	}
	return ""
}

// hasConsoles reports whether the figure needs console.css.
func (x First) hasConsoles() bool { return strings.Contains(x.part(0), `class="consoles"`) }

// Firsts are found by catalog.FirstKey.
type Firsts map[string]First

// firstPicture finds a first picture by its catalog.FirstKey.
func (f Frame) firstPicture(key string) (First, bool) {
	if f.LoadFirst == nil {
		return First{}, false
	}
	return f.LoadFirst(key)
}

// Find is the finder with what it answers.
type Find struct {
	Frame
	Question string // "" before anything was asked
	Answers  catalog.Answers
}

// Lessons is the path of lessons.
type Lessons struct {
	Frame
	Path      []catalog.Lesson
	Way       catalog.Way // the way in that was chosen; without an id for none
	Protocols int         // how many there are to play
	Topic     string      // the catalog.TopicID of the only part to show; "" for all
}

// List is all that can be played.
type List struct {
	Frame
	Featured  string // the scenario to begin with; "" where it isn't here
	Protocols []catalog.Protocol
	Lessons   int    // how many there are to read
	Topic     string // the catalog.TopicID of the only family to show; "" for all

	Systems catalog.Protocol // the entry for the built-in systems; zero if there is none
}

// Map is all that there is, and what stands on what.
type Map struct {
	Frame
	Map  *catalog.Map
	Text bool // it stays as it is written: no script draws it
}

// Catalogue is what can be played of one protocol.
type Catalogue struct {
	Frame
	Protocol catalog.Protocol
	Figures  []catalog.Scenario // of lessons
	Path     []catalog.Lesson
	Related  Related
}

// Play is one scenario in the whole player.
type Play struct {
	Frame
	Scenario catalog.Scenario
	Protocol catalog.Protocol
	At       string // the moment that is shown first; "" for the beginning
	Ready    string // what the plan for a class asks of this run, for the room that is opened from it; "" for nothing
	Hidden   bool   // whether nobody is to see what was done to its cluster, since a class is to find out
	Against  string // another scenario to be shown beside it, on one clock; "" for none
	Begins   bool   // it is played at once,
	Speed    string // as fast as this says; "" for the protocol's own speed
	Lines    Lines  // what puts it into another page
	Related  Related
	InRoom   bool // the URL names a room, which supplies the run
}

// Lines put a run into another page: by the element's tag, and by a frame. As templates they have {run} where the fragment
// of a link stands.
type Lines struct {
	Tag, TagRun     string
	Frame, FrameRun string

	Markdown, MarkdownRun   string
	VitePress, VitePressRun string // for a page; the script comes from VitePressConfig
	VitePressConfig         string
}

// Embedding says how a figure gets into a page of the reader's.
type Embedding struct {
	Frame
	Figure   catalog.Scenario // of the example; without a name when there is none
	At       string           // the moment that it shows, and the lines have
	Protocol catalog.Protocol
	Lines    Lines
	Own      string // lines with a scenario of the author's own
	Colours  string // lines that give the figure the page's colours
	Policies Policies

	Sandbox      string // the protocol of the example sandbox; "" if the site has none
	SandboxLines Lines
	Fenced       string // Markdown with a Python program in a fenced code block
}

// Policies are what the Content-Security-Policy of the page must have, as lines of it.
type Policies struct{ Tag, Frame string }

// Embed is one figure alone, in a frame on a page of somebody else's. It reads nothing that the browser keeps, so its theme
// comes from that page.
type Embed struct {
	Frame
	Scenario catalog.Scenario
	Protocol catalog.Protocol
	At       string // the moment shown first; "" for the beginning
	Seed     string // another seed than the scenario's; "" for its own
	Nodes    string // another number of nodes
	Theme    string // "light" or "dark"; "" for the system's
	Compact  bool   // low: a picture, one sentence, one row
	Show     string // the parts of the sandbox page to show; "" for the default
	Settings string // changes to the cluster line
	Clocks   string // "lamport" or "vector"; "" for none
}

// Reference is what one protocol declares.
type Reference struct {
	Frame
	Protocol catalog.Protocol
	Related  Related
}

// About is what this site is, and whose work is in it.
type About struct {
	Frame
	Version    string // "" if the program was built without Git information
	Build      string
	Components []licenses.Component
}

// NotFound is the answer to an address that leads nowhere.
type NotFound struct {
	Frame
	Heading   string
	Protocols []catalog.Protocol // what there is instead
}

// Failure is the answer to a request that can't be carried out: a method that the page has not, or a fault of ours.
type Failure struct {
	Frame
	Heading string
	Text    string
	Lines   []string // what is wrong, as it was found
	Request string   // the id under which the log has it; "" when the log need not be asked
}
