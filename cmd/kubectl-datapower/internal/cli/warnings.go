// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"io"

	"k8s.io/client-go/rest"
)

type withoutWarningsKey struct{}

// WithoutWarnings returns a context whose requests print no warning of the API server. Use it for the dry run of a
// change that the user has not asked for.
func WithoutWarnings(ctx context.Context) context.Context {
	return context.WithValue(ctx, withoutWarningsKey{}, true)
}

// warningPrinter prints each warning of the API server once.
type warningPrinter struct{ writer rest.WarningHandler }

func newWarningPrinter(out io.Writer) warningPrinter {
	return warningPrinter{rest.NewWarningWriter(out, rest.WarningWriterOptions{Deduplicate: true})}
}

// HandleWarningHeaderWithContext implements [rest.WarningHandlerWithContext].
func (p warningPrinter) HandleWarningHeaderWithContext(ctx context.Context, code int, agent, text string) {
	if ctx.Value(withoutWarningsKey{}) == nil {
		p.writer.HandleWarningHeader(code, agent, text)
	}
}
