// SPDX-License-Identifier: Apache-2.0

// Package evidence stores what a rejected canary has logged and responded, because the rejection deletes the canary.
//
// The sidecar writes one Secret for each service just before the verdict, and the plugin prints that Secret. The
// evidence is only for people. No decision of the operator depends on the evidence, and its content must reach no
// status, event, log or archive. A tenant can write the Secret, so readers treat each text as untrusted.
package evidence

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// secretType distinguishes the operator's Secret from a user's Secret of the same name.
const secretType corev1.SecretType = datapower.Group + "/canary-log"

// The keys of the Secret.
const (
	logKey     = "log"
	detailsKey = "rejection.json"
)

var (
	// ErrNone is returned for a service without evidence.
	ErrNone = errors.New("no evidence of a rejection is stored")
	// ErrForeign is returned if a Secret that the operator has not made has the name of the evidence.
	ErrForeign = errors.New("the Secret does not belong to the operator")
	// ErrDamaged is returned for the operator's Secret if its details cannot be decoded.
	ErrDamaged = errors.New("the key " + detailsKey + " is damaged: the next rejection replaces the Secret")
)

// Evidence describes one rejected canary.
type Evidence struct {
	Time     metav1.Time          `json:"time"`
	Revision string               `json:"revision"`
	Verdict  rolloutstate.Verdict `json:"verdict"`
	Pod      string               `json:"pod"`
	PodUID   types.UID            `json:"podUID"`
	// Container has written Log. Previous is true if the log is from before the container's last restart.
	Container string `json:"container"`
	Previous  bool   `json:"previous,omitempty"`
	Log       string `json:"-"`
	// LogError says why the log is missing or incomplete.
	LogError string `json:"logError,omitempty"`
	// Requests are those that have failed in the last round. They are missing after a restart of the sidecar.
	Requests []gaterequest.Exchange `json:"requests,omitempty"`
}

// SecretName returns the name of the Secret that has the evidence of a service.
func SecretName(service string) string { return service + "-canary-log" }

// IsSecretOf reports from the metadata of a Secret whether the Secret has the evidence of a service. The owner is the
// rejected rollout, or the service itself after a restore that has lost the rollout.
func IsSecretOf(service string, secret metav1.Object) bool {
	owner := metav1.GetControllerOfNoCopy(secret)
	if owner == nil || secret.GetName() != SecretName(service) {
		return false
	}
	return owner.Kind == "DataPowerRollout" || (owner.Kind == "DataPowerService" && owner.Name == service)
}

// Explains reports whether the evidence is that of a plan's rejection, and not that of an earlier rejection.
func (e Evidence) Explains(plan rolloutstate.Plan) bool {
	present := plan.Verdict
	// The plan has a copy of the verdict's message, to which the helm-operator may add a lint error or advice.
	isSameFinding := present.Reason == e.Verdict.Reason && strings.Contains(present.Message, e.Verdict.Message)
	if !present.Rejected() || !isSameFinding {
		return false
	}
	if present.IsKept { // A site change has renamed the revision, and may have changed the gate.
		return true
	}
	isSameGate := present.Settings == e.Verdict.Settings && present.Requests == e.Verdict.Requests
	return plan.Desired == e.Revision && present.Retry == e.Verdict.Retry && isSameGate
}

// Read returns the evidence of a service's last rejection, or [ErrNone].
func Read(ctx context.Context, reader client.Reader, service client.ObjectKey) (Evidence, error) {
	key := client.ObjectKey{Namespace: service.Namespace, Name: SecretName(service.Name)}
	secret := &corev1.Secret{}
	err := reader.Get(ctx, key, secret)
	if apierrors.IsNotFound(err) {
		return Evidence{}, ErrNone
	}
	if err != nil {
		return Evidence{}, fmt.Errorf("read Secret %s: %w", key, err)
	}
	found, err := decode(secret)
	if err != nil {
		return Evidence{}, fmt.Errorf("read Secret %s: %w", key, err)
	}
	return found, nil
}

func decode(secret *corev1.Secret) (Evidence, error) {
	if secret.Type != secretType {
		return Evidence{}, ErrForeign
	}
	found := Evidence{Log: string(secret.Data[logKey])}
	if json.Unmarshal(secret.Data[detailsKey], &found) != nil { // The error could quote the content.
		return Evidence{}, ErrDamaged
	}
	return found, nil
}

// Write creates or replaces the Secret that has the given metadata. live must not be a cache.
func (e Evidence) Write(ctx context.Context, live client.Reader, writer client.Writer, meta metav1.ObjectMeta) error {
	details, err := json.Marshal(e)
	if err != nil {
		return fmt.Errorf("encode the evidence: %w", err)
	}
	desired := &corev1.Secret{
		ObjectMeta: meta, Type: secretType, Data: map[string][]byte{logKey: []byte(e.Log), detailsKey: details},
	}
	existing := &corev1.Secret{}
	err = live.Get(ctx, client.ObjectKeyFromObject(desired), existing)
	if apierrors.IsNotFound(err) {
		return writer.Create(ctx, desired)
	}
	if err != nil {
		return err
	}
	stored, err := decode(existing)
	if errors.Is(err, ErrForeign) {
		return err
	}
	// A stale cache can repeat a rejection when the canary and its responses are already gone.
	if stored.PodUID == e.PodUID && stored.Verdict == e.Verdict {
		return nil
	}
	desired.ResourceVersion = existing.ResourceVersion
	return writer.Update(ctx, desired)
}
