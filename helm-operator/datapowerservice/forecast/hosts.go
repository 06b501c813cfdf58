// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
)

// entrance is one way in which clients reach a host.
type entrance struct {
	// host is empty for a route that takes all hosts of its Gateway.
	host string
	// through names the Gateway or the class of the Ingress, and protocol what the clients speak there.
	through, protocol string
	// section and port select listeners of a Gateway. Zero values select all listeners.
	section string
	port    int32
}

// covers reports whether the clients of an earlier entrance can use this one.
func (e entrance) covers(earlier entrance) bool {
	e.host = cmp.Or(e.host, earlier.host)
	e.section = cmp.Or(e.section, earlier.section)
	e.port = cmp.Or(e.port, earlier.port)
	return e == earlier
}

// withdrawnHosts names the hosts that lose an entrance.
func (f Facts) withdrawnHosts() []string {
	var before, after []entrance
	for _, d := range f.differences {
		before = append(before, entrancesOf(d.Before)...)
		after = append(after, entrancesOf(d.After)...)
	}
	withdrawn := sets.New[string]()
	for _, old := range before {
		stays := slices.ContainsFunc(after, func(e entrance) bool { return e.covers(old) })
		hostStays := slices.ContainsFunc(after, func(e entrance) bool { return e.host == old.host })
		switch {
		case stays:
		case old.host == "":
			withdrawn.Insert("the hosts of " + old.through)
		case hostStays:
			withdrawn.Insert(fmt.Sprintf("%s to host %s at %s", old.protocol, old.host, old.through))
		default:
			withdrawn.Insert("host " + old.host)
		}
	}
	return sets.List(withdrawn)
}

// entrancesOf returns the entrances of an Ingress or a route. The object may be nil.
func entrancesOf(object *unstructured.Unstructured) []entrance {
	if object == nil {
		return nil
	}
	switch object.GetKind() {
	case "Ingress":
		return entrancesOfIngress(decode[networkingv1.Ingress](object).Spec)
	case "HTTPRoute", "TLSRoute":
		return decode[route](object).entrances(strings.TrimSuffix(object.GetKind(), "Route"), object.GetNamespace())
	}
	return nil
}

func entrancesOfIngress(spec networkingv1.IngressSpec) (entrances []entrance) {
	through := "the default Ingress class"
	if spec.IngressClassName != nil {
		through = "Ingress class " + *spec.IngressClassName
	}
	for _, rule := range spec.Rules {
		entrances = append(entrances, entrance{host: rule.Host, through: through, protocol: "HTTP"})
	}
	for _, secured := range spec.TLS {
		for _, host := range secured.Hosts {
			entrances = append(entrances, entrance{host: host, through: through, protocol: "HTTPS"})
		}
	}
	return entrances
}

// route has the fields that the routes of the Gateway API share.
type route struct {
	Spec struct {
		Hostnames  []string `json:"hostnames"`
		ParentRefs []struct {
			Namespace   string `json:"namespace"`
			Name        string `json:"name"`
			SectionName string `json:"sectionName"`
			Port        int32  `json:"port"`
		} `json:"parentRefs"`
	} `json:"spec"`
}

func (r route) entrances(protocol, namespace string) (entrances []entrance) {
	hosts := r.Spec.Hostnames
	if len(hosts) == 0 {
		hosts = []string{""}
	}
	for _, parent := range r.Spec.ParentRefs {
		through := "Gateway " + path.Join(cmp.Or(parent.Namespace, namespace), parent.Name)
		for _, host := range hosts {
			entrances = append(entrances, entrance{
				host: host, through: through, protocol: protocol, section: parent.SectionName, port: parent.Port,
			})
		}
	}
	return entrances
}
