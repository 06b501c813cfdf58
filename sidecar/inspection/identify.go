package inspection

import (
	"context"
	"errors"
	"sync"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// Identify asks gateways for their firmware and crypto mode, and records the answers on their pods. It returns those that
// did not answer, and may do so later. asked identifies the settings.
func (i *Inspector) Identify(
	ctx context.Context, pods []*corev1.Pod, service *v1beta3.DataPowerService, monitor *v1beta2.DataPowerMonitor, logins Logins, asked string,
) (unanswered []*corev1.Pod, err error) {
	if len(pods) == 0 {
		return nil, nil
	}
	access := i.accessOfPods(ctx, service, monitor, logins)
	var gateways errgroup.Group
	gateways.SetLimit(parallel)
	var mutex sync.Mutex
	for _, pod := range pods {
		gateways.Go(func() error {
			var report gatewaypod.Report
			to, problem := access(pod)
			to.options.Observe = nil // without monitored peering, a gateway that does not answer is no failure, and worth no alert
			if problem.Reason == "" {
				var err error
				report, err = i.identify(ctx, pod, to)
				if errors.Is(err, ErrNotRecorded) {
					return err
				}
				if err != nil {
					problem = ProblemOf(true, err)
				}
			}
			if MayRespond(problem.Reason) {
				mutex.Lock()
				defer mutex.Unlock()
				unanswered = append(unanswered, pod)
				return nil
			}
			return i.RecordReport(ctx, pod, report, asked)
		})
	}
	err = gateways.Wait()
	return unanswered, err
}

// identify asks one gateway.
func (i *Inspector) identify(ctx context.Context, pod *corev1.Pod, to Access) (gatewaypod.Report, error) {
	ctx, cancel := context.WithTimeout(ctx, inspectionTime)
	defer cancel()
	to.options.KeepConnection = true
	connection, err := i.Connect(ctx, pod, to)
	if err != nil {
		return gatewaypod.Report{}, err
	}
	defer connection.Close()
	firmware, err := connection.Firmware(ctx)
	if err != nil {
		return gatewaypod.Report{}, i.recordRefusal(ctx, pod, to, err)
	}
	// The gateway answers, so an error means that it does not have this status, or hides it.
	texts, _ := connection.CryptoModeStatus(ctx)
	return gatewaypod.Report{
		Firmware:   &v1beta3.FirmwareInfo{Version: firmware.Version, Build: firmware.Build, BuildDate: firmware.BuildDate},
		CryptoMode: gatewaypod.CryptoMode(texts...),
	}, nil
}

// RecordReport records what a gateway said about itself, or with an empty report that it said nothing.
func (i *Inspector) RecordReport(ctx context.Context, pod *corev1.Pod, report gatewaypod.Report, asked string) error {
	facts := FactsOf(pod)
	report.Container, report.Asked = facts.Container, asked
	report.Clean()
	facts.Report = report
	return i.Record(ctx, pod, facts)
}
