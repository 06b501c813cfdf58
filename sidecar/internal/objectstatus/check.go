package objectstatus

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// Bounds that keep one gateway from using up the operator's memory and time.
const (
	parallel   = 4
	maxDomains = 1000
	// maxFindings applies to each domain, maxField to each column in bytes.
	maxFindings = 50
	maxField    = 128
)

// ErrOldGateway marks an error that says nothing about the updated gateway.
var ErrOldGateway = errors.New("the old gateway")

// Gateway is the part of [gateway.Client] that a check uses.
type Gateway interface {
	Domains(ctx context.Context) ([]string, error)
	Status(ctx context.Context, domain, provider string) ([]gateway.Row, error)
}

// Check compares two gateways.
type Check struct {
	// Old is nil when no gateway has a previous revision. Then only objects that are down with an error count.
	Updated, Old Gateway
	// Domains must exist on the updated gateway.
	Domains []string
	// Declared reports whether the new configuration has an object. It is called concurrently.
	Declared func(Key) bool
	Ignore   []v1beta3.IgnoredObject
	// Only, unless empty, limits the check to earlier findings. It replaces Old, which is gone after a rollout.
	Only []Finding
}

// Run returns the objects that the change took down, with root causes first.
func (c Check) Run(ctx context.Context) ([]Finding, error) {
	existing, err := c.Updated.Domains(ctx)
	if err != nil {
		return nil, err
	}
	if len(existing) > maxDomains {
		return nil, fmt.Errorf("%w: more than %d domains", gateway.ErrAnswerTooLarge, maxDomains)
	}
	var before []string
	if c.Old != nil {
		if before, err = c.Old.Domains(ctx); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrOldGateway, err)
		}
	}
	domains := slices.Compact(slices.Sorted(slices.Values(slices.Concat(existing, c.Domains))))
	found := make([][]Finding, len(domains))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallel)
	for at, domain := range domains {
		group.Go(func() (err error) {
			all := []Finding{{Key{domain, "Domain", domain}, errorMissing}}
			if slices.Contains(existing, domain) {
				all, err = c.domain(ctx, domain, slices.Contains(before, domain))
			}
			found[at] = relevant(all, c.Ignore)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return causesFirst(slices.Concat(found...)), nil
}

// domain checks one domain, which the old gateway has or not.
func (c Check) domain(ctx context.Context, domain string, onOld bool) ([]Finding, error) {
	if len(c.Only) > 0 {
		return c.remaining(ctx, domain)
	}
	updated, err := read(ctx, c.Updated, domain)
	if err != nil {
		return nil, err
	}
	var old objects
	if onOld {
		if old, err = read(ctx, c.Old, domain); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrOldGateway, err)
		}
	}
	return compare(updated, old, c.Declared), nil
}

// remaining returns the earlier findings of a domain that still hold.
func (c Check) remaining(ctx context.Context, domain string) ([]Finding, error) {
	var earlier []Finding
	for _, f := range c.Only {
		if f.Domain == domain && f.Key != (Key{domain, "Domain", domain}) {
			earlier = append(earlier, f)
		}
	}
	if len(earlier) == 0 {
		return nil, nil
	}
	updated, err := read(ctx, c.Updated, domain)
	return slices.DeleteFunc(earlier, func(f Finding) bool {
		is, exists := updated[f.Key]
		return exists && (is.up || !is.enabled)
	}), err
}

// read returns the objects of a domain. One that is disabled, or hidden from the user, has none.
func read(ctx context.Context, from Gateway, domain string) (objects, error) {
	rows, err := from.Status(ctx, domain, "ObjectStatus")
	if err != nil && (domain == "default" || !gateway.IsHidden(err)) {
		return nil, err
	}
	return objectsOf(domain, rows), nil
}

// Faulty returns the first objects of a domain that are down with an error. rows are those of ObjectStatus.
func Faulty(domain string, rows []gateway.Row, ignore []v1beta3.IgnoredObject) []Finding {
	return relevant(compare(objectsOf(domain, rows), nil, nil), ignore)
}

// relevant returns the first findings that are not ignored.
func relevant(all []Finding, ignore []v1beta3.IgnoredObject) []Finding {
	all = slices.DeleteFunc(all, func(f Finding) bool { return ignored(ignore, f.Key) })
	return slices.Clone(all[:min(len(all), maxFindings)])
}
