package guest

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

func TestTheTeacherManagesTheRoomWithTypedCommands(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	pass := opened(t, url)
	said := make(chan string, 10)
	teacher := enter(t, Config{Servers: []string{url}, Pass: pass, Say: func(text string) { said <- text }})
	join := func(code, name string) (wire.Pass, error) { return Join(t.Context(), url, code, name) }
	ben, err := join(pass.Code, "Ben")
	if err != nil {
		t.Fatal(err)
	}
	student := enter(t, Config{Servers: []string{url}, Pass: ben})
	refused := func(line string) {
		t.Helper()
		if out, err := student.Type(t.Context(), line); err != nil || out.Reason != roomlog.NoRight {
			t.Errorf("%s: %+v, %v", line, out, err)
		}
	}
	must(t, student, "crash n1")
	must(t, teacher, "only me")
	refused("crash n2")
	refused("everyone")
	must(t, teacher, "everyone")
	must(t, student, "crash n2")

	if out, err := teacher.Type(t.Context(), "send out Bne"); err != nil || !strings.Contains(out.Say, "called “Bne”") && !strings.Contains(out.Say, "Bne") {
		t.Errorf("an unknown name: %+v, %v", out, err)
	}
	must(t, teacher, "code for Ben")
	code := regexp.MustCompile(`[2-9A-Z]{7}`).FindString(<-said)
	if to, err := Leads(t.Context(), url, code); err != nil || to.Name != "Ben" {
		t.Errorf("the code resolves to %+v, %v", to, err)
	}
	back, err := Move(t.Context(), url, code)
	if err != nil || back.Who != ben.Who {
		t.Fatalf("%+v, %v", back, err)
	}
	again := enter(t, Config{Servers: []string{url}, Pass: back})
	must(t, again, "restart n1")
	must(t, teacher, "send out ben")
	<-again.Done()
	var bye Farewell
	if !errors.As(again.Err(), &bye) || bye.Code != wire.SentOut {
		t.Errorf("disconnected for the wrong reason: %v", again.Err())
	}
	must(t, teacher, "new code")
	code = regexp.MustCompile(`[2-9A-Z]{7}`).FindString(<-said)
	if _, err := join(pass.Code, "Somebody else"); err == nil {
		t.Error("the old join code still works")
	}
	if _, err := join(code, "Cleo"); err != nil {
		t.Error(err)
	}
	must(t, teacher, "close door")
	if text := <-said; !strings.Contains(text, "room is locked") {
		t.Errorf("got %q", text)
	}
	if _, err := join(code, "Dan"); err == nil {
		t.Error("joined a locked room")
	}
}

func TestANicknameCannotImitateTheTeacherMarker(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	pass := opened(t, url)
	lines := make(chan string, 10)
	teacher := enter(t, Config{Servers: []string{url}, Pass: pass, Entry: func(r *roomlog.Room, e roomlog.Entry, out roomlog.Outcome) {
		if e.Is == "play" || e.Is == "pause" {
			lines <- Line(r, e, out)
		}
	}})
	joined, err := Join(t.Context(), url, pass.Code, "*Ana")
	if err != nil {
		t.Fatal(err)
	}
	must(t, teacher, "play")
	must(t, enter(t, Config{Servers: []string{url}, Pass: joined}), "pause")
	for _, want := range []string{` \*Ana +play`, `  \*Ana +pause`} {
		if line := <-lines; !regexp.MustCompile(`^ *[\d.]+\w+` + want).MatchString(line) {
			t.Errorf("expected %s in %q", want, line)
		}
	}
}
