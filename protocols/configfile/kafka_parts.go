package configfile

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/internal/realkeys"
)

// Kafka's kinds of file.
const (
	broker part = 1 << iota
	producer
	consumer
	clients = producer | consumer
)

const (
	brokerKeys   = realkeys.KafkaBroker + " " + realkeys.KafkaTopic + " replication.factor"
	producerKeys = realkeys.KafkaProducer
	consumerKeys = realkeys.KafkaConsumer

	// prefixedKeys are the clients' keys in the files of Kafka Connect and Kafka Streams.
	prefixedKeys realkeys.List = "producer.* consumer.*"
)

var partKeys = map[part]*vocabulary{broker: vocabularyOf(brokerKeys), producer: vocabularyOf(producerKeys), consumer: vocabularyOf(consumerKeys)}

func kafkaFile(p part) string {
	switch {
	case p&broker != 0:
		return "the broker's properties"
	case p&producer != 0:
		return "the producer's properties"
	}
	return "the consumer's properties"
}

// partOfName guesses the kind of a file from its name.
func partOfName(name string) part {
	name = strings.ToLower(path.Base(strings.ReplaceAll(name, `\`, "/")))
	switch {
	case strings.Contains(name, "producer"):
		return producer
	case strings.Contains(name, "consumer"):
		return consumer
	case strings.Contains(name, "server") || strings.Contains(name, "broker"):
		return broker
	}
	return anyPart
}

// heading matches a comment that introduces a file, such as "# producer.properties" or "## Consumer settings".
var heading = regexp.MustCompile(`(?i)^\s*[#!]\W*(?:\S*/)?(server|broker|producer|consumer)s?(?:\.properties| (?:properties|settings|config\w*))?\W*$`)

// arrangeKafka works out which kind of file each line is in, because files may be pasted one after another and some keys are in several.
func arrangeKafka(r *reading) {
	for _, f := range r.sources {
		lines := slices.DeleteFunc(slices.Clone(r.lines), func(l *line) bool { return l.entry.File != f.index })
		splitKafka(f, lines)
	}
	for _, l := range r.lines {
		if slices.Contains(r.system.markers, l.Name) {
			r.whole |= clients // with any whole file, a client without one has Kafka's defaults
		}
		if l.Name != "request.timeout.ms" && l.Name != "metadata.max.age.ms" || l.Problem != "" {
			continue
		}
		if l.part == broker {
			l.ignore("On a broker, this key applies to the broker's own requests, not to clients.")
		} else if l.part&producer == 0 {
			l.ignore("The model's consumers use the producer's value.")
		}
	}
}

// splitKafka cuts a file into the longest runs of lines that one kind of file can have.
func splitKafka(f *source, lines []*line) {
	start, current := 0, partOfName(f.name)
	closeRun := func(end int) {
		for _, l := range lines[start:end] {
			if l.part&current != 0 {
				l.part &= current
			}
		}
		start = end
	}
	paragraph, previous := 0, 0 // the first line after the last gap, and the number of the line before
	for i, l := range lines {
		l.part = partsOf(l)
		for _, between := range f.lines[previous : l.Line-1] {
			if m := heading.FindStringSubmatch(between); m != nil {
				closeRun(i)
				current = partOfName(m[1])
			}
			if strings.TrimSpace(between) == "" {
				paragraph = i
			}
		}
		previous = l.Line
		repeated := l.Name == "bootstrap.servers" && slices.ContainsFunc(lines[start:i], func(earlier *line) bool { return earlier.Name == l.Name })
		if l.part&current != 0 && !repeated {
			current &= l.part
			continue
		}
		next, cut := l.part, i
		if shared := commonPart(lines[max(paragraph, start):i]) & next; paragraph > start && shared != 0 {
			next, cut = shared, paragraph // the shared keys since the gap open the next file
		}
		closeRun(cut)
		current = next
	}
	closeRun(len(lines))
}

func commonPart(lines []*line) part {
	p := anyPart
	for _, l := range lines {
		p &= l.part
	}
	return p
}

// partsOf returns the kinds of file that have a line's key. It removes a client's prefix from the name.
func partsOf(l *line) (parts part) {
	for p, prefix := range map[part]string{producer: "producer.", consumer: "consumer."} {
		if name, ok := strings.CutPrefix(l.Name, prefix); ok && partKeys[p].has(name) {
			l.Name = name
			return p
		}
	}
	for p, keys := range partKeys {
		if keys.has(l.Name) {
			parts |= p
		}
	}
	if parts == 0 {
		return anyPart
	}
	return parts
}
