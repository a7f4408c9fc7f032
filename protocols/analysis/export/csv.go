package export

import "quorumlab/protocols/sim"

// Excel's limits.
const (
	excelRows      = 1 << 20
	excelCellChars = 32_767
)

// writeCSV writes a header and one row per event, as in RFC 4180.
func writeCSV(r *run) { r.csv(excelRows) }

func (r *run) csv(maxRows int) {
	if r.Of >= maxRows {
		r.stopBefore(r.first+sim.EventID(maxRows-1), "Excel shows at most 1,048,576 rows.")
	}
	r.put("event,time_ms,node,kind,cause,from,message,detail,sent,result,error,narration\r\n")
	for k := r.first; r.fits(k, len(r.out)); k++ {
		e := r.event(k)
		r.put(decimal(int64(k)), ",", thousandths(int64(e.At)), ",", CSVField(e.node), ",", e.Kind.String(), ",")
		if e.Cause != 0 {
			r.put(decimal(int64(e.Cause)))
		}
		for _, f := range r.fields(e) {
			if r.Warning == "" && len(f.value) >= excelCellChars && jsLength(withoutFormulas(f.value)) > excelCellChars {
				r.Warning = "Excel shows at most 32,767 characters in a cell, and event " + decimal(int64(k)) + " has a longer one. The file has the whole text."
			}
			r.put(",", CSVField(f.value))
		}
		r.put("\r\n")
	}
}
