package rooms

import (
	"testing"

	"golang.org/x/time/rate"

	"quorumlab/protocols/play/roomlog"
)

// Whatever somebody says, the server goes on, and the log says that he was it.
func FuzzWhatSomebodySays(f *testing.F) {
	for _, text := range []string{
		`{"m":"do","k":1,"is":"act","do":"crash n1"}`, `{"m":"do","k":2,"is":"grant","to":"*","can":7}`, `{"m":"do","k":3,"by":0,"is":"end"}`,
		`{"m":"vote","q":1,"x":"n1"}`, `{"m":"try","c":1,"text":"x"}`, `{"m":"open","c":-1,"p":99}`, `{"m":"hash","ev":1,"x":"00000000000000aa"}`,
		`{"m":"here","at":[1,2],"on":"n1"}`, `{"m":"move"}`, `{"m":"hello"}`, `{"m":"do","k":{},"is":[]}`, `null`,
	} {
		f.Add([]byte(text))
	}
	s := open(f, nil)
	pass := s.opened()
	c := s.enter(s.joined(pass.Code, "Eve"))
	c.do(`"is":"play"`) // no right: the frames that follow are his
	c.hear("no")
	go func() {
		for _, _, err := c.ReadMessage(); err == nil; _, _, err = c.ReadMessage() {
		}
	}()
	r, err := s.h.room(f.Context(), pass.Room)
	if err != nil {
		f.Fatal(err)
	}
	var eve *socket
	r.mu.Lock()
	for eve = range r.sockets {
	}
	r.paces[2] = rate.NewLimiter(rate.Inf, 0)
	r.mu.Unlock()
	eve.said.SetLimit(rate.Inf)
	f.Fuzz(func(t *testing.T, text []byte) {
		_ = eve.heed(text)
		r.mu.Lock()
		defer r.mu.Unlock()
		for _, text := range r.tape.entries[3:] {
			if e, err := roomlog.ParseEntry(text); err != nil || e.By != 2 && e.By != 0 {
				t.Errorf("the log has %s", text)
			}
		}
	})
}
