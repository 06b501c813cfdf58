package main

import (
	"context"
	"fmt"

	cluster "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	core "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	listener "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	route "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	hcm "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/http_connection_manager/v3"
	discovery "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"
)

// gateway is the configuration that istiod sends to a gateway's pod.
type gateway struct {
	clusters  []*cluster.Cluster
	listeners []*listener.Listener
	routes    []*route.RouteConfiguration
}

type stream = discovery.AggregatedDiscoveryService_StreamAggregatedResourcesClient

// fetch asks for clusters, listeners and routes, in the order in which Envoy asks for them.
func fetch(ctx context.Context, q question) (g gateway, err error) {
	metadata, err := structpb.NewStruct(map[string]any{
		"NAMESPACE": q.Namespace, "LABELS": q.Labels, "CLUSTER_ID": "Kubernetes", "ISTIO_VERSION": "1.31.0",
	})
	if err != nil {
		return g, err
	}
	id := fmt.Sprintf("router~%s~%s.%s~%[3]s.svc.cluster.local", q.IP, q.Pod, q.Namespace)
	node := &core.Node{Id: id, Metadata: metadata}
	conn, err := grpc.NewClient(q.Istiod, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(1<<28)))
	if err != nil {
		return g, err
	}
	defer func() { _ = conn.Close() }()
	ads, err := discovery.NewAggregatedDiscoveryServiceClient(conn).StreamAggregatedResources(ctx)
	if err != nil {
		return g, err
	}
	if g.clusters, err = ask(ads, node, &cluster.Cluster{}, nil); err != nil {
		return g, err
	}
	if g.listeners, err = ask(ads, node, &listener.Listener{}, nil); err != nil {
		return g, err
	}
	var names []string
	for _, l := range g.listeners {
		for _, chain := range l.GetFilterChains() {
			if name := routeName(chain); name != "" {
				names = append(names, name)
			}
		}
	}
	if len(names) > 0 {
		g.routes, err = ask(ads, node, &route.RouteConfiguration{}, names)
	}
	return g, err
}

// ask returns the resources of one type. It skips the updates that istiod pushes for the types of earlier calls.
func ask[T proto.Message](ads stream, node *core.Node, kind T, names []string) ([]T, error) {
	typeURL := "type.googleapis.com/" + string(proto.MessageName(kind))
	err := ads.Send(&discovery.DiscoveryRequest{Node: node, TypeUrl: typeURL, ResourceNames: names})
	var response *discovery.DiscoveryResponse
	for err == nil && response.GetTypeUrl() != typeURL {
		response, err = ads.Recv()
	}
	if err != nil {
		return nil, fmt.Errorf("ask for %s: %w", typeURL, err)
	}
	var resources []T
	for _, packed := range response.GetResources() {
		resource := proto.CloneOf(kind)
		if err := packed.UnmarshalTo(resource); err != nil {
			return nil, fmt.Errorf("decode %s: %w", typeURL, err)
		}
		resources = append(resources, resource)
	}
	return resources, nil
}

// routeName returns the name of a filter chain's route configuration. It is empty if the chain does not speak HTTP.
func routeName(chain *listener.FilterChain) string {
	for _, filter := range chain.GetFilters() {
		if manager := (&hcm.HttpConnectionManager{}); filter.GetTypedConfig().UnmarshalTo(manager) == nil {
			return manager.GetRds().GetRouteConfigName()
		}
	}
	return ""
}
