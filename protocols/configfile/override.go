package configfile

import "quorumlab/protocols/scenario"

// Override corrects Assumed for a run whose cluster has been changed since the report's settings were applied. The assumptions that no
// longer hold get the cluster's values, and the given reason.
func (r *Report) Override(c *scenario.Cluster, reason string) {
	if r.reading == nil {
		return
	}
	for i, a := range r.reading.assumed {
		if value := c.Setting(a.param); value != r.reading.result.Cluster.Setting(a.param) {
			r.Assumed[i].Value, r.Assumed[i].Reason = value, reason
		}
	}
}
