package bridge_test

import "testing"

func TestOpenMergesSettingsAsOverrideDoes(t *testing.T) {
	const (
		body = "nodes=5 vote timeout=70ms\ncluster twophase participant=3 votes=200ms\nrun 10ms\n"
		want = "cluster twophase nodes=5 votes=70ms\nrun 10ms\n"
	)
	for _, request := range []string{"override", "open 1 override events=100"} {
		var got struct{ Text string }
		newPage(t).ask(&got, "%s\n%s", request, body)
		if got.Text != want {
			t.Errorf("%s: got %q, want %q", request, got.Text, want)
		}
	}
}
