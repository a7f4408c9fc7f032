package bridge_test

import (
	"strings"
	"testing"
)

// A participant syncs the outcome 5 ms after receiving it. It is shown as committed at once, with the record in doubt until then.
func TestANodeIsShownAsNarratedWithUnsyncedRecordsInDoubt(t *testing.T) {
	p := newPage(t)
	p.open("cluster twophase nodes=3 fsync=5ms seed=7\ncommand n1 begin tx=t1 from=n2.alice to=n3.bob amount=40\nrun 1s\n")
	var told struct {
		Events []struct {
			T int64
			N string
			S struct {
				Status string
				From   int64
			}
		}
	}
	p.ask(&told, "past 1 0")
	n2 := func(k int) string {
		var shown struct {
			Frame struct {
				Nodes []struct {
					Status string
					Fields [][2]string
				}
				Panels []struct {
					Name string
					Rows []struct {
						Node  string
						Cells []struct{ Text, Mark string }
					}
				}
			}
		}
		p.ask(&shown, "frame 1 %d", k)
		says := []string{shown.Frame.Nodes[1].Status}
		for _, f := range shown.Frame.Nodes[1].Fields {
			says = append(says, f[0]+" "+f[1])
		}
		for _, panel := range shown.Frame.Panels {
			for _, r := range panel.Rows {
				if r.Node != "n2" {
					continue
				}
				for _, c := range r.Cells {
					says = append(says, c.Text+" "+c.Mark)
				}
			}
		}
		return strings.Join(says, ", ")
	}
	for i, e := range told.Events {
		if e.N != "n2" || e.S.Status != "committed" {
			continue
		}
		if e.S.From != 0 {
			t.Errorf("at %d the committed status starts at %d", e.T, e.S.From)
		}
		later := i + 1
		for told.Events[later].T < e.T+5000 {
			later++
		}
		for k, want := range map[int]string{
			i + 1:     "committed, t1 committed, prepared t1 doubt, committed t1 doubt, alice 60 , ivan 100 ",
			later + 1: "committed, t1 committed, prepared t1 , committed t1 committed, alice 60 , ivan 100 ",
		} {
			if got := n2(k); got != want {
				t.Errorf("at event %d n2 is shown as %q, not %q", k, got, want)
			}
		}
		return
	}
	t.Error("n2 never receives the outcome")
}
