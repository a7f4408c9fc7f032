package assignments

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"strings"
	"testing"
)

func TestAnArchiveHasSafeAndDistinctFileNames(t *testing.T) {
	long := strings.Repeat("語", 40)
	want := [][2]string{
		{"Ana Pérez", "Ana_Pérez"}, {"ana  PE\u0301REZ!", "ana_PÉREZ-2"}, {"Ana Pérez 2", "Ana_Pérez_2"}, {"Maße", "Maße"}, {"Masse.", "Masse-2"},
		{`../..\c:/x`, "c_x"}, {"NUL", "NUL_"}, {"com¹", "com¹_"}, {"aux.txt", "aux_txt"}, {"🙂", "student"}, {"?", "student-2"},
		{"محمد", "محمد"}, {"प्रिया", "प्रिया"}, {long, long[:72]}, {long + "x", long[:72] + "-2"},
	}
	r := Roster{About: About{Work: "lab/echo"}, Secret: "s"}
	for _, w := range want {
		r.Students = append(r.Students, Student{Student: w[0], Name: w[0], OnTime: &Receipt{}})
	}
	var b bytes.Buffer
	err := WriteArchive(&b, Material{Spec: "checks"}, r, func(student string, _ bool) (Submission, error) {
		return Submission{Text: student}, nil
	})
	z, unread := zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len()))
	if err != nil || unread != nil {
		t.Fatal(err, unread)
	}
	data, _ := fs.ReadFile(z, ManifestFile)
	m, err := ReadManifest(data)
	if err != nil || len(m.Students) != len(want) || len(z.File) != len(want)+2 {
		t.Fatalf("got %v, %d files and %s", err, len(z.File), data)
	}
	for i, w := range want {
		file := m.Students[i].OnTime.File
		if text, err := fs.ReadFile(z, file); file != "on-time/"+w[1]+".py" || string(text) != w[0] {
			t.Errorf("%s has the file %s with %q, %v; want %s", w[0], file, text, err, w[1])
		}
	}
}

func TestAnArchiveThatCouldNotBeFinishedIsNoZip(t *testing.T) {
	down, b := errors.New("down"), new(bytes.Buffer)
	err := WriteArchive(b, Material{}, Roster{Students: []Student{{Late: &Receipt{}}}}, func(string, bool) (Submission, error) { return Submission{}, down })
	if _, unread := zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len())); !errors.Is(err, down) || unread == nil {
		t.Errorf("got %v and %v", err, unread)
	}
}

func TestAManifestThatCannotBeReadSaysWhy(t *testing.T) {
	for text, want := range map[string]string{
		`{"version":2,"students":"in another form"}`: "upgrade quorumlab",
		`{"version":1,"work":"lab/echo"}`:            "it needs",
		`{"version":1,"work":"lab/`:                  "is damaged",
	} {
		if _, err := ReadManifest([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}
