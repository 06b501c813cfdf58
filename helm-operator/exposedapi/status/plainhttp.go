// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/scrape"
)

// A port that declares HTTPS changes only the messages, because the user may already have what they advise.

// declaresHTTPS reads the protocol of a port as Istio does: from appProtocol, or else from the beginning of the name.
func declaresHTTPS(service *corev1.Service, number int64) bool {
	if service == nil {
		return false
	}
	port := scrape.ServicePort(service, number)
	if port == nil {
		return false
	}
	byName, _, _ := strings.Cut(port.Name, "-")
	protocol := strings.ToLower(ptr.Deref(port.AppProtocol, byName))
	return protocol == schemeHTTPS || protocol == "tls"
}

// plainRoute returns the sentences for a route to a port that declares HTTPS, and otherwise "".
func plainRoute(in Input) string {
	service := in.destination()
	if !declaresHTTPS(service, in.API.Port) {
		return ""
	}
	return fmt.Sprintf(" Port %d of Service %s/%s declares HTTPS, but the route uses plain HTTP. Unless you have one, "+
		"add a DestinationRule for that Service and port with the TLS mode SIMPLE.",
		in.API.Port, service.Namespace, service.Name)
}

// withPlainScrape adds to a true condition Monitored that the scrape of a port which declares HTTPS uses plain HTTP.
func withPlainScrape(in Input, monitored metav1.Condition) metav1.Condition {
	if monitored.Status == metav1.ConditionTrue && declaresHTTPS(in.Service, in.API.Port) {
		monitored.Message += fmt.Sprintf(" Port %d declares HTTPS, but the scrape uses plain HTTP. Add a port without "+
			"TLS and name it in spec.port, or add a scrape of your own with the scheme https.", in.API.Port)
	}
	return monitored
}
