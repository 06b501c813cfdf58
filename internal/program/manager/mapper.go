package manager

import (
	"net/http"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// newMapper returns controller-runtime's REST mapper with support for kinds that differ only in case.
func newMapper(cfg *rest.Config, client *http.Client) (meta.RESTMapper, error) {
	fresh := func() (meta.RESTMapper, error) { return apiutil.NewDynamicRESTMapper(cfg, client) }
	first, err := fresh()
	if err != nil {
		return nil, err
	}
	return &exactMapper{RESTMapper: first, fresh: fresh}, nil
}

// exactMapper maps a kind to the resource of exactly this kind. client-go's mapper also accepts the name of a kind in
// lower case, and caches the result: if the CustomResourceDefinition of "api" is created after that of "API", it always
// returns the resource of "API".
type exactMapper struct {
	meta.RESTMapper
	fresh func() (meta.RESTMapper, error)

	mutex sync.Mutex
	newer meta.RESTMapper // nil until discovery was repeated
}

// latest returns the mapper with the latest discovery.
func (m *exactMapper) latest() meta.RESTMapper {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.newer != nil {
		return m.newer
	}
	return m.RESTMapper
}

// RESTMapping implements [meta.RESTMapper].
func (m *exactMapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	inner := m.latest()
	mapping, err := inner.RESTMapping(kind, versions...)
	if err != nil || isOf(inner, mapping, kind) {
		return mapping, err
	}
	// The last discovery may be older than the kind.
	inner, err = m.fresh()
	if err != nil {
		return nil, err
	}
	m.mutex.Lock()
	m.newer = inner
	m.mutex.Unlock()
	mapping, err = inner.RESTMapping(kind, versions...)
	if err == nil && !isOf(inner, mapping, kind) {
		return nil, &meta.NoKindMatchError{GroupKind: kind, SearchedVersions: versions}
	}
	return mapping, err
}

// isOf reports whether the resource of a mapping belongs to the kind.
func isOf(m meta.RESTMapper, mapping *meta.RESTMapping, kind schema.GroupKind) bool {
	found, err := m.KindFor(mapping.Resource)
	return err != nil || found.Kind == kind.Kind
}
