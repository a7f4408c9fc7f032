// Package importer moves a site's data into a journal: from the files or the NATS cluster of an earlier release, or from SQLite to
// PostgreSQL.
//
// An import is one transaction, which also stores a receipt with a fingerprint of the files that it read. Only then are those files set
// aside. So after a kill there is either no receipt, and the import starts again, or the receipt tells the files that it came from apart
// from ones that an earlier release has changed since.
package importer
