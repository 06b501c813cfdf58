// SPDX-License-Identifier: Apache-2.0

package recording

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// Call is a use of the operator's client. It fails if the operator could not work with the responses.
type Call struct {
	Name string
	Make func(context.Context, *gateway.Client) error
}

// Provider is a status provider in a domain, with the fields that the operator reads.
type Provider struct {
	Domain, Name, Fields string
	// IsOptional is true if a gateway may lack the provider, or may have no rows for it.
	IsOptional bool
}

const required, optional = false, true

const objectFields = "Class Name AdminState OpState EventCode ErrorCode"

// StatusProviders are those of the gate, the metrics, must-gather and the plugin.
var StatusProviders = []Provider{
	{gateway.DefaultDomain, "ObjectStatus", objectFields, required},
	{gateway.DefaultDomain, "TCPTable", "state localIP localPort serviceDomain serviceClass serviceName", required},
	{gateway.DefaultDomain, "FirmwareVersion3", "Version Build BuildDate", required},
	{gateway.DefaultDomain, "CryptoModeStatus", "ActualMode", optional},
	{gateway.DefaultDomain, "DomainStatus", "Domain SaveNeeded", required},
	{gateway.DefaultDomain, "DateTimeStatus", "uptime2", required},
	{gateway.DefaultDomain, "CPUUsage", "oneMinute", required},
	{gateway.DefaultDomain, "MemoryStatus", "Usage TotalMemory UsedMemory", required},
	{gateway.DefaultDomain, "ConnectionsAccepted", "oneMinute", required},
	{gateway.DefaultDomain, "FilesystemStatus",
		"FreeEncrypted TotalEncrypted FreeTemporary TotalTemporary FreeInternal TotalInternal", required},
	{gateway.DefaultDomain, "TCPSummary", "established syn_sent syn_received fin_wait_1 fin_wait_2 time_wait closed " +
		"close_wait last_ack listen closing", required},
	{gateway.DefaultDomain, "LogTargetStatus",
		"LogTarget Status EventsProcessed EventsDropped EventsPending RequestedMemory", required},
	{gateway.DefaultDomain, "SystemUsage", "", optional},
	{gateway.DefaultDomain, "NetworkInterfaceStatus", "", optional},
	{Domain, "ObjectStatus", objectFields, required},
	{Domain, "HTTPTransactions2", "serviceClass proxy oneMinute", required},
	{Domain, "HTTPMeanTransactionTime2", "serviceClass proxy oneMinute", required},
	{Domain, "ServicesStatus", "", optional},
	// The domain of the short run has no objects for these providers.
	{Domain, "GatewayPeeringStatus", "", optional},
	{Domain, "AnalyticsEndpointStatus2", "", optional},
	{Domain, "APIDocumentCachingSummary", "", optional},
	{Domain, "OpenTelemetryExporterStatus", "", optional},
}

// Providers returns the names of the status providers.
func Providers() (names []string) {
	for _, provider := range StatusProviders {
		names = append(names, provider.Name)
	}
	return names
}

// Quiesce is the one call that stops a gateway from serving, so it is not among the [Calls].
var Quiesce = Call{"QuiesceDP", func(ctx context.Context, c *gateway.Client) error { return c.Quiesce(ctx) }}

// Calls returns the operator's other calls outside of peering. The domain needs a certificate, and both domains need
// statistics.
func Calls() []Call {
	calls := []Call{
		{"the list of domains", domains},
		{"a domain that does not exist", absentDomain},
		{"an action that does not exist", absentAction},
		{"ViewCertificateDetails", certificates},
		{"the file store", files},
		{"ErrorReport", errorReport},
	}
	for _, provider := range StatusProviders {
		calls = append(calls, Call{provider.Name + " of domain " + provider.Domain, provider.read})
	}
	return calls
}

func (p Provider) read(ctx context.Context, c *gateway.Client) error {
	rows, err := c.Status(ctx, p.Domain, p.Name)
	isAbsent := gateway.IsHidden(err) || err == nil && len(rows) == 0
	switch {
	case isAbsent && p.IsOptional:
		return nil
	case err != nil:
		return err
	case isAbsent:
		return errors.New("the response has no row")
	}
	missing := slices.DeleteFunc(strings.Fields(p.Fields), func(field string) bool {
		return slices.ContainsFunc(rows, func(row gateway.Row) bool { return row[field] != nil })
	})
	if len(missing) > 0 {
		return fmt.Errorf("no row has the field %s", strings.Join(missing, ", "))
	}
	return nil
}

func domains(ctx context.Context, c *gateway.Client) error {
	names, err := c.Domains(ctx)
	if err == nil && !slices.Contains(names, Domain) {
		return fmt.Errorf("no domain has %q in the field name", Domain)
	}
	return err
}

func absentDomain(ctx context.Context, c *gateway.Client) error {
	_, err := c.Status(ctx, "absent", "ObjectStatus")
	return expect(err, gateway.ErrNotFound)
}

// absentAction makes the client read the list of actions.
func absentAction(ctx context.Context, c *gateway.Client) error {
	_, err := c.Action(ctx, Domain, json.RawMessage(`{"AbsentAction":{}}`))
	return expect(err, gateway.ErrUnsupported)
}

func expect(err, want error) error {
	switch {
	case errors.Is(err, want):
		return nil
	case err == nil:
		return fmt.Errorf("the request succeeded, but the operator expects %q", want)
	}
	return fmt.Errorf("the operator expects %q: %w", want, err)
}

func certificates(ctx context.Context, c *gateway.Client) error {
	names, err := c.Certificates(ctx, Domain)
	if err != nil {
		return err
	}
	if len(names) == 0 || names[0] == "" {
		return errors.New("no CryptoCertificate has the field name")
	}
	if _, err := c.ViewCertificate(ctx, Domain, names[0]); err != nil {
		return fmt.Errorf("read the field CryptoCertificate.CertificateDetails.Base64: %w", err)
	}
	return nil
}

// files reads the folders of must-gather and of export.
func files(ctx context.Context, c *gateway.Client) error {
	for _, folder := range []string{"logtemp:///", "logstore:///"} {
		if _, _, err := c.Folder(ctx, Domain, folder); err != nil && !gateway.IsHidden(err) {
			return fmt.Errorf("read the field filestore: %w", err)
		}
	}
	const startup = "config:///" + Domain + ".cfg"
	names, _, err := c.Folder(ctx, Domain, "config:///")
	if err != nil {
		return fmt.Errorf("read the field filestore: %w", err)
	}
	if !slices.Contains(names, startup) {
		return fmt.Errorf("the field filestore.location.file.name lacks %s", startup)
	}
	_, err = c.File(ctx, Domain, startup)
	return err
}

func errorReport(ctx context.Context, c *gateway.Client) error {
	_, err := c.ErrorReport(ctx, maxFile)
	return err
}
