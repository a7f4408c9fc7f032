package program

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/journal"
)

func storageSize(bytes int64) string {
	size := float64(bytes) / 1000
	for _, unit := range []string{"kB", "MB"} {
		if size < 1000 {
			return fmt.Sprintf("%.1f %s", size, unit)
		}
		size /= 1000
	}
	return fmt.Sprintf("%.1f GB", size)
}

func localDate(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return t.Local().Format(time.DateOnly)
}

func itemName(i admin.Item) string {
	if i.Title == "" {
		return i.Kind + " " + i.ID
	}
	return fmt.Sprintf("%s %s (%s)", i.Kind, i.ID, engine.Plain(i.Title))
}

// printListing prints the largest items first.
func printListing(w io.Writer, l admin.Listing) error {
	slices.SortStableFunc(l.Items, func(a, b admin.Item) int { return cmp.Compare(b.Bytes, a.Bytes) })
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "ID\tKIND\tSTATE\tSIZE\tSTUDENTS\tCREATED\tDUE\tEXPIRES\tTITLE OR CODE")
	for _, i := range l.Items {
		students := "-"
		if i.Kind != admin.Room {
			students = strconv.Itoa(i.Students)
		}
		if i.Class != "" {
			i.Title = strings.TrimSpace(i.Title + " (in class " + i.Class + ")")
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n",
			i.ID, i.Kind, i.State(), storageSize(i.Bytes), students,
			localDate(i.Created), localDate(i.Due), localDate(i.Expires), engine.Plain(i.Title))
	}
	fmt.Fprintf(table, "\nClasses and assignments use %s, rooms %s and the rooms' engines %s.\n",
		storageSize(l.Usage["coursework"]), storageSize(l.Usage["rooms"]), storageSize(l.Usage["engines"]))
	if l.Free != nil {
		fmt.Fprintf(table, "The disk has %s free.\n", storageSize(int64(*l.Free)))
	}
	if !l.Backup.IsZero() {
		fmt.Fprintf(table, "The newest daily backup is from %s.\n", localDate(l.Backup))
	}
	return table.Flush()
}

func printChange(w io.Writer, verb string, i admin.Item, site string) {
	switch verb {
	case "delete":
		fmt.Fprintf(w, "Deleted %s.\n", itemName(i))
	case "extend":
		fmt.Fprintf(w, "Keeping %s until %s.\n", itemName(i), localDate(i.Expires))
	case "teacher-link":
		fmt.Fprintf(w, "The old teacher link for %s no longer works.\n", itemName(i))
		fmt.Fprintf(w, "Send this one only to the teacher, who should save it in place of the old one:\n%s%s\n", site, i.Link)
		if i.Hidden {
			fmt.Fprintf(w, "The %s has expired. Run `quorumlab admin extend` before the teacher opens it.\n", i.Kind)
		}
	}
}

// printVerdict returns an error if anything is damaged.
func printVerdict(w io.Writer, v admin.Verdict) error {
	for _, fault := range slices.Concat(v.Faults, v.Lost) {
		fmt.Fprintln(w, engine.Plain(fault))
	}
	if len(v.Faults) > 0 {
		return errors.New("the store is damaged; check the disk, and run `quorumlab admin repair`")
	}
	kinds, lost, accepted := map[string]int{}, len(v.Lost) > 0, false
	for _, i := range v.Items {
		kinds[i.Kind]++
		if len(i.Damage) > 0 {
			lost, accepted = lost || !i.Accepted, accepted || i.Accepted
			fmt.Fprintf(w, "In %s:\n", itemName(i))
		}
		for _, loss := range i.Damage {
			fmt.Fprintln(w, "  "+engine.Plain(loss))
		}
	}
	fmt.Fprintf(w, "Checked %s, %s and %s.\n", say.Count(kinds[admin.Class], "class", "classes"),
		say.Count(kinds[admin.Assignment], "assignment", "assignments"), say.Count(kinds[admin.Room], "room", "rooms"))
	if v.External {
		fmt.Fprintln(w, "Every row was checked, but not PostgreSQL's own files. Use pg_amcheck for those.")
	}
	if lost {
		return errors.New("the data above is lost, and everything else is intact. The teachers see this too. " +
			"Students can restore a submission by handing it in again, and teachers a grade by releasing it again; anything else needs a backup. " +
			"`quorumlab admin repair --accept-loss` stops this report from failing")
	}
	if accepted {
		fmt.Fprintln(w, "Those losses were accepted, and nothing else is damaged.")
		return nil
	}
	fmt.Fprintln(w, "No damage found.")
	return nil
}

// printFileFaults reports on a store that is not running, and returns an error if it is damaged.
func printFileFaults(w io.Writer, r journal.Report) error {
	for _, fault := range slices.Concat(r.Damage, r.Lost) {
		fmt.Fprintln(w, engine.Plain(fault))
	}
	switch {
	case len(r.Damage) > 0:
		return errors.New("the store is damaged; start the server, and run `quorumlab admin repair` to see whose work is affected")
	case len(r.Lost) > 0:
		return errors.New("the data above is lost; start the server, and verify it again to see whose work is affected")
	}
	fmt.Fprintln(w, "No damage found in the files. To check that each receipt has its submission, start the server and verify it again.")
	return nil
}
