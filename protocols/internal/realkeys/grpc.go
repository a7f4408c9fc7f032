package realkeys

// GRPC lists the JSON keys of a service config, except those whose name is a single word. The source is service_config.proto in
// grpc/grpc-proto, as of March 2026.
const GRPC List = `
backoffMultiplier connectionScaling healthCheckConfig hedgingDelay hedgingPolicy initialBackoff loadBalancingConfig loadBalancingPolicy
maxAttempts maxBackoff maxConnectionsPerSubchannel maxRequestMessageBytes maxResponseMessageBytes maxTokens methodConfig
nonFatalStatusCodes retryPolicy retryThrottling retryableStatusCodes serviceName tokenRatio waitForReady`
