package journal

import (
	"fmt"
	"strings"

	"github.com/nats-io/nats.go"
)

const talkSubject = "ql.p."

// Tell passes a text about a room to the other processes at the same servers. It is kept nowhere: who does not listen
// misses it.
func (j *Journal) Tell(room string, text []byte) error {
	if j.server != nil {
		return nil // there are no others
	}
	m := &nats.Msg{Subject: talkSubject + room, Data: text, Header: nats.Header{"From": {j.nonce}}}
	if err := j.conn.PublishMsg(m); err != nil {
		return fmt.Errorf("journal: notifying other instances about room %s: %w", room, err)
	}
	return nil
}

// Hear gives what others tell to each, one after the other, until the journal is closed. from is different for each of
// them.
func (j *Journal) Hear(each func(room, from string, text []byte)) error {
	_, err := j.conn.Subscribe(talkSubject+"*", func(m *nats.Msg) {
		if from := m.Header.Get("From"); from != j.nonce {
			each(strings.TrimPrefix(m.Subject, talkSubject), from, m.Data)
		}
	})
	if err != nil {
		return fmt.Errorf("journal: subscribing to other instances: %w", err)
	}
	return nil
}
