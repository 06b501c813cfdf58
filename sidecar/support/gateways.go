package support

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/logtail"
)

// Limits for one gateway.
const (
	gatewayTime = 4 * time.Minute
	firstTime   = 15 * time.Second // until the first answer
	maxDomains  = 50
	maxLogFiles = 20 // of a folder
)

// Status providers of the whole gateway, and of each domain.
var (
	gatewayStatus = []string{
		"FirmwareVersion3", "DateTimeStatus", "MemoryStatus", "CPUUsage", "SystemUsage", "FilesystemStatus", "DomainStatus", "TCPSummary",
		"NetworkInterfaceStatus",
	}
	domainStatus = []string{"ObjectStatus", "GatewayPeeringStatus", "LogTargetStatus", "ServicesStatus"}
)

// logFolders are where gateways keep their logs.
var logFolders = []string{"logtemp:///", "logstore:///"}

// gateway adds what the gateway of a pod says. After the first call that does not reach the gateway it asks no more.
func (c *Collector) gateway(ctx context.Context, archive *Archive, pod *corev1.Pod) {
	if c.Gateway == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, gatewayTime)
	defer cancel()
	connection, domains, err := c.greet(ctx, pod)
	if err == nil {
		err = (&interview{Collector: c, archive: archive, Client: connection, folder: "gateways/" + pod.Name + "/"}).run(ctx, domains)
	}
	if err != nil {
		archive.problem(fmt.Errorf("collect from the gateway of pod %s: %w", pod.Name, err))
	}
}

// greet connects to the gateway of a pod and asks for its domains. One that hangs is given up soon.
func (c *Collector) greet(ctx context.Context, pod *corev1.Pod) (connection *gateway.Client, domains []string, err error) {
	ctx, cancel := context.WithTimeout(ctx, firstTime)
	defer cancel()
	if connection, err = c.Gateway(ctx, pod); err == nil {
		domains, err = connection.Domains(ctx)
	}
	return connection, domains, err
}

// interview is the collection from one gateway.
type interview struct {
	*Collector
	archive *Archive
	*gateway.Client
	folder string
}

// run returns the error that ended it, and notes others in the archive.
func (i *interview) run(ctx context.Context, domains []string) error {
	i.AddText(i.archive, i.folder+"domains.txt", strings.Join(domains, "\n")+"\n")
	i.report(ctx)
	var steps []func() error
	for _, provider := range gatewayStatus {
		steps = append(steps, func() error { return i.status(ctx, gateway.DefaultDomain, provider) })
	}
	if len(domains) > maxDomains {
		i.archive.problem(fmt.Errorf("%s: the status of %d domains was left out", i.folder, len(domains)-maxDomains))
		domains = domains[:maxDomains]
	}
	for _, domain := range domains {
		for _, provider := range domainStatus {
			steps = append(steps, func() error { return i.status(ctx, domain, provider) })
		}
		for _, folder := range logFolders {
			steps = append(steps, func() error { return i.logFiles(ctx, domain, folder) })
		}
	}
	for _, step := range steps {
		if err := step(); errors.Is(err, gateway.ErrUnreachable) || ctx.Err() != nil {
			return err
		} else if err != nil && !errors.Is(err, gateway.ErrNotFound) { // older firmware lacks some status
			i.archive.problem(fmt.Errorf("%s: %w", i.folder, err))
		}
	}
	return nil
}

// report adds the gateway's error report, or names its absence.
func (i *interview) report(ctx context.Context) {
	name := i.folder + "error-report.txt"
	text, err := i.ErrorReport(ctx, maxFile+1)
	if err != nil {
		i.archive.problem(fmt.Errorf("%s is missing: %w", name, err))
		return
	}
	if len(text) > maxFile {
		// The redactor could miss the secret in a cut line.
		text = text[:bytes.LastIndexByte(text[:maxFile], '\n')+1]
		i.archive.problem(fmt.Errorf("%s was cut after line %d, because a file has at most %d MiB: the gateway has "+
			"the whole report in temporary:///", name, bytes.Count(text, []byte("\n")), maxFile>>20))
	}
	// The report has the whole configuration, in which any name can have a secret value.
	i.AddText(i.archive, name, credentials.WithoutNamedValues(string(text), removed))
}

func (i *interview) status(ctx context.Context, domain, provider string) error {
	rows, err := i.Status(ctx, domain, provider)
	if err != nil || len(rows) == 0 {
		return err
	}
	text, err := json.MarshalIndent(rows, "", "  ")
	if err != nil {
		return fmt.Errorf("encode status %s: %w", provider, err)
	}
	i.AddText(i.archive, i.folder+"status/"+fileName(domain)+"/"+provider+".json", string(text)+"\n")
	return nil
}

// logFiles adds the files of a folder.
func (i *interview) logFiles(ctx context.Context, domain, folder string) error {
	files, _, err := i.Folder(ctx, domain, folder)
	if err != nil {
		return err
	}
	if len(files) > maxLogFiles {
		i.archive.problem(fmt.Errorf("%s: %d files of %s in domain %s were left out", i.folder, len(files)-maxLogFiles, folder, domain))
		files = files[:maxLogFiles]
	}
	var errs []error
	for _, name := range files {
		content, err := i.File(ctx, domain, name)
		if err != nil {
			errs = append(errs, err)
			continue
		}
		text, _ := logtail.Lines(bytes.NewReader(content), maxFile) // bytes can always be read
		i.AddText(i.archive, i.folder+"files/"+fileName(domain)+"/"+fileName(strings.Replace(name, ":///", "/", 1)), text)
	}
	return errors.Join(errs...)
}

// fileName returns a name from a gateway as a path that stays in the archive.
func fileName(name string) string { return strings.ReplaceAll(name, "..", "_") }
