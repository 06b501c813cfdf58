// Command prefetch downloads what the local cluster needs, while make demo compiles the operator. The command is not
// part of the cluster tool, because that tool imports client-go, which takes minutes to compile.
package main

import (
	"context"
	"fmt"
	"os"

	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
)

func main() {
	// A failure does not stop the demo, because the start of the cluster repeats the download and reports its errors.
	if err := binaries.Prefetch(context.Background(), "."); err != nil {
		fmt.Fprintln(os.Stderr, "Failed to download Kubernetes in advance:", err)
	}
}
