// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/spf13/cobra"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// lastMinute is the field of statistics that covers the last minute.
const lastMinute = "oneMinute"

// GatewayLoad is what a gateway does. Values that the gateway does not say are nil.
type GatewayLoad struct {
	Gateway       string        `json:"gateway"`
	CPUPercent    *float64      `json:"cpuPercent"`
	MemoryPercent *float64      `json:"memoryPercent"`
	LoadPercent   *float64      `json:"loadPercent"`
	Connections   *float64      `json:"connections"`  // that are established now
	Transactions  *float64      `json:"transactions"` // per second, in the last minute
	MeanTimeMs    *float64      `json:"meanTimeMilliseconds"`
	Uptime        string        `json:"uptime,omitempty"`
	Firmware      string        `json:"firmware,omitempty"`
	Services      []ServiceLoad `json:"services,omitempty"`
	Problem       *Unanswered   `json:"problem,omitempty"`
}

// ServiceLoad is what a service of a gateway did in the last minute.
type ServiceLoad struct {
	Domain       string   `json:"domain"`
	Name         string   `json:"name"`
	Transactions *float64 `json:"transactions"`
	MeanTimeMs   *float64 `json:"meanTimeMilliseconds"`
}

func NewTop(o cli.Options) *cobra.Command {
	var output cli.Format
	var services bool
	cmd := o.Command("top NAME", "Show the CPU, memory, connections and HTTP transactions of each gateway",
		func(ctx context.Context, c cli.Clients, name string) error {
			if err := output.Check(); err != nil {
				return err
			}
			found, err := Find(ctx, c, name)
			if err != nil {
				return err
			}
			loads, replies := []GatewayLoad{}, AskAll(ctx, found, loadOf)
			for _, r := range replies {
				r.Answer.Gateway, r.Answer.Problem = r.Gateway, r.Problem
				loads = append(loads, r.Answer)
			}
			if output == "json" {
				return errors.Join(cli.WriteJSON(o.Out, loads), anyResponse(replies))
			}
			writeLoads(o.Out, loads, services)
			return anyResponse(replies)
		})
	cmd.Flags().BoolVar(&services, "services", false, "also show each HTTP service")
	output.Bind(cmd)
	return cmd
}

// loadOf asks a gateway what it does.
func loadOf(ctx context.Context, from *gateway.Client) (GatewayLoad, error) {
	var failed error
	first := func(provider string) gateway.Row {
		if failed != nil {
			return nil
		}
		var found []gateway.Row
		if found, failed = Rows(ctx, from, gateway.DefaultDomain, provider); len(found) == 0 {
			return nil
		}
		return found[0]
	}
	load := GatewayLoad{
		CPUPercent: number(first("CPUUsage"), lastMinute), MemoryPercent: number(first("MemoryStatus"), "Usage"),
		LoadPercent: number(first("SystemUsage"), "Load"), Connections: number(first("TCPSummary"), "established"),
		Uptime:   cli.OneLine(first("DateTimeStatus").Text("uptime2")),
		Firmware: cli.OneLine(first("FirmwareVersion3").Text("Version")),
	}
	if failed != nil {
		return GatewayLoad{}, failed
	}
	domains, err := from.Domains(ctx)
	if err != nil {
		return GatewayLoad{}, err
	}
	for _, domain := range domains {
		found, err := servicesOf(ctx, from, domain)
		if err != nil {
			return GatewayLoad{}, err
		}
		load.Services = append(load.Services, found...)
	}
	load.Transactions, load.MeanTimeMs = total(load.Services)
	return load, nil
}

// servicesOf returns the HTTP services of a domain. There are none without statistics.
func servicesOf(ctx context.Context, from *gateway.Client, domain string) ([]ServiceLoad, error) {
	counts, err := Rows(ctx, from, domain, "HTTPTransactions2")
	if err != nil {
		return nil, err
	}
	times, err := Rows(ctx, from, domain, "HTTPMeanTransactionTime2")
	if err != nil {
		return nil, err
	}
	means := map[string]*float64{}
	for _, row := range times {
		means[row.Text("serviceClass")+"/"+row.Text("proxy")] = number(row, lastMinute)
	}
	var found []ServiceLoad
	for _, row := range counts {
		found = append(found, ServiceLoad{
			Domain: domain, Name: cli.OneLine(row.Text("proxy")), Transactions: number(row, lastMinute),
			MeanTimeMs: means[row.Text("serviceClass")+"/"+row.Text("proxy")],
		})
	}
	return found, nil
}

// total adds up the transactions, and returns the mean time of one.
func total(services []ServiceLoad) (transactions, mean *float64) {
	var count, timed, sum float64
	for _, s := range services {
		if s.Transactions == nil {
			continue
		}
		count += *s.Transactions
		transactions = &count
		if s.MeanTimeMs != nil && *s.Transactions > 0 {
			timed += *s.Transactions
			sum += *s.Transactions * *s.MeanTimeMs
			mean = new(float64)
			*mean = sum / timed
		}
	}
	return transactions, mean
}

func number(row gateway.Row, field string) *float64 {
	if value, known := row.Number(field); known {
		return &value
	}
	return nil
}

func writeLoads(w io.Writer, loads []GatewayLoad, services bool) {
	quiet := false
	const header = "GATEWAY\tCPU\tMEMORY\tLOAD\tCONNECTIONS\tTRANSACTIONS/S\tMEAN TIME\tUPTIME\tFIRMWARE\tPROBLEM"
	cli.Table(w, header, func(row func(...any)) {
		for _, l := range loads {
			row(l.Gateway, unit(l.CPUPercent, "%"), unit(l.MemoryPercent, "%"), unit(l.LoadPercent, "%"), unit(l.Connections, ""),
				unit(l.Transactions, ""), unit(l.MeanTimeMs, "ms"), cli.Dash(l.Uptime), cli.Dash(l.Firmware),
				ptr.Deref(l.Problem, Unanswered{Reason: "-"}).Reason)
			quiet = quiet || (l.Problem == nil && (l.CPUPercent == nil || l.Transactions == nil))
		}
	})
	if services && slices.ContainsFunc(loads, func(l GatewayLoad) bool { return len(l.Services) > 0 }) {
		cli.Table(w, "GATEWAY\tDOMAIN\tSERVICE\tTRANSACTIONS/S\tMEAN TIME", func(row func(...any)) {
			for _, l := range loads {
				for _, s := range l.Services {
					row(l.Gateway, s.Domain, s.Name, unit(s.Transactions, ""), unit(s.MeanTimeMs, "ms"))
				}
			}
		})
	}
	if quiet {
		fmt.Fprintln(w, "\nA value is unknown (-) while its statistics are off. Add the command statistics to the "+
			"configuration of each domain.")
	}
	for _, l := range loads {
		WriteProblem(w, l.Gateway, l.Problem)
	}
}

func unit(value *float64, name string) string {
	if value == nil {
		return "-"
	}
	return strconv.FormatFloat(*value, 'f', 0, 64) + name
}

func WriteProblem(w io.Writer, name string, problem *Unanswered) {
	if problem != nil {
		fmt.Fprintf(w, "\n%s did not answer: %s\n", name, problem.Message)
	}
}
