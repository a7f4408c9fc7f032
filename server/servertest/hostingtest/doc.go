// Package hostingtest tests web/docs/users/hosting.md. It extracts the systemd unit, the nginx configuration and the backup and
// restore commands from the page and runs them, changing only addresses and paths.
//
// The tests read the page themselves and run the server in their own process, so Go's test cache sees every input.
package hostingtest
