package chartvalues

import (
	"context"
	"fmt"
	"maps"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// stored are the administrator's ConfigMap and the operator's copy of its last valid content.
type stored struct{ desired, accepted corev1.ConfigMap }

func exists(c *corev1.ConfigMap) bool { return c.ResourceVersion != "" }

// read reads both ConfigMaps live. The copy comes first: its resource version then keeps a slow replica from
// overwriting newer values.
func read(ctx context.Context, c client.Reader, namespace, name string) (*stored, error) {
	s := &stored{}
	s.accepted.Name, s.desired.Name = config.AcceptedValuesConfigMap, name
	for _, into := range []*corev1.ConfigMap{&s.accepted, &s.desired} {
		into.Namespace = namespace
		key := client.ObjectKeyFromObject(into)
		if err := c.Get(ctx, key, into); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("reading the chart values in ConfigMap %s: %w", key, err)
		}
	}
	return s, nil
}

// Of returns the files of a ConfigMap. kubectl puts a file in UTF-16 into binaryData.
func Of(c *corev1.ConfigMap) config.ChartValues {
	values := config.ChartValues{}
	maps.Copy(values, c.Data)
	for key, data := range c.BinaryData {
		values[key] = string(data)
	}
	return values
}

// accept stores the values in force. The copy is deleted with the administrator's ConfigMap.
func (s *stored) accept(ctx context.Context, c client.Writer, values config.ChartValues) error {
	if !exists(&s.desired) && exists(&s.accepted) {
		return client.IgnoreNotFound(c.Delete(ctx, &s.accepted, client.Preconditions{ResourceVersion: &s.accepted.ResourceVersion}))
	}
	if !exists(&s.desired) || s.desired.DeletionTimestamp != nil {
		return nil
	}
	next := s.accepted.DeepCopy()
	metav1.SetMetaDataLabel(&next.ObjectMeta, datapower.ManagedByLabel, datapower.OperatorName)
	next.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: s.desired.Name, UID: s.desired.UID}}
	next.Data, next.BinaryData = map[string]string{}, map[string][]byte{}
	for key, text := range values {
		if utf8.ValidString(text) {
			next.Data[key] = text
		} else {
			next.BinaryData[key] = []byte(text)
		}
	}
	switch {
	case !exists(next):
		return c.Create(ctx, next)
	case equality.Semantic.DeepEqual(next, &s.accepted):
		return nil
	}
	return c.Update(ctx, next)
}
