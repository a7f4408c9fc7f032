// Package atlas models Atlas, Netflix's in-memory database for dimensional time series, which backs its dashboards and alerts. The model
// covers metric publishing, normalization, the stack language and alert evaluation. It does not run Atlas's code, and follows no particular
// release.
//
// # Guarantees
//
// Atlas favors fast access to recent data over completeness: "Restoring service is more important than preventing data loss". A lost report
// is not resent, and a mirror restarts with no data. Normalization preserves totals: a mirror's stored rates add up to the events in the
// reports that it has accepted.
//
// # What is modeled
//
//   - Instances. Once per step, each instance of a service reports request rates, a CPU gauge and a latency histogram.
//   - Normalization. Time series are identified by their tags. A rate is split across the steps that it covers, weighted by time. For a
//     gauge, the last value in a step wins. A node's first report covers one whole step, as does a report after a gap of more than 2
//     minutes (2 steps, if a step is a minute or longer).
//   - Mirrors. Each mirror holds all data for the last 60 steps. Netflix's mirrors hold 6 hours and are also sharded.
//   - Alerts. The alert service evaluates its rules once per step, and ignores a response that arrives in a later step than its request. A
//     step is complete once the following step has ended, because every instance has reported by then.
//   - Rollups. With rollup=node, mirrors drop the nf.node tag on ingestion and sum rates and gauges across nodes. Netflix does this only
//     for data that is days old. rollup=averages is not an Atlas feature: it shows what goes wrong when percentiles are averaged.
//
// # The stack language
//
//   - :eq, :and and :or select time series.
//   - :sum, :avg, :min, :max and :count aggregate them, and :by groups them by tag.
//   - :gt, :lt, :and, :or, :mul and :div compare and combine values, which have 6 decimal places.
//   - :rolling-count counts the nonzero values in a window of steps.
//   - :percentiles estimates percentiles from the buckets of a timer.
//
// # Simplifications
//
//   - Metric names come from the examples in the Atlas documentation. Message names are ours, since the documentation names only /publish.
//   - Changing the step size clears the mirrors (our choice).
//   - Clients use the instances in round-robin order, including any that are down.
//   - Metrics are not client writes, so lost ones are not audited.
//   - Smoothing (:des), image rendering, consolidation into larger steps and long-term storage are not modeled.
//
// # Injectable bugs
//
//   - last-value: a mirror treats rates as gauges and keeps only the last one in each step.
//
// # Sources
//
//   - Documentation (atlas-docs): "Overview", "Normalization", "Consolidation", "Alerting expressions" and the stack language reference.
//   - Atlas source: NormalizeValueFunction and NormalizationCache for normalization, and MathExpr for missing values.
//   - Spectator source: PercentileBuckets and PercentileTimer.
package atlas
