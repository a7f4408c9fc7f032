// Command ldflag prints the linker flag that gives a program the version of the checkout in the working directory.
package main

import (
	"fmt"
	"os"

	"quorumlab/server/internal/build/version"
)

func main() {
	fmt.Println(version.LinkerFlag(version.OfCheckout(".", os.Stderr)))
}
