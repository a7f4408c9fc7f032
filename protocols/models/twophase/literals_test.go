package twophase

import "testing"

func TestALineNamesATimer(t *testing.T) {
	c := newCluster(t, 2, nil)
	c.do("command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40")
	c.until("prepared n2")
	c.do("fire n2 in-doubt n1.1", "fire n1 vote-timeout n1.1")
	c.holds("blocked n2")
	c.until("aborted n2")
}
