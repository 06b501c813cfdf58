// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"time"
)

// runHealthCheck stands in for IBM's program datapower-health-check. No record shows what that program checks, so this
// one checks nothing and always responds with 200.
func runHealthCheck(ctx context.Context, arguments []string) error {
	flags := flag.NewFlagSet("gateway health-check", flag.ContinueOnError)
	port := flags.Int("port", 0, "port that answers probes")
	if err := flags.Parse(arguments); err != nil {
		return err
	}
	server := &http.Server{
		Addr: fmt.Sprint(":", *port), ReadHeaderTimeout: 30 * time.Second,
		Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}),
	}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	return server.ListenAndServe()
}
