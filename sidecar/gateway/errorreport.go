// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// errorReportFile is a link to the newest error report (ibm-apiconnect/v10-postmortem, generate_postmortem.sh).
const errorReportFile = "temporary:///error-report.txt.gz"

// reportPolls is the pause between two reads of the error report, in units of [Options].PollInterval. The pause is
// long because each read may download the previous report.
const reportPolls = 4

// ErrorReport makes the gateway write an error report, and returns at most limit bytes of its text.
//
// The gateway responds to the action before it has written the report. So the client waits for a complete file that
// differs from the previous report, and returns [ErrActionPending] after [Options].ActionTimeout.
func (c *Client) ErrorReport(ctx context.Context, limit int64) ([]byte, error) {
	previous, err := c.zippedReport(ctx)
	if err != nil {
		return nil, err
	}
	if _, err := c.Action(ctx, DefaultDomain, json.RawMessage(`{"ErrorReport":{}}`)); err != nil {
		return nil, err
	}
	deadline := c.options.Clock.After(c.options.ActionTimeout)
	for {
		zipped, err := c.zippedReport(ctx)
		if err != nil {
			return nil, err
		}
		text, incomplete := unzip(zipped, limit)
		if incomplete == nil && !bytes.Equal(zipped, previous) {
			return text, nil
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-deadline:
			return nil, fmt.Errorf("%w: %s has no new and complete report after %s",
				ErrActionPending, errorReportFile, c.options.ActionTimeout)
		case <-c.options.Clock.After(reportPolls * c.options.PollInterval):
		}
	}
}

// zippedReport returns the file of the error report, or nil if there is none.
func (c *Client) zippedReport(ctx context.Context) ([]byte, error) {
	zipped, err := c.File(ctx, DefaultDomain, errorReportFile)
	if errors.Is(err, ErrNotFound) {
		return nil, nil
	}
	return zipped, err
}

func unzip(zipped []byte, limit int64) ([]byte, error) {
	reader, err := gzip.NewReader(bytes.NewReader(zipped))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(reader, limit))
}
