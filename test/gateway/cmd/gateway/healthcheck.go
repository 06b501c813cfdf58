// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"os"
	"time"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// runHealthCheck stands in for IBM's program datapower-health-check. No record shows what that program checks, so this
// one checks nothing. It responds with 200, unless the variant has only the path /healthz.
func runHealthCheck(ctx context.Context, arguments []string) error {
	flags := flag.NewFlagSet("gateway health-check", flag.ContinueOnError)
	port := flags.Int("port", 0, "port that answers probes")
	if err := flags.Parse(arguments); err != nil {
		return err
	}
	variant, err := config.ParseVariant(os.Getenv("GATEWAY_START"))
	if err != nil {
		return err
	}
	respond := func(w http.ResponseWriter, r *http.Request) {
		if variant.CheckerOnlyHealthz && r.URL.Path != "/healthz" {
			w.WriteHeader(http.StatusNotFound)
		}
	}
	server := &http.Server{
		Addr: fmt.Sprint(":", *port), ReadHeaderTimeout: 30 * time.Second, Handler: http.HandlerFunc(respond),
	}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	return server.ListenAndServe()
}
