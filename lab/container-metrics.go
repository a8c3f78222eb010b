// Prints the metrics that cAdvisor's collectors expose for one node, whose PodList is on standard input. The lab has no
// container runtime, so the cgroups are synthetic. As with containerd, there is one for each pod, its pause container
// and each of its containers.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"maps"
	"math/rand/v2"
	"os"
	"strings"
	"time"

	"github.com/google/cadvisor/container"
	info "github.com/google/cadvisor/info/v1"
	v2 "github.com/google/cadvisor/info/v2"
	"github.com/google/cadvisor/metrics"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/common/expfmt"
	"k8s.io/utils/clock"
)

// A node maps the paths of its cgroups to their state.
type node map[string]*info.ContainerInfo

func (n node) GetRequestedContainersInfo(string, v2.RequestOptions) (map[string]*info.ContainerInfo, error) {
	return n, nil
}

func (node) GetVersionInfo() (*info.VersionInfo, error) { return &info.VersionInfo{}, nil }

func (node) GetMachineInfo() (*info.MachineInfo, error) { return &info.MachineInfo{}, nil }

func (n node) addCgroup(path string, labels map[string]string, hasCpuLimit bool) {
	stats := &info.ContainerStats{Timestamp: time.Now()}
	stats.Cpu.Usage.Total = 1_000 * (1 + rand.Uint64N(1e10))
	stats.Cpu.CFS.Periods = rand.Uint64N(1e6)
	stats.Cpu.CFS.ThrottledPeriods = rand.Uint64N(1e3)
	stats.Memory.WorkingSet = 4_096 * rand.Uint64N(1e5)
	stats.Memory.RSS = 4_096 * rand.Uint64N(1e5)
	cgroup := &info.ContainerInfo{Stats: []*info.ContainerStats{stats}}
	cgroup.Name = path
	cgroup.Spec = info.ContainerSpec{HasCpu: true, HasMemory: true, Labels: labels}
	if hasCpuLimit {
		cgroup.Spec.Cpu.Quota = 100_000
	}
	n[path] = cgroup
}

// addContainer adds a container's cgroup, which is named after a random ID, as with containerd and systemd.
func (n node) addContainer(podPath string, pod pod, name, image string, hasCpuLimit bool) {
	id := fmt.Sprintf("%016x%016x%016x%016x", rand.Uint64(), rand.Uint64(), rand.Uint64(), rand.Uint64())
	labels := map[string]string{"pod": pod.Metadata.Name, "container": name, "image": image, "name": id}
	path := fmt.Sprintf("%s/cri-containerd-%s.scope", podPath, id)
	n.addCgroup(path, labels, hasCpuLimit)
	if name == "" { // The pause container holds the pod's network.
		traffic := info.InterfaceStats{Name: "eth0", RxBytes: rand.Uint64N(1e10), TxBytes: rand.Uint64N(1e10)}
		n[path].Stats[0].Network.Interfaces = []info.InterfaceStats{traffic}
	}
}

// kubeletLabels returns the labels that the kubelet puts on every cAdvisor metric.
func kubeletLabels(cgroup *info.ContainerInfo) map[string]string {
	labels := map[string]string{"id": cgroup.Name, "namespace": "default", "container": "", "image": "", "name": ""}
	maps.Copy(labels, cgroup.Spec.Labels)
	return labels
}

type pod struct {
	Metadata struct{ Name, UID string }
	Spec     struct {
		Containers []struct{ Name, Image string }
	}
}

func main() {
	hasLimits := flag.Bool("limits", true, "whether the containers have CPU limits")
	flag.Parse()
	var pods struct{ Items []pod }
	if err := json.NewDecoder(os.Stdin).Decode(&pods); err != nil {
		log.Fatal(err)
	}

	// The agent's chart drops the cgroups that belong to no pod.
	cgroups := node{}
	for _, pod := range pods.Items {
		uid := strings.ReplaceAll(pod.Metadata.UID, "-", "_")
		path := fmt.Sprintf("/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod%s.slice", uid)
		cgroups.addCgroup(path, map[string]string{"pod": pod.Metadata.Name}, *hasLimits)
		cgroups.addContainer(path, pod, "", "registry.k8s.io/pause:3.10", false)
		for _, each := range pod.Spec.Containers {
			cgroups.addContainer(path, pod, each.Name, each.Image, *hasLimits)
		}
	}

	registry := prometheus.NewRegistry()
	registry.MustRegister(
		metrics.NewPrometheusCollector(cgroups, kubeletLabels, container.AllMetrics, clock.RealClock{}, v2.RequestOptions{}),
		metrics.NewPrometheusMachineCollector(cgroups, container.AllMetrics),
	)
	families, err := registry.Gather()
	if err != nil {
		log.Fatal(err)
	}
	for _, family := range families {
		if _, err := expfmt.MetricFamilyToText(os.Stdout, family); err != nil {
			log.Fatal(err)
		}
	}
}
