package journal

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

const (
	noticeBytes = 5700 // as base64, this stays under NOTIFY's 8,000
	notifySQL   = `SELECT pg_notify('quorumlab', part) FROM unnest(CAST($1 AS TEXT[])) AS part`
)

// A notice is a live message, or what a server tells the others.
type notice struct {
	From, Room      string
	Told            bool
	Seq             uint64
	Stamp, Previous int64
	Body            []byte
}

// parts splits a notice for one transaction, which delivers them together. Each says how many follow: equal ones would be dropped.
func (n notice) parts() (parts []string) {
	text, err := json.Marshal(n)
	if err != nil {
		panic(err) // a notice has only strings and numbers
	}
	for part := range slices.Chunk(text, noticeBytes) {
		parts = append(parts, fmt.Sprintf("%d %s", (len(text)-1)/noticeBytes-len(parts), base64.StdEncoding.EncodeToString(part)))
	}
	return parts
}

func (s *pgSession) announce(room string, m stored) error {
	n := notice{From: s.link.db.journal.nonce, Room: room, Seq: m.seq, Stamp: m.stamp, Previous: m.previous, Body: m.body}
	return s.query(notifySQL, []any{n.parts()}, nil, nil)
}

func (p *postgres) tell(room string, text []byte) {
	select {
	case p.told <- notice{From: p.journal.nonce, Room: room, Told: true, Body: text}:
	default:
	}
}

func (p *postgres) talk() {
	for ctx := p.journal.ctx; ; {
		select {
		case n := <-p.told:
			soon, cancel := context.WithTimeout(ctx, answerTime)
			_, _ = p.link.Load().writes.Exec(soon, notifySQL, n.parts()) // whatever lasts is said again
			cancel()
		case <-ctx.Done():
			return
		}
	}
}

func (l *link) startListening(ctx context.Context, config *pgx.ConnConfig) (err error) {
	if l.listener, err = pgx.ConnectConfig(ctx, config); err != nil {
		return err
	}
	return within(ctx, answerTime, func(ctx context.Context) error {
		_, err := l.listener.Exec(ctx, `SET `+unreadSQL+`LISTEN quorumlab`)
		return err
	})
}

func within(ctx context.Context, limit time.Duration, do func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return do(ctx)
}

// listen delivers notices until the server stops answering.
func (l *link) listen() error {
	for text := []byte(nil); ; {
		var got *pgconn.Notification
		err := within(l.ctx, quietTime, func(ctx context.Context) (err error) { got, err = l.listener.WaitForNotification(ctx); return err })
		if pgconn.Timeout(err) {
			err = within(l.ctx, answerTime, l.listener.Ping)
		}
		if err != nil {
			return err
		}
		if got == nil {
			continue
		}
		left, part, _ := strings.Cut(got.Payload, " ")
		if text, err = base64.StdEncoding.AppendDecode(text, []byte(part)); err != nil || left == "0" {
			l.db.deliver(text)
			text = nil
		}
	}
}

func (p *postgres) deliver(text []byte) {
	j := p.journal
	var n notice
	if json.Unmarshal(text, &n) != nil || n.From == j.nonce {
		return
	}
	j.mu.Lock()
	hear := j.hear
	j.mu.Unlock()
	if !n.Told {
		j.live(n.Room, stored{n.Seq, n.Stamp, n.Previous, n.Body})
	} else if hear != nil {
		hear(n.Room, n.From, n.Body)
	}
}
