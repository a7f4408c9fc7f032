// Package storytest tests the pacing of playback (web/src/story), also in every sandbox, under Node.
package storytest
