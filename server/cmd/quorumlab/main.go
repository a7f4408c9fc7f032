// Command quorumlab is the whole of Quorumlab in one program: the site with everything that it serves, and the engines
// on the command line. `quorumlab --help` is its manual.
package main

import "quorumlab/server/internal/program"

func main() { program.New().Execute() }
