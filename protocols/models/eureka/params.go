package eureka

import "quorumlab/protocols/engine"

// Params are the settings of servers and clients.
type Params struct {
	RenewalInterval engine.Duration `help:"time between an instance's lease renewals (heartbeats)" min:"1s" max:"1h" alias:"leaseRenewalIntervalInSeconds:s eureka.instance.leaseRenewalIntervalInSeconds:s"`
	LeaseDuration   engine.Duration `help:"how long a lease lasts without a renewal" min:"1s" max:"1h" alias:"leaseExpirationDurationInSeconds:s eureka.instance.leaseExpirationDurationInSeconds:s"`
	RegistryFetch   engine.Duration `help:"time between a caller's registry fetches" min:"1s" max:"1h" alias:"registryFetchIntervalSeconds:s eureka.client.registryFetchIntervalSeconds:s"`

	SelfPreservation        bool              `help:"stop evicting instances while renewals are at or below the threshold" alias:"enableSelfPreservation eureka.server.enableSelfPreservation"`
	RenewalPercentThreshold engine.PerMillion `help:"the renewal threshold, as a percentage of expected renewals; also the percentage of the registry that an eviction run must keep" max:"100%" alias:"renewalPercentThreshold:fraction eureka.server.renewalPercentThreshold:fraction"`
	ExpectedRenewalInterval engine.Duration   `help:"the renewal interval that servers assume when they compute the threshold, regardless of the instances' setting" min:"1s" max:"1h" alias:"expectedClientRenewalIntervalSeconds:s eureka.server.expectedClientRenewalIntervalSeconds:s"`
	EvictionInterval        engine.Duration   `help:"time between eviction runs" min:"1s" max:"1h" alias:"evictionIntervalTimerInMs:ms eureka.server.evictionIntervalTimerInMs:ms"`
	ResponseCacheUpdate     engine.Duration   `help:"how often a server refreshes its response cache for callers" min:"1s" max:"1h" alias:"responseCacheUpdateIntervalMs:ms eureka.server.responseCacheUpdateIntervalMs:ms"`
	WaitWhenSyncEmpty       engine.Duration   `help:"how long a server rejects fetches after it starts without a peer registry to copy" max:"1h" alias:"waitTimeInMsWhenSyncEmpty:ms eureka.server.waitTimeInMsWhenSyncEmpty:ms"`

	Known    bool `help:"start with all instances already registered (not a Eureka setting)" alias:"preregistered" fixed:"it describes the state in which the run starts"`
	LeaseBug bool `help:"a renewed lease lasts twice the lease duration, as it does in Eureka (not a Eureka setting)"`

	NoLimit          bool `mistake:"an eviction run removes every expired instance, ignoring the eviction limit" alias:"no-eviction-limit"`
	ThresholdFollows bool `mistake:"the renewal threshold is computed from the renewals received instead of those expected"`
}

func defaults() Params {
	const s = engine.Second
	return Params{RenewalInterval: 30 * s, LeaseDuration: 90 * s, RegistryFetch: 30 * s,
		SelfPreservation: true, RenewalPercentThreshold: 850_000, ExpectedRenewalInterval: 30 * s, EvictionInterval: 60 * s,
		ResponseCacheUpdate: 30 * s, WaitWhenSyncEmpty: 5 * engine.Minute, Known: true, LeaseBug: true}
}

// Eureka settings that are fixed at their defaults here.
const (
	sample         = engine.Minute      // the window in which renewals are counted
	updateInterval = 15 * engine.Minute // renewalThresholdUpdateIntervalMs
	deltaRetention = 3 * engine.Minute  // retentionTimeInMSInDeltaQueue
	syncRetries    = 5                  // numberRegistrySyncRetries
	syncRetryWait  = 30 * engine.Second // registrySyncRetryWaitMs
	connectTimeout = 5 * engine.Second  // eurekaServer.connectTimeout
	tries          = 3                  // RetryableEurekaHttpClient.DEFAULT_NUMBER_OF_RETRIES

	quarantinePercent = 66 // retryableClientQuarantineRefreshPercentage
)

// renewals returns the renewals per minute that are expected from a number of instances.
func (p *Params) renewals(instances int) int {
	return int(int64(instances) * int64(sample) / int64(p.ExpectedRenewalInterval))
}

// threshold returns the renewals per minute at or below which self-preservation starts, for a number of instances.
func (p *Params) threshold(instances int) int {
	return int(int64(instances) * int64(sample) * int64(p.RenewalPercentThreshold) / int64(p.ExpectedRenewalInterval) / 1_000_000)
}

// limit returns how many instances one eviction run may remove from a registry of the given size.
func (p *Params) limit(instances int) int {
	return instances - int(int64(instances)*int64(p.RenewalPercentThreshold)/1_000_000)
}
