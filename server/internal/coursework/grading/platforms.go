package grading

import (
	"regexp"
	"strings"
)

// A Platform is a learning platform, which decides how a download names its files.
type Platform string

// The platforms that are recognized.
const (
	Plain      Platform = "" // each file, folder or zip is one student's
	Canvas     Platform = "Canvas"
	Moodle     Platform = "Moodle"
	Blackboard Platform = "Blackboard"
	GitHub     Platform = "GitHub Classroom"
)

// An upload is a file or folder at the top of a download, with what its name says about it.
type upload struct {
	label   string  // its name in the download
	entries []entry // with paths that start with label

	key      string // the same for all uploads of one student
	name, id string
	file     string // the name that the student gave it; "" for a folder that the platform made
	late     bool
	fileID   string // Canvas numbers all files in the order of their upload
	time     string // of the attempt, in a form that sorts
}

// The names that Canvas writes (lib/content_zipper.rb), in which a group has its own name and the ID of one member:
//
//	perezana_LATE_1234_98765_echo-1.py    perezana_1234_text.html    anon_Ab3xZ_98765_echo.py
var (
	canvasName      = regexp.MustCompile(`^([^.]*?)_((?i:late)_)?(\d+)_(?:(\d+)_(.+)|((?:text|link)\.html))$`)
	canvasAnonymous = regexp.MustCompile(`^()(LATE_)?(anon_[[:alnum:]]+)_(?:(\d+)_(.+)|((?:text|link)\.html))$`)
)

func (u *upload) fromCanvas() bool {
	m := canvasAnonymous.FindStringSubmatch(u.label)
	if m != nil {
		u.name = m[3]
	} else if m = canvasName.FindStringSubmatch(u.label); m != nil {
		u.name, u.id = m[1], m[3]
	} else {
		return false
	}
	u.key, u.late, u.fileID, u.file = m[3], m[2] != "", m[4], m[5]+m[6]
	return true
}

// The names that Moodle writes (mod/assign/classes/downloader.php), with and without "Download submissions in folders". The number is
// the participant's in this assignment, or the group's. The default group has none.
//
//	Ana Pérez_1234_assignsubmission_file/    Ana Pérez_1234_assignsubmission_onlinetext_onlinetext.html
var moodleName = regexp.MustCompile(`^((.*?)(?:_(\d+))?)_assignsubmission_[a-z0-9]+(?:_(.*))?$`)

func (u *upload) fromMoodle() bool {
	m := moodleName.FindStringSubmatch(u.label)
	if m != nil {
		u.key, u.name, u.id, u.file = m[1], m[2], m[3], m[4]
	}
	return m != nil
}

// The names that Blackboard writes. The first is the receipt of an attempt.
//
//	Lab 1_aperez_attempt_2026-10-05-14-03-59.txt    Lab 1_aperez_attempt_2026-10-05-14-03-59_echo.py
var blackboardName = regexp.MustCompile(`^(.+_([^_]+))_attempt_(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)(?:\.txt|_(.+))$`)

func (u *upload) fromBlackboard() bool {
	m := blackboardName.FindStringSubmatch(u.label)
	if m != nil {
		u.key, u.name, u.id, u.time, u.file = m[1], m[2], m[2], m[3]+" "+strings.Join(m[4:7], ":"), m[7]
	}
	return m != nil
}

// A Blackboard receipt starts with "Name: Ana Pérez (aperez)", in the teacher's language, and has the text that the student typed.
var (
	receiptName = regexp.MustCompile(`^[^:：\n]+[:：] *((.+?)(?: *\(([^()\n]+)\))?) *\n`)
	receiptText = regexp.MustCompile(`(?s)\nSubmission Field: *\n(.*?)\nComments: *\n`)
)

// fromGitHub recognizes a repository. GitHub Classroom's clones are named ASSIGNMENT-submissions/ASSIGNMENT-USERNAME.
func (u *upload) fromGitHub(parent string) bool {
	assignment, cloned := strings.CutSuffix(parent, "-submissions")
	user, named := strings.CutPrefix(u.label, assignment+"-")
	if !cloned || !named {
		user = u.label
	}
	u.key, u.name, u.id = u.label, user, user
	return u.has(gitFolder) || cloned && named && u.isFolder()
}

func (u *upload) has(name string) bool {
	for _, e := range u.entries {
		if e.path == u.label+"/"+name {
			return true
		}
	}
	return false
}

func (u *upload) isFolder() bool { return u.entries[0].folder || u.entries[0].path != u.label }

// from returns the upload with what its name says, if the platform wrote that name. parent is the name of the folder that holds it.
func (u upload) from(p Platform, parent string) (upload, bool) {
	ok := p == Canvas && u.fromCanvas() || p == Moodle && u.fromMoodle() || p == Blackboard && u.fromBlackboard() || p == GitHub && u.fromGitHub(parent)
	return u, ok
}

// recognize returns the platform that named most of the uploads. A teacher may have added the others.
func recognize(uploads []upload, parent string) Platform {
	for _, p := range []Platform{Moodle, Blackboard, GitHub, Canvas} { // Canvas has the least distinctive names
		matches := map[string]bool{}
		for _, u := range uploads {
			if u, ok := u.from(p, parent); ok && u.fileID != "" {
				matches[u.fileID] = true // IDs that repeat, as in lab_1_2026_ana.py and lab_1_2026_ben.py, are not Canvas's
			} else if ok {
				matches[u.label] = true
			}
		}
		if n := len(matches); 2*n > len(uploads) || n > 0 && 2*n == len(uploads) && p != Canvas {
			return p
		}
	}
	return Plain
}
