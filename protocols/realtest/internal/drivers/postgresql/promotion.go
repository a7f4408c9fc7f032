package postgresql

import (
	"fmt"
	"time"

	"quorumlab/protocols/models/replication"
	"quorumlab/protocols/realtest/internal/runner"
)

// repointInterval is how often the operator tries a standby that is down, in wall-clock time.
const repointInterval = 50 * time.Millisecond

// promote returns the result of a promotion, or nil if PostgreSQL did not confirm it.
func (d *driver) promote(n *runner.Node) any {
	rows, err := d.observer.query(n.Context(), n, "select 1 where pg_promote()")
	if err != nil || len(rows) == 0 {
		d.run.Logf("%v: pg_promote did not succeed: %v", n.ID(), err)
		return nil
	}
	d.repointStandbys(n)
	return replication.Promoted{}
}

func (d *driver) currentPrimary() *runner.Node {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.primary
}

// repointStandbys tells every other server to stream from a primary, as soon as it responds. Another primary ignores the setting.
func (d *driver) repointStandbys(primary *runner.Node) {
	d.mu.Lock()
	d.primary = primary
	d.mu.Unlock()
	for _, n := range d.servers() {
		if n == primary {
			continue
		}
		go func() {
			for d.currentPrimary() == primary && d.repoint(n, primary) != nil {
				if !runner.Sleep(d.run.Observer.Context(), repointInterval) {
					return
				}
			}
		}()
	}
}

func (d *driver) repoint(standby, primary *runner.Node) error {
	_, err := d.look(standby, fmt.Sprintf("alter system set primary_conninfo = 'host=%s user=%s application_name=%s sslmode=disable gssencmode=disable'",
		primary.Host.IP, user, standby.Host.Name))
	if err == nil {
		_, err = d.look(standby, "select pg_reload_conf()")
	}
	return err
}
