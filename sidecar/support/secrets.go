// SPDX-License-Identifier: Apache-2.0

package support

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// publicKeys are the keys of Secrets whose values are not secret, and are needed in logs.
var publicKeys = []string{"username", "user", "accessID", "method", "tls.crt", "ca.crt"}

// LearnService remembers the values of a service's Secrets: those of the spec, the generated ones, and the copies that its
// pods started from, which may be older. It reads all that it can, and returns the errors of the others.
func (r *Redactor) LearnService(ctx context.Context, objects client.Reader, service *v1beta3.DataPowerService) error {
	names := map[string]bool{}
	for _, ref := range v1beta3.References(service) {
		if ref.Kind == v1beta3.KindSecret {
			names[ref.Name] = true
		}
	}
	for _, generated := range v1beta3.GeneratedSecrets(service) {
		names[generated.Name] = true
	}
	if gate := service.Spec.RolloutGate; gate != nil {
		r.learnHeaders(gate.Requests)
		for _, name := range gaterequest.SecretNames(gate.Requests) {
			names[name] = true
		}
	}
	collector := Collector{Objects: objects}
	failed := collector.each(ctx, corev1.SchemeGroupVersion.WithKind("Pod"), func(u *unstructured.Unstructured) {
		var pod corev1.Pod
		_ = runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &pod) // the API server has validated it
		for _, ref := range revision.NamedBy(pod.Annotations, &pod.Spec) {
			if ref.Kind == revision.Secret && revision.IsName(service.Name, ref.Name) {
				names[ref.Name] = true
			}
		}
	}, client.InNamespace(service.Namespace), client.MatchingLabels{datapower.ServiceLabel: service.Name})
	budget := &archive.Budget{Bytes: revision.MaxInputSize, Files: maxValues}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		secret := &corev1.Secret{}
		err := objects.Get(ctx, client.ObjectKey{Namespace: service.Namespace, Name: name}, secret)
		if client.IgnoreNotFound(err) != nil {
			failed = errors.Join(failed, fmt.Errorf("read Secret %s, whose values must not be in the archive: %w", name, err))
		}
		r.learnSecret(secret, service.Spec.Users, budget)
	}
	return failed
}

// learnHeaders remembers the credentials that are written in the headers of requests, because a gateway may log them.
func (r *Redactor) learnHeaders(requests []v1beta3.GateRequest) {
	for _, request := range requests {
		for _, header := range request.Headers {
			if credentials.IsSecretHeader(header.Name, header.Value) {
				r.Learn(header.Value)
			}
		}
	}
}

func (r *Redactor) learnSecret(secret *corev1.Secret, users []v1beta3.User, budget *archive.Budget) {
	if secret.Labels[revision.RoleLabel] == revision.RolePublic {
		return // Its content comes from ConfigMaps. Large domains would use up the budget for the real secrets.
	}
	for key, value := range secret.Data {
		switch {
		case secret.Labels[revision.Label] != "" && !utf8.Valid(value):
			// An archive that is split over several Secrets cannot be read. Its keys and commands are still removed by their form.
			files, _, _ := archive.Read(value, budget)
			r.learnRevision(files)
		case !slices.Contains(publicKeys, key):
			decoded, _ := textfile.Decode(value) // as the gateway gets it
			r.Learn(string(value), decoded)
		}
	}
	if user := secret.Data["username"]; len(user) > 0 {
		r.learnAccount(string(user), secret.Data[v1beta3.PasswordKey])
	}
	for _, user := range users {
		if user.PasswordSecret == secret.Name {
			r.learnAccount(user.Name, secret.Data[cmp.Or(user.PasswordKey, v1beta3.PasswordKey)])
		}
	}
}

// learnAccount also remembers the password by itself, because its key can be one of the [publicKeys].
func (r *Redactor) learnAccount(user string, value []byte) {
	if password, err := textfile.SecretValue(value); err == nil {
		r.Learn(password)
		r.LearnLogin(user, password)
	}
}

// learnRevision remembers the secret values in the commands of a revision, and its files of cert: and sharedcert:.
func (r *Redactor) learnRevision(files []archive.File) {
	for _, file := range files {
		if strings.HasPrefix(file.Path, "usrcerts/") || strings.HasPrefix(file.Path, "sharedcerts/") {
			r.Learn(string(file.Data))
			continue
		}
		var scanner credentials.Scanner
		for line := range strings.SplitSeq(string(file.Data), "\n") {
			for _, value := range scanner.Line(line) {
				for c := range command.All(line[value.Start:value.End]) {
					if value.Setting != "community" { // a chart value, usually the word public
						r.Learn(c.Word(0))
					}
				}
			}
		}
	}
}
