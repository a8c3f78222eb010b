// The development provider of Cluster API with its in-memory backend alone: workload clusters that are servers inside
// this process. Upstream's own program listens on fixed ports, so that only one could run on a machine.
// go-programs.ts builds it, and cluster-api.ts runs it.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	storagev1 "k8s.io/api/storage/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/cluster-api/test/infrastructure/container"
	infrav1beta1 "sigs.k8s.io/cluster-api/test/infrastructure/docker/api/v1beta1"
	infrav1 "sigs.k8s.io/cluster-api/test/infrastructure/docker/api/v1beta2"
	"sigs.k8s.io/cluster-api/test/infrastructure/docker/controllers"
	"sigs.k8s.io/cluster-api/test/infrastructure/docker/webhooks"
	cloudv1 "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/cloud/api/v1alpha1"
	inmemoryruntime "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/runtime"
	inmemoryclient "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/runtime/client"
	"sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/runtime/resourcegroup"
	inmemoryserver "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/server"
)

const loopback = "127.0.0.1"

var (
	webhookPort  = flag.Int("webhook-port", 0, "port of the webhooks")
	certificates = flag.String("webhook-cert-dir", "", "folder with the certificate of the webhooks")
	certificate  = flag.String("webhook-cert-name", "", "its file there")
	key          = flag.String("webhook-key-name", "", "the file of its key")
	metrics      = flag.String("diagnostics-address", "", "address of the metrics")
	health       = flag.String("health-addr", "", "address of the probes")
	profiler     = flag.String("profiler-address", "", "address of the profiles")
	firstPort    = flag.Int("first-port", 0, "first of the ports for workload clusters; the state of all is shown there")
	ports        = flag.Int("ports", 0, "number of ports for workload clusters, the first included")
	concurrency  = flag.Int("concurrency", 10, "objects of a kind reconciled at once")
)

func main() {
	flag.Parse()
	ctrl.SetLogger(klog.Background())
	if err := run(ctrl.SetupSignalHandler()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	if err := feature.MutableGates.Set("ClusterTopology=true"); err != nil { // or templates for a ClusterClass are refused
		return err
	}
	manager, err := newManager()
	if err != nil {
		return err
	}
	if err := addReconcilers(ctx, manager); err != nil {
		return err
	}
	for _, add := range []func(ctrl.Manager) error{
		(&webhooks.DevCluster{}).SetupWebhookWithManager,
		(&webhooks.DevClusterTemplate{}).SetupWebhookWithManager,
		(&webhooks.DevMachine{}).SetupWebhookWithManager,
		(&webhooks.DevMachineTemplate{}).SetupWebhookWithManager,
	} {
		if err := add(manager); err != nil {
			return err
		}
	}
	if err := manager.AddReadyzCheck("webhook", manager.GetWebhookServer().StartedChecker()); err != nil {
		return err
	}
	return manager.Start(ctx)
}

func newManager() (ctrl.Manager, error) {
	scheme, err := schemeOf(clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, clusterv1.AddToScheme,
		infrav1beta1.AddToScheme, infrav1.AddToScheme)
	if err != nil {
		return nil, err
	}
	config, err := ctrl.GetConfig()
	if err != nil {
		return nil, err
	}
	config.QPS, config.Burst = 100, 200 // the defaults of Cluster API's managers
	uncached := []client.Object{&corev1.ConfigMap{}, &corev1.Secret{}}
	return ctrl.NewManager(config, ctrl.Options{
		Scheme:                 scheme,
		Metrics:                metricsserver.Options{BindAddress: *metrics},
		HealthProbeBindAddress: *health,
		PprofBindAddress:       *profiler,
		Client:                 client.Options{Cache: &client.CacheOptions{DisableFor: uncached, Unstructured: true}},
		WebhookServer: webhook.NewServer(webhook.Options{
			Host: loopback, Port: *webhookPort, CertDir: *certificates, CertName: *certificate, KeyName: *key,
		}),
	})
}

func addReconcilers(ctx context.Context, manager ctrl.Manager) error {
	clusters, err := clustercache.SetupWithManager(ctx, manager, clustercache.Options{
		SecretClient: manager.GetClient(),
		Client:       clustercache.ClientOptions{QPS: 100, Burst: 200, UserAgent: "headroom"},
	}, controller.Options{MaxConcurrentReconciles: 100})
	if err != nil {
		return err
	}
	cloud, servers, err := startCloud(ctx)
	if err != nil {
		return err
	}
	docker, err := container.NewDockerClient() // asked for by upstream, and never called with this backend
	if err != nil {
		return err
	}
	options := controller.Options{MaxConcurrentReconciles: *concurrency, ReconciliationTimeout: 5 * time.Minute}
	if err := (&controllers.DevClusterReconciler{
		Client: manager.GetClient(), ContainerRuntime: docker, InMemoryManager: cloud, APIServerMux: servers,
	}).SetupWithManager(ctx, manager, options); err != nil {
		return err
	}
	return (&controllers.DevMachineReconciler{
		Client: manager.GetClient(), ContainerRuntime: docker, InMemoryManager: fixedEtcdIDCloud{cloud},
		APIServerMux: servers, ClusterCache: clusters,
	}).SetupWithManager(ctx, manager, options)
}

// startCloud starts what holds the workload clusters' objects, and their API servers and etcd members.
func startCloud(ctx context.Context) (inmemoryruntime.Manager, *inmemoryserver.WorkloadClustersMux, error) {
	scheme, err := schemeOf(cloudv1.AddToScheme, corev1.AddToScheme, appsv1.AddToScheme, rbacv1.AddToScheme,
		storagev1.AddToScheme, apiextensionsv1.AddToScheme, policyv1.AddToScheme)
	if err != nil {
		return nil, nil, err
	}
	cloud := inmemoryruntime.NewManager(scheme)
	if err := cloud.Start(ctx); err != nil {
		return nil, nil, err
	}
	first := int32(*firstPort)
	servers, err := inmemoryserver.NewWorkloadClustersMux(cloud, loopback, inmemoryserver.CustomPorts{
		DebugPort: first, MinPort: first + 1, MaxPort: first + int32(*ports) - 1,
	})
	return cloud, servers, err
}

// fixedEtcdIDCloud gives every etcd member the same cluster ID. Upstream draws a random ID for a member that finds no
// other. The members of a copied cluster are restored concurrently, so two could draw one, and the cluster would never
// become available.
type fixedEtcdIDCloud struct{ inmemoryruntime.Manager }

type fixedEtcdIDGroup struct{ resourcegroup.ResourceGroup }

type fixedEtcdIDClient struct{ inmemoryclient.Client }

func (c fixedEtcdIDCloud) GetResourceGroup(name string) resourcegroup.ResourceGroup {
	return fixedEtcdIDGroup{c.Manager.GetResourceGroup(name)}
}

func (g fixedEtcdIDGroup) GetClient() inmemoryclient.Client {
	return fixedEtcdIDClient{g.ResourceGroup.GetClient()}
}

func (c fixedEtcdIDClient) Create(ctx context.Context, object client.Object) error {
	if annotations := object.GetAnnotations(); annotations[cloudv1.EtcdClusterIDAnnotationName] != "" {
		annotations[cloudv1.EtcdClusterIDAnnotationName] = "1"
	}
	return c.Client.Create(ctx, object)
}

func schemeOf(additions ...func(*runtime.Scheme) error) (*runtime.Scheme, error) {
	scheme := runtime.NewScheme()
	for _, add := range additions {
		if err := add(scheme); err != nil {
			return nil, err
		}
	}
	return scheme, nil
}
