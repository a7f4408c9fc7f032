package finder

import "strings"

// synonyms has groups of words that are interchangeable in queries, one group per line. The first word is a member like any other.
var synonyms = parseSynonyms(`
	lost         lose loses losing gone vanish vanished disappear disappeared missing forgotten erased deleted wiped loss
	written      write wrote saved save stored storing store update updated put record entry data change changes changed edit edits edited
	broken       crash crashed crashes die dies died dead down fail fails failed failure fails outage kill killed offline broke
	leader       leaders boss chief master primary main head charge leading leads lead
	server       servers machine machines node nodes computer computers host hosts box instance member
	slow         late delay delayed lag lagging latency slower
	timeout      timeouts timed deadline expired expires
	wait         waits waiting hang hangs hung stuck freeze freezes frozen blocked block blocks blocking forever
	cut          partition partitioned split disconnected disconnect unreachable unplugged isolated cable
	old          stale outdated previous obsolete wrong
	twice        double doubled duplicate duplicates duplicated repeated repeat repeats
	pay          paid payment pays money charge charged charges card bill billed bank account
	agree        agreement agrees consensus decide decides decision
	read         reads reading see sees query fetch look
	undo         undone rollback revert reverted compensate compensation compensating amends refund refunds refunded cancel cancelled
	vote         votes voting voted election elections elect elected candidate ballot
	copy         copies replica replicas replicated replication replicate sync
	answer       answers answered reply replies response responds responding respond silent silence
	add          adding joins join joining grow growing scale
	two          2 both pair
	three        3
	order        orders ordered sequence
	safe         safely durable durability reliable guarantee guaranteed
	confirmed    acknowledged acked ack committed commit confirms confirm
	transaction  transactions atomic
	network      internet connection connections connectivity link links wifi
	exclusive    mutex mutual critical exclusion
	clock        clocks time timestamp timestamps
	overwritten  overwrite overwrites overwrote
	clash        conflict conflicts conflicting collide
`)

// parseSynonyms maps the words of each line to their stems.
func parseSynonyms(lines string) []map[string]string {
	var all []map[string]string
	for line := range strings.Lines(lines) {
		m := map[string]string{}
		for _, w := range strings.Fields(line) {
			m[w] = stem(w)
		}
		if len(m) > 0 {
			all = append(all, m)
		}
	}
	return all
}
