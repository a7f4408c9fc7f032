package configfile

// A File is a configuration file, or a part of one.
type File struct {
	Name string // optional: pasted text has none
	Data []byte
}

// A Status says what became of an entry.
type Status string

// The statuses of an entry.
const (
	Applied    Status = "applied"
	NotModeled Status = "not-modeled" // the run ignores it
	Invalid    Status = "invalid"     // the real system would reject it, or it is not in the file's syntax
)

// A Place is a line of one of the files.
type Place struct {
	File int `json:"file"` // its index
	Line int `json:"line"` // from 1; 0 stands for the whole file
}

// An Entry is one key of a file, or a line that could not be read.
type Entry struct {
	Place
	Status   Status `json:"status"`
	Key      string `json:"key"`                // as written; empty if the line has none
	Value    string `json:"value,omitempty"`    // as written, and only for a key that the engine models
	Settings string `json:"settings,omitempty"` // what it adds to the cluster line
	Reason   string `json:"reason,omitempty"`   // why it was not applied, or how the model differs
}

// An Assumption is the value that the run uses for a modeled key that no file sets.
type Assumption struct {
	Key    string `json:"key"`
	Value  string `json:"value"`
	Reason string `json:"reason"` // such as "Kafka's default"
}

// A Report says how some files configure a protocol.
type Report struct {
	System   string       `json:"system"`   // the real system's name
	Protocol string       `json:"protocol"` // the engine that Settings are for
	Settings string       `json:"settings"` // key=value words for the cluster line
	Entries  []Entry      `json:"entries"`  // in the order of the files and their lines
	Assumed  []Assumption `json:"assumed"`
}

// A Change is an edit to the files. If the key is not set, Line is 0 and Old is empty; if no file suits the key, File is -1 too.
type Change struct {
	Place
	Old string `json:"old,omitempty"` // the key and its value, in the file's syntax
	New string `json:"new"`
	In  string `json:"in"` // the kind of file that the key belongs in, such as "the producer's properties"
}
