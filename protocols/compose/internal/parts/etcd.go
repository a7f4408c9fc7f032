//go:build !noetcd

package parts

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/clientv3"
	"quorumlab/protocols/models/etcd"
)

// errLocked is the client's error for a try-lock that finds the lock taken.
const errLocked = "locked by another session"

// etcdKind returns the fencing token from lock, try-lock and campaign, and the value from get.
func etcdKind() *Kind {
	return &Kind{Protocol: etcd.LockService(), Title: "etcd", Icon: engine.LockIcon, Client: "application", Headline: "holders", Caption: "holders: %",
		Locks: &Locks{
			Acquire: []string{"lock", "try-lock", "campaign"},
			Release: []string{"unlock", "resign"},
			From:    func(handler int, command any) any { return clientv3.From{Handler: handler, Command: command} },
			Cancel:  func(op engine.OpID) any { return clientv3.Cancel{Op: op} },
			Exit:    func(handler int) any { return clientv3.Exit{Handler: handler} },
		},
		Routine: func(input any) bool {
			switch engine.KindOf(input) {
			case "LeaseGrant", "LeaseRevoke", "Txn", "RangeKey", "MsgProp", "MsgApp", "MsgAppResp", "MsgReadIndex", "MsgReadIndexResp", "MsgHeartbeat", "MsgHeartbeatResp":
				return true
			}
			return false
		},
		declines: func(result any) bool { return result == any(etcd.Refused{Why: errLocked}) },
		Instead: func(measure func(string) int64) string {
			if measure("leaders") == 0 {
				return "no leader"
			}
			return ""
		},
		Read: func(result any) (o Output) {
			switch r := result.(type) {
			case clientv3.Acquired:
				o.Token = strconv.Itoa(r.Token)
				o.Values = []string{o.Token}
			case clientv3.Value:
				if r.Value != "" {
					o.Values = []string{r.Value}
				}
			}
			return o
		}}
}
