// Package storytest tests the pacing of playback (web/src/model/playback), also in every sandbox, under Node.
package storytest
