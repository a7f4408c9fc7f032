package configfile

import "fmt"

// An Error says why files can't be read at all. It never quotes their text.
type Error struct {
	Place           // File is -1 if no single file is at fault
	Name     string `json:"name,omitempty"` // the file's
	Message  string `json:"message"`
	Protocol string `json:"protocol,omitempty"` // if the files are for another sandbox, its protocol
}

func (e *Error) Error() string {
	switch {
	case e.Name != "" && e.Line > 0:
		return fmt.Sprintf("%s:%d: %s", e.Name, e.Line, e.Message)
	case e.Name != "":
		return e.Name + ": " + e.Message
	case e.Line > 0:
		return fmt.Sprintf("line %d: %s", e.Line, e.Message)
	}
	return e.Message
}
