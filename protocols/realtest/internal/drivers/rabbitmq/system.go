// Package rabbitmq runs the scenarios of the rabbitmq engine on RabbitMQ.
//
// Brokers are slow to start, so consecutive runs share them, and each run has a virtual host of its own. Publishers and consumers are
// goroutines that use amqp091-go with the retry policies of the engine's clients. Their timers follow the run's clock, so they stop
// while a broker restarts. A publisher connects to every broker in advance, because the engine's needs no handshake.
//
// Queue lengths come from probe.escript, which runs inside each broker. The management API reports them seconds late, and rabbitmqctl
// takes a second of CPU time per call. Side effects and redelivered flags are counted by the consumers.
//
// The scale does not apply to RabbitMQ's failure detector, net_ticktime or the interval of the consumer timeout check. A record that
// depends on one of them must have `scale: 1`.
package rabbitmq

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/rabbitmq"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/realtest/internal/tools"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// consumerLetter is the letter of consumers' IDs.
const consumerLetter = 'w'

// fsyncMax is the longest fsync that is accepted. It applies to the consumers' databases only, so it must be too short to matter on a broker.
const fsyncMax = 5 * engine.Millisecond

// The settings, by when they take effect.
var (
	startupSettings = []string{"queue-type", "exchange", "queues", "confirms", "ack", "prefetch", "heartbeat", "consumer-timeout", "fsync"}
	clientSettings  = []string{"persistent", "mandatory", "confirm-timeout", "work", "finish", "concurrency", "requeue", "dedupe", "recovery-interval"}
	policySettings  = []string{"message-ttl", "max-length", "overflow", "delivery-limit", "dead-letter-exchange"}
)

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "rabbitmq", Protocol: "rabbitmq", Scale: 4,
		Settings: slices.Concat(startupSettings, clientSettings, policySettings),
		Refuse:   refuse,
		Install:  install,
		New:      newDriver,
	}
}

func install(dir tools.Dir) (runner.Installation, error) {
	client, err := tools.ModuleVersion("github.com/rabbitmq/amqp091-go")
	if err != nil {
		return runner.Installation{}, err
	}
	prefix, err := dir.Conda("rabbitmq", "rabbitmq-server=4.2.5")
	if err != nil {
		return runner.Installation{}, err
	}
	version, err := tools.Output(prefix, filepath.Join(prefix, "bin", "erl"), "-noshell", "-env", "ERL_LIBS", filepath.Join(prefix, "lib", "rabbitmq", "plugins"),
		"-eval", "ok = application:load(rabbit), io:put_chars(rabbit_misc:version()), halt().")
	return runner.Installation{Program: "RabbitMQ " + version, Client: "amqp091-go " + client, Path: prefix}, err
}

func refuse(plan *conformance.Plan) error {
	if _, longest := plan.Start.Settings().Fsync.Range(); longest > fsyncMax {
		return errors.New("a real broker's disk can't be slowed down")
	}
	if plan.Start.Params().(rabbitmq.Params).Heartbeat%engine.Second != 0 {
		return errors.New("AMQP's heartbeat timeout is a whole number of seconds")
	}
	if runner.RestartsWiped(plan) {
		return errors.New("the driver does not restart a node that has lost its disk")
	}
	for _, step := range plan.Steps {
		act, _ := step.Do.(scenario.Act)
		switch a := act.Action.(type) {
		case sim.Set:
			if step.Before != step.After && slices.Contains(startupSettings, a.Name) {
				return fmt.Errorf("%s: this setting can't change once the clients have connected", step.Line)
			}
		case sim.Slow:
			if a.Node.Letter() != consumerLetter {
				return fmt.Errorf("%s: only a consumer can be slowed down", step.Line)
			}
		case sim.Add, sim.Remove:
			return fmt.Errorf("%s: the driver does not add or remove nodes", step.Line)
		}
	}
	return nil
}
