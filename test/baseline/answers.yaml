60 clusters on own hosts:
  plan:
    - "60 clusters and 1,200 machines need one management cluster: 9 VMs, 60 vCPU, 240 GiB RAM. The hardware is sized for growth to 72 clusters and 1,440 machines. Well within all limits. Closest limit: the etcd database is 227 MB; the limit is 1,611 MB."
    - This plan costs $105/month on-premises. Licenses are not included. 1 price is overridden.
  cost:
    - Part,Region,Kind of cost,Item,Quantity,Unit,Unit price (USD),Cost a month (USD),Paid at the start (USD),Term (months),Prices from,Price as of,Confidence,Source
    - Control plane mc1,region-1,share of existing hosts,Share of existing hosts,0.132625,host-month,802.472866,106.43,0.00,,,undated,high,own
    - Platform workers mc1,region-1,share of existing hosts,Share of existing hosts,0.323011,host-month,802.472866,259.21,0.00,,,undated,high,own
    - Total,,,"""Cost a month"" shows the amortized monthly cost, which includes depreciation of existing hosts. Do not add it to the upfront or monthly payments.",,,,365.64,0.00,,,,,
  memo:
    title: Decision memo
    date: 2026-11-22
    obstacle: ""
    summary: "Selected design: one management cluster on Nutanix, with a 3-year TCO of $14,200 before licenses. Today's fleet is 60 workload clusters with 1,200 machines."
    workloadLicensesUsd: 0
    actions:
      - "Now: Reserve 60 vCPU, 240 GiB RAM and 1,200 GiB of disk (covers growth to December 2027). Sized for 72 clusters"
      - "By September 2027: Reserve 1 more VM with 8 vCPU, 32 GiB RAM and 150 GiB of disk. Platform worker CPU runs out in April 2028, at 75 workload clusters. That is within the purchase period that starts in December 2027. This order is sized for growth to 86 clusters (December 2028)"
      - "By December 2028: Confirm that each etcd disk sustains 1,200 IOPS, 500 sequential IOPS and 100 MB/s. The targets are higher for the 104 workload clusters of that purchase period"
    warnings: []
    missesRequirements: false
    warnsOfRisk: false
    remedies: []
    failover:
      layout: multi
      survive: management-cluster
    decision: "Approve $14,200 through December 2029 for one management cluster on Nutanix without failover capacity, and reserve 60 vCPU, 240 GiB RAM and 1,200 GiB of disk (covers growth to December 2027). Payments are $4,088 of that amount, and the rest is depreciation of existing hosts. Growth requires another step by September 2027: reserve 1 more VM with 8 vCPU, 32 GiB RAM and 150 GiB of disk."
    guideGap: For today's fleet, the unofficial NKP scaling guide gives 136 vCPU against Headroom's 60, because it uses fixed node sizes per scale tier instead of the estimated load.
    excludedCosts:
      - $37/month, amortized, for Prism Central VMs.
      - "Not estimated: workload clusters, licenses, software support and staff."
    risks:
      - "No failover capacity. If a management cluster fails, no other can take over. It must be rebuilt and restored from a backup (RTO: 1.5 h). With “2 management clusters with failover” (+$365/month; +$14,200 in 3-year TCO, including growth), the others take over in about 41 min without new hardware."
    openIssues:
      - Reserve surge capacity for 144 machines on your workload hosts. A controller upgrade on mc1 can roll all of its clusters at once.
      - CAPX v1.10 requires Prism Central 7.5 and Prism Element 7.5 or later.
      - 1 price differs from the price book.
      - "All excluded costs: workload clusters; Prism Central VMs; backups; workload cluster logs; application load balancers and IP addresses; licenses; installation, migration and training; software support; staff; object storage API charges for Thanos queries; data transfer to the internet and your own sites; cross-zone log and trace traffic; storage for container images and repositories."
    assumptions:
      - name: Fleet
        assumptions:
          - label: Workload clusters
            value: "60"
            isDefault: true
          - label: Machines
            value: 1,200
            isDefault: true
          - label: Platform
            value: NKP Pro or Ultimate
            isDefault: true
      - name: Growth
        assumptions:
          - label: Growth
            value: 20% per year
            isDefault: true
          - label: Start date
            value: December 2026
            isDefault: true
          - label: Planning horizon
            value: 36 months
            isDefault: true
          - label: Fleet in December 2029
            value: 104 clusters, 2,080 machines
            isDefault: true
          - label: Hardware lead time
            value: 3 months
            isDefault: true
          - label: Lead time buffer
            value: 0 days
            isDefault: true
          - label: Size the BOM for
            value: The first order
            isDefault: true
          - label: Fiscal year start
            value: January
            isDefault: true
      - name: Regions and isolation
        assumptions:
          - label: Regions
            value: region-1
            isDefault: true
          - label: Hybrid management
            value: Per provider
            isDefault: true
          - label: WAN connectivity
            value: Reliable
            isDefault: true
      - name: Layout and sizing
        assumptions:
          - label: Lookahead
            value: Planning horizon
            isDefault: true
          - label: Prism Central or vCenter instances
            value: As needed per region
            isDefault: true
          - label: Include Prism Central or vCenter in the cost
            value: No
            isDefault: true
          - label: Fleet controller
            value: No
            isDefault: true
          - label: Sizing method
            value: Calculated
            isDefault: true
          - label: Headroom
            value: 20%
            isDefault: true
      - name: Workload clusters
        assumptions:
          - label: Applications per workload cluster
            value: "20"
            isDefault: true
          - label: Objects per application
            value: "18"
            isDefault: true
          - label: Control plane machines per cluster
            value: "3"
            isDefault: true
          - label: MachineDeployments per cluster
            value: "1"
            isDefault: true
          - label: Worker group type
            value: MachineDeployments
            isDefault: true
          - label: ClusterResourceSet data per cluster
            value: 0 kB
            isDefault: true
      - name: Software
        assumptions:
          - label: Infrastructure provider
            value: Nutanix
            isDefault: true
          - label: Provider version
            value: Newest
            isDefault: true
          - label: Cluster API version
            value: v1.12
            isDefault: true
          - label: Sync period
            value: 10 min
            isDefault: true
      - name: Management nodes
        assumptions:
          - label: Management cluster topology
            value: Standard
            isDefault: true
          - label: RTT between etcd members
            value: 1 ms
            isDefault: true
          - label: Hardware locked
            value: No
            isDefault: true
          - label: Approved plan
            value: None
            isDefault: true
          - label: What you have
            value: None
            isDefault: true
      - name: Metrics
        assumptions:
          - label: Scrape interval
            value: 30 s
            isDefault: true
          - label: Prometheus retention
            value: 15 days
            isDefault: true
          - label: Object storage retention
            value: 365 days
            isDefault: true
          - label: Tiered retention
            value: Yes
            isDefault: true
          - label: Thanos resolution levels (raw, 5 min, 1 h)
            value: "3"
            isDefault: true
          - label: Centralized metrics (Thanos)
            value: No
            isDefault: true
          - label: Replicate the metrics bucket
            value: No
            isDefault: true
          - label: Series churn factor
            value: "1"
            isDefault: true
      - name: Upgrades and recovery
        assumptions:
          - label: Upgrade window
            value: 8 h
            isDefault: true
          - label: Detection and response time
            value: 30 min
            isDefault: true
      - name: Hosts and prices
        assumptions:
          - label: Price book
            value: On-premises
            isDefault: true
          - label: Hosts
            value: Existing hosts
            isDefault: true
          - label: Purchase period
            value: 12 months
            isDefault: true
          - label: Price overrides
            value: onprem/server-usd $30,000
            isDefault: false
    prices:
      - "Price book: on-premises, with Headroom's default prices. Price dates: undated."
      - "Price overrides: Server with two 48-core CPUs: $30,000."
    alternative: 1 management cluster costs $14,200 less than 2 management clusters with failover. The latter survives the loss of a management cluster.
  sheet:
    - Section,Item,Unit,1 management cluster,2 management clusters with failover
    - Summary,Description,,,
    - Summary,Status,,This plan,
    - Summary,3-year TCO,USD,14200,28400
    - "Summary,3-year TCO: note,,Excludes licenses,Excludes licenses"
    - Summary,TCO change from this plan,USD,0,14200
    - Summary,Hardware,,"9 VMs, 60 vCPU","18 VMs, 120 vCPU"
    - Summary,If a management cluster fails,,100% unmanaged. Restored from a backup in 1.5 h,Fails over. The others take over in 41 min
    - 3-year TCO by tier,Control plane,USD,3832,7663
    - 3-year TCO by tier,Platform workers,USD,10368,20737
    - Payments,Monthly,USD,105,211
    - Payments,"Cash, Dec 2026",USD,105,211
    - Payments,"Cash, 2027",USD,1276,2551
    - Payments,"Cash, 2028",USD,1412,2825
    - Payments,"Cash, Jan–Nov 2029",USD,1295,2590
    - Payments,Depreciation (not cash),USD,10112,20223
    - Hardware,Management clusters,,1,2
    - Hardware,vCPU,,60,120
    - Hardware,RAM (GiB),,240,480
    - Hardware,Disk (GiB),,1200,2400
    - Runway,Can manage,,"1,046 clusters","1,046 clusters"
    - Runway,Next management cluster,,After December 2029,After December 2029
    - Requirements and risks,Meets the requirements,,Yes,Yes
    - Requirements and risks,Blast radius,,100% of the fleet,50% of the fleet
  failure:
    - If a management cluster or a region fails, no other management cluster can take over. If a zone fails, management continues with a shortfall of 8 vCPU at full load.
    - If one zone in region-1 fails, no workload clusters go down. etcd keeps quorum, so management is not interrupted.
    - "If management cluster mc1 in region-1 fails, 72 workload clusters keep running, unmanaged (RTO: 1.5 h). No management cluster is available for failover. Build a new one and restore it from a backup."
    - If all of region-1 fails, 72 workload clusters go down. No management cluster is available for failover. Build a new one and restore it from a backup.
  layouts:
    - 1 management cluster manages 60 workload clusters
  rollout: "Creating 72 clusters takes 2.4 h. The bottleneck is machine provisioning. Other constraints, with the total time that each would take: the Cluster API v1.12 client rate limit (1.5 h) and control plane CPU (21 min). To fit the 8-hour upgrade window, upgrade 36 clusters at a time, with 72 surge machines."
  steps:
    - "3 control plane nodes (at least 4 vCPU and 16 GiB each) and 6 workers. Total: 9 nodes, 60 vCPU and 240 GiB RAM."
    - Use SSD storage with 500 IOPS and a WAL fsync p99 below 10 ms.
    - Set the quota to 2 GiB. The expected database size is 227.22 MB. You do not need to configure auto-compaction, because the API server compacts etcd every 5 minutes.
    - Your Prism Central instances must support 1,440 VMs in total. The BOM lists their sizes.
    - "The plan needs these core controller settings: 100 QPS, and a concurrency of 10 for clusters and 10 for machines. The generated files set any flags that Cluster API v1.12 needs. If you raise QPS, keep burst at twice the QPS. Lengthen the sync period if a controller cannot catch up within it. Add resource requests and limits, because the upstream manifests define none."
    - CAPX fails to start if it is given an unknown flag. Its only concurrency flag is --max-concurrent-reconciles.
    - Create 10 at a time, with a 300 s pause between batches, until you have 72 clusters. This takes 8 batches.
    - "Pause and investigate if any of these thresholds is exceeded: etcd database size of 1.5 GiB, reconcile p99 of 30 s, mutating request p99 of 1,000 ms, or queue depth of 50."
    - Record the scale reached, the time taken and the resource that came closest to its limit. At full scale, the plan expects that resource to be at 14% of its limit.
    - Run clusterctl move on one namespace at a time. Large namespaces take longer, because clusterctl is capped at 20 QPS (500 QPS in v1.13.4 and later).
    - Manage your 72 clusters with Flux or Argo CD.
    - Use PagerDuty, Opsgenie or a similar service. Page for critical alerts, but not for warnings.
    - Show object counts, etcd size vs. its 2 GiB quota, reconcile p99, queue depth and API latency.
  checks:
    - Below 2 s.
    - This plan requires 500 IOPS for the etcd disks. The NKP scaling guide recommends more than 5,000 for the Large scale tier and above.
    - Backplane capacity exceeds the combined bandwidth of the nodes.
    - The largest management cluster requires 4,320 addresses, three per machine.
    - DNS can handle the load of 1,440 machines.
    - NTP runs on every node.
    - The controllers are tuned for the scale tier, and the installed versions support every flag.
    - The quota is set to 2 GiB. The API server handles compaction.
    - kubectl get flowschema lists cluster-api and cluster-api-leases, and controller requests match these FlowSchemas.
    - Confirm that metrics are collected, and send a test alert.
    - Test a restore, not just the backup.
    - Below 30 s is healthy. Stop the test if p99 reaches 50 s. The histogram cannot report values above 60 s.
    - Below 50 is healthy. Stop the test if the depth reaches 100.
    - Below 80% of the CPU limit, if a limit is set.
    - Below 80% of the memory limit.
    - No containers are OOMKilled.
    - Below 1.5 GiB (75% of the quota). The expected size is 227.22 MB.
    - Below 10 ms. The NKP scaling guide's 25 ms is too high for fsync; it is etcd's target for backend commits.
    - No more than 3 leader changes in 10 minutes.
    - The output of etcdctl alarm list is empty.
    - The queue stays short. Check it in Prism Central, because CAPX has no metric for it.
    - The CAPX logs contain no RESOURCE_EXHAUSTED errors.
    - Below 5 min. This plan assumes 60 s.
    - Utilization is below 80%.
    - The plan is for 72 clusters and 1,440 machines.
    - "Expected bottleneck: etcd database size."
    - Export them before the 15-day retention period ends.
    - Update this plan with the measured counts.
    - The Limits page shows the next bottleneck.
  limits:
    - "ok: Concurrent VM creations, 20 VMs, 10"
    - "ok: VMs per Prism Central, 12,500 machines, 1440"
    - "ok: Prism Central size in the NKP guide: Large, up to 2,000 VMs, 1440"
    - "look: Prism Central API calls, not specified, undefined"
    - "look: Storage container IOPS (recommended minimum), 5,000 IOPS, undefined"
    - "look: AHV network IP addresses per management cluster, not specified, 4320"
  books:
    - '{"name":"Existing hosts","book":"onprem","moves":"","changes":{},"isLeading":true}'
    - '{"name":"New servers","book":"onprem","moves":"The management plane moves to other hosts; workload clusters stay","changes":{"hosts":"new"},"isLeading":true}'
    - '{"name":"AWS","book":"aws","moves":"The management plane moves to AWS; workload clusters stay","changes":{"priceBook":"aws"},"commitment":"on-demand","isLeading":true}'
    - '{"name":"AWS","book":"aws","moves":"The management plane moves to AWS; workload clusters stay","changes":{"priceBook":"aws","commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Google Cloud","book":"gcp","moves":"The management plane moves to Google Cloud; workload clusters stay","changes":{"priceBook":"gcp"},"commitment":"on-demand","isLeading":true}'
    - '{"name":"Google Cloud","book":"gcp","moves":"The management plane moves to Google Cloud; workload clusters stay","changes":{"priceBook":"gcp","commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Azure","book":"azure","moves":"The management plane moves to Azure; workload clusters stay","changes":{"priceBook":"azure"},"commitment":"on-demand","isLeading":true}'
    - '{"name":"Azure","book":"azure","moves":"The management plane moves to Azure; workload clusters stay","changes":{"priceBook":"azure","commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Hetzner","book":"hetzner","moves":"The management plane moves to Hetzner; workload clusters stay","changes":{"priceBook":"hetzner"},"commitment":"on-demand","isLeading":false}'
    - '{"name":"Oracle Cloud","book":"oci","moves":"The management plane moves to Oracle Cloud; workload clusters stay","changes":{"priceBook":"oci"},"commitment":"on-demand","isLeading":false}'
  next: 2
  workload: "A cluster with 20 nodes is well within all limits. With 600 pods, it requires 1 API server (excluding HA replicas), 3 DNS replicas and a /19 pod CIDR. Closest limit: Pods per node (recommended), at 38% of the soft limit."
700 clusters in two regions of AWS:
  plan:
    - "The plan for 700 clusters and 14,000 machines has 2 management clusters in 2 regions: 8 × m6a.2xlarge and 6 × m6a.xlarge, totaling 88 vCPU and 352 GiB RAM. The hardware is sized for growth to 767 clusters and 15,340 machines. Well within all limits. Closest limit: 7,680 Machine objects vs. a maximum of 27,000 tested with Cluster API v1.15."
    - This plan costs $3,347/month on AWS. Licenses are not included. Instances run in us-east-1 and eu-west-1 (on demand).
  cost:
    - Part,Region,Kind of cost,Item,Quantity,Unit,Unit price (USD),Cost a month (USD),Paid at the start (USD),Term (months),Prices from,Price as of,Confidence,Source
    - Control plane mc1,us-east-1,compute,3 × m6a.xlarge,2190,h,0.1728,378.43,0.00,,us-east-1,2026-08-22,high,List price from skypilot-catalog
    - Control plane mc1,us-east-1,block storage,"gp3, capacity",300,GiB-month,0.08,24.00,0.00,,us-east-1,2026-05-13,medium,List price from netflix-capacity
    - Control plane mc1,us-east-1,load balancers and gateways,"network, load-balancer",730,h,0.0225,16.43,0.00,,us-east-1,2024-07-01,medium,infracost
    - Control plane mc1,us-east-1,load balancers and gateways,"network, nat-gateway",2190,h,0.045,98.55,0.00,,us-east-1,2024-07-01,medium,infracost
    - Control plane mc1,us-east-1,load balancers and gateways,"network, public-address",2190,h,0.005,10.95,0.00,,us-east-1,undated,medium,infracost
    - Platform workers mc1,us-east-1,compute,4 × m6a.2xlarge,2920,h,0.3456,1009.15,0.00,,us-east-1,2026-08-22,high,List price from skypilot-catalog
    - Platform workers mc1,us-east-1,block storage,"gp3, capacity",400,GiB-month,0.08,32.00,0.00,,us-east-1,2026-05-13,medium,List price from netflix-capacity
    - Control plane mc2,eu-west-1,compute,3 × m6a.xlarge,2190,h,0.1926,421.79,0.00,,eu-west-1,2026-08-22,medium,List price from skypilot-catalog
    - Control plane mc2,eu-west-1,block storage,"gp3, capacity",300,GiB-month,0.089167,26.75,0.00,,eu-west-1,2026-05-13,low,headroom
    - Control plane mc2,eu-west-1,load balancers and gateways,"network, load-balancer",730,h,0.0225,16.43,0.00,,eu-west-1,2024-07-01,medium,infracost
    - Control plane mc2,eu-west-1,load balancers and gateways,"network, nat-gateway",2190,h,0.048,105.12,0.00,,eu-west-1,2026,medium,price-secondary
    - Control plane mc2,eu-west-1,load balancers and gateways,"network, public-address",2190,h,0.005,10.95,0.00,,eu-west-1,undated,medium,infracost
    - Platform workers mc2,eu-west-1,compute,4 × m6a.2xlarge,2920,h,0.3852,1124.78,0.00,,eu-west-1,2026-08-22,medium,List price from skypilot-catalog
    - Platform workers mc2,eu-west-1,block storage,"gp3, capacity",400,GiB-month,0.089167,35.67,0.00,,eu-west-1,2026-05-13,low,headroom
    - 'data transfer,us-east-1,data transfer,"transfer, zone: etcd replication (us-east-1)",1440.24015,GiB,0.01,14.40,0.00,,us-east-1,2024-09-25,medium,infracost'
    - 'data transfer,us-east-1,data transfer,"transfer, zone: cross-zone scrapes (us-east-1)",349.627866,GiB,0.01,3.50,0.00,,us-east-1,2024-09-25,medium,infracost'
    - 'data transfer,eu-west-1,data transfer,"transfer, zone: etcd replication (eu-west-1)",1437.106166,GiB,0.01,14.37,0.00,,eu-west-1,2024-09-25,medium,infracost'
    - 'data transfer,eu-west-1,data transfer,"transfer, zone: cross-zone scrapes (eu-west-1)",349.012934,GiB,0.01,3.49,0.00,,eu-west-1,2024-09-25,medium,infracost'
    - Total,,,,,,,3346.76,0.00,,,,,
  memo:
    title: Decision memo
    date: 2026-11-22
    obstacle: ""
    summary: "Selected design: 2 management clusters in 2 regions on AWS (on demand), with a 3-year TCO of $164,585. Today's fleet is 700 workload clusters with 14,000 machines in 2 regions."
    workloadLicensesUsd: 0
    actions:
      - "Now: Launch 6 × m6a.xlarge and 8 × m6a.2xlarge. This covers the 767 clusters of the first purchase period"
      - "Now: Review your provider quotas. Default quotas are too low for this fleet. Ask AWS for an increase to 89,612 vCPU, 1,818 Elastic IPs, 607 VPCs, 606 NAT gateways per zone, 606 Network Load Balancers, 52 DescribeInstances calls per second, 242,180 GiB of EBS storage, 16,351 network interfaces and 3,030 security groups in us-east-1 (staying within 5 Elastic IPs would require 606 accounts), unless you have already done so. Repeat the regional requests in every other region. Workers are assumed to have 8 vCPU. This advice is based on the 1,210 workload clusters forecast for December 2029, plus the management plane"
      - "By June 2027: Order 2 × m6a.2xlarge, and 6 × m6a.2xlarge to replace 6 × m6a.xlarge. Control plane memory runs out in September 2027, at 792 workload clusters. That is within the purchase period that starts in June 2027. This order is sized for growth to 840 clusters (December 2027)"
      - "By June 2029: Order 2 × m6a.2xlarge. Platform worker memory runs out in September 2029, at 1,144 workload clusters. That is within the purchase period that starts in June 2029. This order is sized for growth to 1,210 clusters (December 2029)"
    warnings: []
    missesRequirements: false
    warnsOfRisk: false
    remedies: []
    failover:
      survive: region
    decision: Approve $164,585 through December 2029 for 2 management clusters in 2 regions on AWS (on demand) without failover capacity.
    guideGap: ""
    excludedCosts:
      - "Not estimated: workload clusters, licenses, software support and staff."
    risks:
      - No failover capacity. If a management cluster fails, the remaining management clusters need more hardware (36 vCPU) to take over its workload clusters. With “Regional with failover” (+$2,590/month; +$81,506 in 3-year TCO, including growth), the others take over in about 68 min without new hardware, and also have the capacity for a lost region.
    openIssues:
      - Provisioning concurrency is unknown for AWS. Creation and upgrade times assume 10 machines at a time.
      - Monitor Argo CD application controller and repo server memory as you add clusters. The BOM budgets 50 GiB for Argo CD per management cluster, and the high estimate is 300 GiB. The BOM counts each workload cluster's pods and CRDs, but other objects and repository size are not modeled.
      - Raise Kyverno's memory limits to the values in the generated configuration. The BOM budgets 0.49 GiB per management cluster for typical usage. Policies that match all objects can raise usage to 1.03 GiB, which exceeds the default limit in the Helm chart.
      - CPU and memory for Argo CD are extrapolated. Benchmarks cover up to 300 objects per management cluster, and this plan has 7,680.
      - Argo CD needs about 44 min to sync all applications. It is limited by CPU, so spare cores on the workers shorten this.
      - Test CAPA v2.13 with Cluster API v1.15 before you rely on it. The provider was built against v1.13, which receives few or no fixes. The plan uses v1.15 because both versions support the v1beta1 contract.
      - The Cluster API provider for AWS has not been benchmarked. The plan counts the provider's custom resources, but their sizes and the controller's polling rate have not been measured. Controller CPU and memory are extrapolated from benchmarks of another provider (Metal3).
      - "All excluded costs: workload clusters; backups; workload cluster logs; application load balancers and IP addresses; licenses; installation, migration and training; software support; staff; object storage API charges for Thanos queries; data transfer to the internet and your own sites; cross-zone log and trace traffic; storage for container images and repositories."
    assumptions:
      - name: Fleet
        assumptions:
          - label: Workload clusters
            value: "700"
            isDefault: false
          - label: Machines
            value: 14,000
            isDefault: true
          - label: Platform
            value: GitOps with Argo CD
            isDefault: true
      - name: Growth
        assumptions:
          - label: Growth
            value: 20% per year
            isDefault: true
          - label: Start date
            value: December 2026
            isDefault: true
          - label: Planning horizon
            value: 36 months
            isDefault: true
          - label: Fleet in December 2029
            value: 1,210 clusters, 24,200 machines
            isDefault: true
          - label: Size the BOM for
            value: The first order
            isDefault: true
          - label: Fiscal year start
            value: January
            isDefault: true
      - name: Regions and isolation
        assumptions:
          - label: Regions
            value: us-east-1, eu-west-1
            isDefault: false
          - label: Hybrid management
            value: Per provider
            isDefault: true
          - label: Cross-region management
            value: Yes
            isDefault: true
          - label: WAN connectivity
            value: Reliable
            isDefault: true
      - name: Layout and sizing
        assumptions:
          - label: Layout
            value: Regional
            isDefault: false
          - label: Lookahead
            value: Planning horizon
            isDefault: true
          - label: Fleet controller
            value: No
            isDefault: true
          - label: Sizing method
            value: Calculated
            isDefault: true
          - label: Headroom
            value: 20%
            isDefault: true
      - name: Workload clusters
        assumptions:
          - label: Applications per workload cluster
            value: "20"
            isDefault: true
          - label: Objects per application
            value: "18"
            isDefault: true
          - label: Control plane machines per cluster
            value: "3"
            isDefault: true
          - label: MachineDeployments per cluster
            value: "1"
            isDefault: true
          - label: Worker group type
            value: MachineDeployments
            isDefault: true
          - label: ClusterResourceSet data per cluster
            value: 0 kB
            isDefault: true
      - name: Software
        assumptions:
          - label: Infrastructure provider
            value: AWS
            isDefault: false
          - label: Provider version
            value: Newest
            isDefault: true
          - label: Cluster API version
            value: v1.15
            isDefault: true
          - label: Sync period
            value: 10 min
            isDefault: true
      - name: Management nodes
        assumptions:
          - label: Management cluster topology
            value: Standard
            isDefault: true
          - label: RTT between etcd members
            value: 1 ms
            isDefault: true
          - label: Hardware locked
            value: No
            isDefault: true
          - label: Approved plan
            value: None
            isDefault: true
          - label: What you have
            value: None
            isDefault: true
      - name: Metrics
        assumptions:
          - label: Scrape interval
            value: 30 s
            isDefault: true
          - label: Prometheus retention
            value: 15 days
            isDefault: true
          - label: Object storage retention
            value: 365 days
            isDefault: true
          - label: Tiered retention
            value: Yes
            isDefault: true
          - label: Thanos resolution levels (raw, 5 min, 1 h)
            value: "3"
            isDefault: true
          - label: Centralized metrics (Thanos)
            value: No
            isDefault: true
          - label: Replicate the metrics bucket
            value: No
            isDefault: true
          - label: Series churn factor
            value: "1"
            isDefault: true
      - name: Upgrades and recovery
        assumptions:
          - label: Upgrade window
            value: 8 h
            isDefault: true
          - label: Detection and response time
            value: 30 min
            isDefault: true
      - name: Hosts and prices
        assumptions:
          - label: Price book
            value: AWS
            isDefault: true
          - label: Purchase period
            value: 6 months
            isDefault: true
          - label: Commitment
            value: On-demand
            isDefault: true
          - label: CPU architecture
            value: x86
            isDefault: true
          - label: Run management clusters on managed Kubernetes
            value: No
            isDefault: true
          - label: Cloud discount
            value: 0%
            isDefault: true
    prices:
      - "Price book: AWS (us-east-1 and eu-west-1), on demand, with Headroom's default prices. Price dates: July 2024 to August 2026 (some sources give no date)."
    alternative: Regional costs $44,291 more than Centralized. It manages every region locally and sends nothing over the WAN. Failover adds $81,506.
  sheet:
    - Section,Item,Unit,Centralized,Regional,Regional with failover
    - Summary,Description,,,,
    - Summary,Status,,,This plan,
    - Summary,3-year TCO,USD,120294,164585,246091
    - "Summary,3-year TCO: note,,Excludes licenses,Excludes licenses,Excludes licenses"
    - Summary,TCO change from this plan,USD,-44291,0,81506
    - Summary,Hardware,,"8 VMs, 64 vCPU","14 VMs, 88 vCPU","16 VMs, 128 vCPU"
    - Summary,Peak WAN traffic,Mbit/s,124,0,0
    - Summary,Worst round trip,,89 ms,Local,Local
    - Summary,If us-east-1 fails,,Management stops. Restored in 2.5 h,Others stay managed,Fails over
    - 3-year TCO by tier,Control plane,USD,40970,63945,86470
    - 3-year TCO by tier,Platform workers,USD,74590,99072,158053
    - 3-year TCO by tier,Transfer and other costs,USD,4734,1568,1568
    - Amortized monthly cost by region,us-east-1,USD,2791,1570,2790
    - Amortized monthly cost by region,eu-west-1,USD,0,1741,3111
    - Amortized monthly cost by region,Data transfer,USD,104,36,36
    - Payments,Monthly,USD,2895,3347,5937
    - Payments,"Cash, Dec 2026",USD,2890,3345,5935
    - Payments,"Cash, 2027",USD,35159,49638,72000
    - Payments,"Cash, 2028",USD,41869,56464,85784
    - Payments,"Cash, Jan–Nov 2029",USD,40376,55138,82372
    - Hardware,Management clusters,,1,2,2
    - Hardware,vCPU,,64,88,128
    - Hardware,RAM (GiB),,416,352,832
    - Hardware,Disk (GiB),,850,1400,1700
    - Runway,Can manage,,"1,350 clusters","2,700 clusters","1,350 clusters"
    - Runway,Next management cluster,,After December 2029,After December 2029,After December 2029
    - Requirements and risks,Meets the requirements,,Yes,Yes,Yes
    - Requirements and risks,Blast radius,,100% of the fleet,50% of the fleet,50% of the fleet
    - Requirements and risks,If a management cluster fails,,100% unmanaged. Restored from a backup in 2.5 h,"50% unmanaged. The others take over in 68 min, once hardware is added",Fails over. The others take over in 68 min
  failure:
    - If a management cluster or a region fails, recovery requires more hardware. If a zone fails, management continues with a shortfall of 8 vCPU at full load.
    - If one zone in us-east-1 fails, no workload clusters go down. etcd keeps quorum, so management is not interrupted.
    - "If management cluster mc1 in us-east-1 fails, 384 workload clusters keep running, unmanaged (RTO: 68 min). eu-west-1 takes over us-east-1, at up to 89 ms. Failover requires a backup and more hardware in eu-west-1: 6 × m6a.2xlarge to replace 3 × m6a.xlarge (+$1,292/month amortized)."
    - "If all of us-east-1 fails, 384 workload clusters go down, and the other 383 remain managed. To manage the rebuilt clusters, the rest of the management plane needs more hardware in eu-west-1: 6 × m6a.2xlarge to replace 3 × m6a.xlarge (+$1,292/month amortized)."
    - "If all of eu-west-1 fails, 383 workload clusters go down, and the other 384 remain managed. To manage the rebuilt clusters, the rest of the management plane needs more hardware in us-east-1: 6 × m6a.2xlarge to replace 3 × m6a.xlarge (+$1,159/month amortized)."
  layouts:
    - Each region manages its own workload clusters
  rollout: "Creating 767 clusters takes 7.5 h. This estimate is based on the largest management cluster, which manages 384 of them. The bottleneck is machine provisioning. Other constraints, with the total time that each would take: control plane CPU (1.7 h) and the Cluster API v1.15 client rate limit (1.6 h). A fleet upgrade takes between 6.4 h and 8.5 h, so it may overrun the 8-hour window. Time estimates assume that AWS provisions 10 machines at a time and takes 35 s per machine (range: 30 s to 40 s). You can change both values in Settings."
  steps:
    - "This plan has 2 management clusters. The largest manages 384 clusters and 7,680 machines. Regions: us-east-1 and eu-west-1."
    - The largest management cluster requires 23,040 addresses, three per machine. Networks must not overlap.
    - "Use VPNs or leased lines. Do not stretch etcd across these links: the round-trip time between members should stay within 10 ms."
    - Options include Argo CD ApplicationSets, Rancher Fleet and custom tooling.
    - Use Vault or External Secrets. Keep each region's credentials in that region.
    - The plan has 2 management clusters. Use the sizes in the BOM. The largest has 3 control plane nodes with at least 4 vCPU and 16 GiB each.
    - Set the provider endpoint, storage classes, networks and image registries.
    - Create up to 50 clusters in each region (us-east-1 and eu-west-1). Check health after each batch.
    - Label every alert with its region, and route all alerts centrally.
    - Simulate a management cluster failure and an isolated region. Workload clusters keep running, but are not reconciled. The Layouts page shows the impact of each failure.
  checks:
    - Backplane capacity exceeds the combined bandwidth of the nodes.
    - The largest management cluster requires 23,040 addresses, three per machine.
    - DNS can handle the load of 15,340 machines.
    - NTP runs on every node.
    - The controllers are tuned for the scale tier, and the installed versions support every flag.
    - The quota is set to 8 GiB. The API server handles compaction.
    - kubectl get flowschema lists cluster-api and cluster-api-leases, and controller requests match these FlowSchemas.
    - Confirm that metrics are collected, and send a test alert.
    - Test a restore, not just the backup.
    - Below 30 s is healthy. Stop the test if p99 reaches 50 s. The histogram cannot report values above 60 s.
    - Below 50 is healthy. Stop the test if the depth reaches 100.
    - Below 80% of the CPU limit, if a limit is set.
    - Below 80% of the memory limit.
    - No containers are OOMKilled.
    - Below 6 GiB (75% of the quota). The expected size is 835.56 MB in the largest management cluster.
    - Below 10 ms. The NKP scaling guide's 25 ms is too high for fsync; it is etcd's target for backend commits.
    - No more than 3 leader changes in 10 minutes.
    - The output of etcdctl alarm list is empty.
    - The plan is for 767 clusters and 15,340 machines.
    - "Expected bottleneck: Objects per resource type."
    - Export them before the 15-day retention period ends.
    - Update this plan with the measured counts.
    - The Limits page shows the next bottleneck.
  limits:
    - "look: Nodes per cluster, not specified, undefined"
    - "look: Network interfaces and IP addresses per subnet, not specified, undefined"
    - "look: Security groups per network interface, 5 groups, undefined"
    - "look: Prefix delegation, not specified, undefined"
  books:
    - '{"name":"Existing hosts","book":"onprem","moves":"The management plane moves on-premises; workload clusters stay","changes":{"priceBook":"onprem","hosts":"existing"},"isLeading":true}'
    - '{"name":"New servers","book":"onprem","moves":"The management plane moves on-premises; workload clusters stay","changes":{"priceBook":"onprem"},"isLeading":true}'
    - '{"name":"AWS","book":"aws","moves":"","changes":{},"commitment":"on-demand","isLeading":true}'
    - '{"name":"AWS","book":"aws","moves":"","changes":{"commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Google Cloud","book":"gcp","moves":"The management plane moves to Google Cloud; workload clusters stay","changes":{"priceBook":"gcp","regions":[{"name":"us-east-1","share":0.5,"priceRegion":"us-east4"},{"name":"eu-west-1","share":0.5,"priceRegion":"europe-west1"}]},"commitment":"on-demand","isLeading":true}'
    - '{"name":"Google Cloud","book":"gcp","moves":"The management plane moves to Google Cloud; workload clusters stay","changes":{"priceBook":"gcp","regions":[{"name":"us-east-1","share":0.5,"priceRegion":"us-east4"},{"name":"eu-west-1","share":0.5,"priceRegion":"europe-west1"}],"commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Azure","book":"azure","moves":"The management plane moves to Azure; workload clusters stay","changes":{"priceBook":"azure","regions":[{"name":"us-east-1","share":0.5,"priceRegion":"eastus"},{"name":"eu-west-1","share":0.5,"priceRegion":"northeurope"}]},"commitment":"on-demand","isLeading":true}'
    - '{"name":"Azure","book":"azure","moves":"The management plane moves to Azure; workload clusters stay","changes":{"priceBook":"azure","regions":[{"name":"us-east-1","share":0.5,"priceRegion":"eastus"},{"name":"eu-west-1","share":0.5,"priceRegion":"northeurope"}],"commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Hetzner","book":"hetzner","moves":"The management plane moves to Hetzner; workload clusters stay","changes":{"priceBook":"hetzner","regions":[{"name":"us-east-1","share":0.5,"priceRegion":"ash"},{"name":"eu-west-1","share":0.5,"priceRegion":"nbg1"}]},"commitment":"on-demand","isLeading":false}'
    - '{"name":"Oracle Cloud","book":"oci","moves":"The management plane moves to Oracle Cloud; workload clusters stay","changes":{"priceBook":"oci","regions":[{"name":"us-east-1","share":0.5,"priceRegion":"us-ashburn-1"},{"name":"eu-west-1","share":0.5,"priceRegion":"uk-london-1"}]},"commitment":"on-demand","isLeading":false}'
  next: 3
  workload: "A cluster with 20 nodes is well within all limits. With 600 pods, it requires 1 API server (excluding HA replicas), 3 DNS replicas and a /19 pod CIDR. Closest limit: Pods per node (recommended), at 38% of the soft limit."
150 hosted control planes:
  plan:
    - "150 clusters and 900 machines need one management cluster: 78 × Standard_D16s_v5, 3 × Standard_D8s_v5 and 5 × Standard_D4s_v5, totaling 1,292 vCPU and 5,168 GiB RAM. The hardware is sized for growth to 164 clusters and 984 machines. Well within all limits. Closest limit: 12,792 hosted control plane pods; a management cluster has failed at 34,320."
    - This plan costs $50,332/month on Azure. Licenses are not included. Instances run in eastus2 (on demand).
  cost:
    - Part,Region,Kind of cost,Item,Quantity,Unit,Unit price (USD),Cost a month (USD),Paid at the start (USD),Term (months),Prices from,Price as of,Confidence,Source
    - Control plane mc1,region-1,compute,3 × Standard_D8s_v5,2190,h,0.384,840.96,0.00,,eastus2,2026-06-18,high,List price from karpenter-azure
    - Control plane mc1,region-1,block storage,"premium-ssd-v2, capacity",300,GiB-month,0.08,24.00,0.00,,eastus2,undated,low,headroom
    - Control plane mc1,region-1,block storage,"standard-ssd-e10, disk",3,disk-month,9.6,28.80,0.00,,eastus2,2026,high,List price from azure-finops
    - Control plane mc1,region-1,load balancers and gateways,"network, load-balancer",730,h,0.025,18.25,0.00,,eastus2,undated,low,price-secondary
    - Control plane mc1,region-1,load balancers and gateways,"network, nat-gateway",730,h,0.045,32.85,0.00,,eastus2,undated,low,price-secondary
    - Control plane mc1,region-1,load balancers and gateways,"network, public-address",730,h,0.005,3.65,0.00,,eastus2,undated,low,price-secondary
    - Platform workers mc1,region-1,compute,5 × Standard_D4s_v5,3650,h,0.192,700.80,0.00,,eastus2,2026-06-18,high,List price from karpenter-azure
    - Platform workers mc1,region-1,block storage,"premium-ssd-v2, capacity",500,GiB-month,0.08,40.00,0.00,,eastus2,undated,low,headroom
    - Platform workers mc1,region-1,block storage,"standard-ssd-e10, disk",5,disk-month,9.6,48.00,0.00,,eastus2,2026,high,List price from azure-finops
    - Hosted control planes mc1,region-1,compute,78 × Standard_D16s_v5,56940,h,0.768,43729.92,0.00,,eastus2,2026-06-18,high,List price from karpenter-azure
    - Hosted control planes mc1,region-1,block storage,"premium-ssd-v2, capacity",14040,GiB-month,0.08,1123.20,0.00,,eastus2,undated,low,headroom
    - Hosted control planes mc1,region-1,block storage,"standard-ssd-e10, disk",78,disk-month,9.6,748.80,0.00,,eastus2,2026,high,List price from azure-finops
    - Hosted control planes mc1,region-1,load balancers and gateways,"network, load-balancer",119720,h,0.025,2993.00,0.00,,eastus2,undated,low,price-secondary
    - 'data transfer,region-1,data transfer,"transfer, zone: etcd replication (region-1)",373.830708,GiB,0,0.00,0.00,,eastus2,2023-08,medium,List price from azure-bandwidth'
    - 'data transfer,region-1,data transfer,"transfer, zone: cross-zone scrapes (region-1)",81.258804,GiB,0,0.00,0.00,,eastus2,2023-08,medium,List price from azure-bandwidth'
    - Total,,,,,,,50332.23,0.00,,,,,
  memo:
    title: Decision memo
    date: 2026-11-22
    obstacle: ""
    summary: "Selected design: one management cluster on Azure (on demand), with a 3-year TCO of $2,299,919. Today's fleet is 150 workload clusters with 900 machines."
    workloadLicensesUsd: 0
    actions:
      - "Now: Launch 3 × Standard_D8s_v5, 5 × Standard_D4s_v5 and 78 × Standard_D16s_v5. This covers the 164 clusters of the first purchase period"
      - "Now: Review your provider quotas. Default quotas are too low for this fleet. Ask Azure for an increase to 14,472 vCPU and 520 public IP addresses (staying within 10 public IP addresses would require 52 subscriptions). Spread the clusters across 2 subscriptions (the limit is 200 route tables per subscription), unless you have already done so. Check that your subscription allows 14,472 vCPU for your VM family. Workers are assumed to have 8 vCPU. This advice is based on the 259 workload clusters forecast for December 2029, plus the management plane"
      - "By June 2027: Order 8 × Standard_D16s_v5. Hosted control plane node CPU runs out in July 2027, at 164 workload clusters. This order is sized for growth to 180 clusters (December 2027)"
      - "By December 2027: Order 8 × Standard_D16s_v5. Hosted control plane node CPU runs out in January 2028, at 181 workload clusters. This order is sized for growth to 197 clusters (June 2028)"
      - "By June 2028: Order 9 × Standard_D16s_v5. Hosted control plane node CPU runs out in July 2028, at 198 workload clusters. This order is sized for growth to 216 clusters (December 2028)"
      - "By December 2028: Order 10 × Standard_D16s_v5. Hosted control plane node CPU runs out in January 2029, at 217 workload clusters. This order is sized for growth to 237 clusters (June 2029)"
      - "By June 2029: Order 1 × Standard_D4s_v5 and 10 × Standard_D16s_v5, and 3 × Standard_D16s_v5 to replace 3 × Standard_D8s_v5. Hosted control plane node CPU runs out in July 2029, at 238 workload clusters. This order is sized for growth to 259 clusters (December 2029)"
    warnings: []
    missesRequirements: false
    warnsOfRisk: false
    remedies: []
    decision: Approve $2,299,919 through December 2029 for one management cluster on Azure (on demand) without failover capacity.
    guideGap: ""
    excludedCosts:
      - "Not estimated: workload clusters, licenses, software support and staff."
    risks:
      - No failover capacity. If a management cluster fails, 164 hosted control planes go down with it and must be restored from backups.
      - Hosted control planes require 78 dedicated nodes. API load from their operators is not modeled. In a public report on 440 hosted clusters, API servers with 64 GiB ran out of memory.
      - Upgrading all hosted control planes at once starts 3,198 surge pods. The planned nodes can absorb this surge for all 164 control planes on a management cluster.
    openIssues:
      - Raise the Azure Service Operator memory limit. It ships with 512 MiB, and this plan estimates 406 MiB (up to 809 MiB). The generated controllers/limit-memory.sh raises it once the controller is installed.
      - Provisioning concurrency is unknown for Azure. Creation and upgrade times assume 10 machines at a time.
      - Monitor Argo CD application controller and repo server memory as you add clusters. The BOM budgets 20.6 GiB for Argo CD per management cluster, and the high estimate is 128 GiB. The BOM counts each workload cluster's pods and CRDs, but other objects and repository size are not modeled.
      - Run a current cert-manager version with this plan's memory limits. The BOM budgets 0.42 GiB for cert-manager per management cluster. Versions that cache entire Secrets use up to 1.53 GiB.
      - Raise Kyverno's memory limits to the values in the generated configuration. The BOM budgets 0.46 GiB per management cluster for typical usage. Policies that match all objects can raise usage to 0.9 GiB, which exceeds the default limit in the Helm chart.
      - CPU and memory for Argo CD are extrapolated. Benchmarks cover up to 300 objects per management cluster, and this plan has 3,280.
      - Argo CD needs about 28 min to sync all applications. It is limited by CPU, so spare cores on the workers shorten this.
      - Test CAPZ v1.26 with Cluster API v1.15 before you rely on it. The provider was built against v1.13, which receives few or no fixes. The plan uses v1.15 because both versions support the v1beta1 contract.
      - The Cluster API provider for Azure has not been benchmarked. The plan counts the provider's custom resources, but their sizes and the controller's polling rate have not been measured. Controller CPU and memory are extrapolated from benchmarks of another provider (Metal3).
      - The HyperShift operator reconciles 10 clusters at a time. Its reconciliation time is not included in the provisioning estimate.
      - Choose which cloud region's prices apply to region-1. Until you do, the plan uses prices from eastus2 (Virginia).
      - Measure p99 fsync latency before you rely on these disks. The provider does not publish write latency for the disks selected for mc1-control-plane, mc1-platform and mc1-hosted-control-planes.
      - "All excluded costs: workload clusters; backups; workload cluster logs; application load balancers and IP addresses; licenses; installation, migration and training; software support; staff; object storage API charges for Thanos queries; data transfer to the internet and your own sites; cross-zone log and trace traffic; storage for container images and repositories."
    assumptions:
      - name: Fleet
        assumptions:
          - label: Workload clusters
            value: "150"
            isDefault: false
          - label: Machines
            value: "900"
            isDefault: false
          - label: Platform
            value: GitOps with Argo CD
            isDefault: true
      - name: Growth
        assumptions:
          - label: Growth
            value: 20% per year
            isDefault: true
          - label: Start date
            value: December 2026
            isDefault: true
          - label: Planning horizon
            value: 36 months
            isDefault: true
          - label: Fleet in December 2029
            value: 259 clusters, 1,554 machines
            isDefault: true
          - label: Size the BOM for
            value: The first order
            isDefault: true
          - label: Fiscal year start
            value: January
            isDefault: true
      - name: Regions and isolation
        assumptions:
          - label: Regions
            value: region-1
            isDefault: true
          - label: Hybrid management
            value: Per provider
            isDefault: true
          - label: WAN connectivity
            value: Reliable
            isDefault: true
      - name: Layout and sizing
        assumptions:
          - label: Lookahead
            value: Planning horizon
            isDefault: true
          - label: Fleet controller
            value: No
            isDefault: true
          - label: Sizing method
            value: Calculated
            isDefault: true
          - label: Headroom
            value: 20%
            isDefault: true
      - name: Workload clusters
        assumptions:
          - label: Applications per workload cluster
            value: "20"
            isDefault: true
          - label: Objects per application
            value: "18"
            isDefault: true
          - label: Control plane machines per cluster
            value: "0"
            isDefault: true
          - label: Control plane type
            value: Hosted (HyperShift)
            isDefault: false
          - label: MachineDeployments per cluster
            value: "1"
            isDefault: true
          - label: Worker group type
            value: MachineDeployments
            isDefault: true
          - label: ClusterResourceSet data per cluster
            value: 0 kB
            isDefault: true
      - name: Software
        assumptions:
          - label: Infrastructure provider
            value: Azure
            isDefault: false
          - label: Provider version
            value: Newest
            isDefault: true
          - label: Cluster API version
            value: v1.15
            isDefault: true
          - label: Sync period
            value: 10 min
            isDefault: true
      - name: Management nodes
        assumptions:
          - label: Management cluster topology
            value: Standard
            isDefault: true
          - label: RTT between etcd members
            value: 1 ms
            isDefault: true
          - label: Hardware locked
            value: No
            isDefault: true
          - label: Approved plan
            value: None
            isDefault: true
          - label: What you have
            value: None
            isDefault: true
      - name: Metrics
        assumptions:
          - label: Scrape interval
            value: 30 s
            isDefault: true
          - label: Prometheus retention
            value: 15 days
            isDefault: true
          - label: Object storage retention
            value: 365 days
            isDefault: true
          - label: Tiered retention
            value: Yes
            isDefault: true
          - label: Thanos resolution levels (raw, 5 min, 1 h)
            value: "3"
            isDefault: true
          - label: Centralized metrics (Thanos)
            value: No
            isDefault: true
          - label: Replicate the metrics bucket
            value: No
            isDefault: true
          - label: Series churn factor
            value: "1"
            isDefault: true
      - name: Upgrades and recovery
        assumptions:
          - label: Upgrade window
            value: 8 h
            isDefault: true
          - label: Detection and response time
            value: 30 min
            isDefault: true
      - name: Hosts and prices
        assumptions:
          - label: Price book
            value: Azure
            isDefault: true
          - label: Purchase period
            value: 6 months
            isDefault: true
          - label: Commitment
            value: On-demand
            isDefault: true
          - label: CPU architecture
            value: x86
            isDefault: true
          - label: Run management clusters on managed Kubernetes
            value: No
            isDefault: true
          - label: Cloud discount
            value: 0%
            isDefault: true
    prices:
      - "Price book: Azure (eastus2), on demand, with Headroom's default prices. Price dates: August 2023 to June 2026 (some sources give no date)."
    alternative: ""
  sheet:
    - Section,Item,Unit,1 management cluster
    - Summary,Description,,
    - Summary,Status,,This plan
    - Summary,3-year TCO,USD,2299919
    - "Summary,3-year TCO: note,,Excludes licenses"
    - Summary,TCO change from this plan,USD,0
    - Summary,Hardware,,"86 VMs, 1,292 vCPU"
    - Summary,If a management cluster fails,,100% down. Restored from a backup in 1.6 h
    - 3-year TCO by tier,Control plane,USD,39192
    - 3-year TCO by tier,Platform workers,USD,29343
    - 3-year TCO by tier,Hosted control planes,USD,2231384
    - Payments,Monthly,USD,50332
    - Payments,"Cash, Dec 2026",USD,50332
    - Payments,"Cash, 2027",USD,643758
    - Payments,"Cash, 2028",USD,768954
    - Payments,"Cash, Jan–Nov 2029",USD,836875
    - Hardware,Management clusters,,1
    - Hardware,vCPU,,1292
    - Hardware,RAM (GiB),,5168
    - Hardware,Disk (GiB),,25848
    - Runway,Can manage,,352 clusters
    - Runway,Next management cluster,,After December 2029
    - Requirements and risks,Meets the requirements,,Yes
    - Requirements and risks,Blast radius,,100% of the fleet
  failure:
    - If a management cluster or a region fails, no other management cluster can take over. If a zone fails, management continues with a shortfall of 404 vCPU at full load.
    - If one zone in region-1 fails, no workload clusters go down. etcd keeps quorum, so management is not interrupted.
    - If management cluster mc1 in region-1 fails, 164 workload clusters go down. Hosted control planes go down with their management cluster. The worker machines keep running, and each cluster recovers when its etcd is restored. No management cluster is available for failover. Build a new one and restore it from a backup.
    - If all of region-1 fails, 164 workload clusters go down. No management cluster is available for failover. Build a new one and restore it from a backup.
  layouts:
    - 1 management cluster manages 150 workload clusters
  rollout: "Creating 164 clusters takes 3.3 h. The bottleneck is machine provisioning. Other constraints, with the total time that each would take: estimated controller throughput (16 min) and control plane CPU (13 min). A fleet upgrade takes between 3.3 h and 8.2 h, so it may overrun the 8-hour window. Time estimates assume that Azure provisions 10 machines at a time and takes 2 min per machine (range: 2 min to 5 min). You can change both values in Settings."
  steps:
    - Put the API servers behind a load balancer that tolerates a node failure. Keep the round-trip time between etcd members within 10 ms.
    - Set the quota to 8 GiB, the heartbeat interval to 100 ms and the election timeout to 1,000 ms. Keep the default snapshot count and compaction settings.
    - "3 control plane nodes (at least 6 vCPU and 21 GiB each) and 5 workers. Total: 86 nodes, 1,286 vCPU and 5,135 GiB RAM."
    - Run this test before you install etcd, never on a live etcd node. Like etcd, it writes sequentially and calls fdatasync after each write. The targets are 500 sequential IOPS and a WAL fsync p99 below 10 ms.
    - Create a FlowSchema that matches the controllers' service accounts and all Cluster API groups. Assign it a priority level with more seats than the controllers had before.
    - Create 164 clusters. Use batches of 10 and 50, smallest first. This takes 12 batches and 4.28 h, including pauses.
    - Track reconcile p99 by controller and namespace, up to 984 machines.
    - Use Loki or EFK, with a retention period that fits your budget.
    - Show the status of your 164 clusters, resource usage and the 10 slowest reconciles.
  checks:
    - Backplane capacity exceeds the combined bandwidth of the nodes.
    - The largest management cluster requires 2,952 addresses, three per machine.
    - DNS can handle the load of 984 machines.
    - NTP runs on every node.
    - The controllers are tuned for the scale tier, and the installed versions support every flag.
    - The quota is set to 8 GiB. The API server handles compaction.
    - kubectl get flowschema lists cluster-api and cluster-api-leases, and controller requests match these FlowSchemas.
    - Confirm that metrics are collected, and send a test alert.
    - Test a restore, not just the backup.
    - Below 30 s is healthy. Stop the test if p99 reaches 50 s. The histogram cannot report values above 60 s.
    - Below 50 is healthy. Stop the test if the depth reaches 100.
    - Below 80% of the CPU limit, if a limit is set.
    - Below 80% of the memory limit.
    - No containers are OOMKilled.
    - Below 6 GiB (75% of the quota). The expected size is 632.8 MB.
    - Below 10 ms. The NKP scaling guide's 25 ms is too high for fsync; it is etcd's target for backend commits.
    - No more than 3 leader changes in 10 minutes.
    - The output of etcdctl alarm list is empty.
    - The plan is for 164 clusters and 984 machines.
    - "Expected bottleneck: Hosted control plane pods."
    - Export them before the 15-day retention period ends.
    - Update this plan with the measured counts.
    - The Limits page shows the next bottleneck.
  limits: []
  books:
    - '{"name":"Existing hosts","book":"onprem","moves":"The management plane moves on-premises; workload clusters stay","changes":{"priceBook":"onprem","hosts":"existing"},"isLeading":true}'
    - '{"name":"New servers","book":"onprem","moves":"The management plane moves on-premises; workload clusters stay","changes":{"priceBook":"onprem"},"isLeading":true}'
    - '{"name":"AWS","book":"aws","moves":"The management plane moves to AWS; workload clusters stay","changes":{"priceBook":"aws"},"commitment":"on-demand","isLeading":true}'
    - '{"name":"AWS","book":"aws","moves":"The management plane moves to AWS; workload clusters stay","changes":{"priceBook":"aws","commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Google Cloud","book":"gcp","moves":"The management plane moves to Google Cloud; workload clusters stay","changes":{"priceBook":"gcp"},"commitment":"on-demand","isLeading":true}'
    - '{"name":"Google Cloud","book":"gcp","moves":"The management plane moves to Google Cloud; workload clusters stay","changes":{"priceBook":"gcp","commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Azure","book":"azure","moves":"","changes":{},"commitment":"on-demand","isLeading":true}'
    - '{"name":"Azure","book":"azure","moves":"","changes":{"commitment":"3yr"},"commitment":"3yr","isLeading":true}'
    - '{"name":"Hetzner","book":"hetzner","moves":"The management plane moves to Hetzner; workload clusters stay","changes":{"priceBook":"hetzner"},"commitment":"on-demand","isLeading":false}'
    - '{"name":"Oracle Cloud","book":"oci","moves":"The management plane moves to Oracle Cloud; workload clusters stay","changes":{"priceBook":"oci"},"commitment":"on-demand","isLeading":false}'
  next: 2
  workload: "A cluster with 6 nodes is well within all limits. With 180 pods, it requires 1 API server (excluding HA replicas), 3 DNS replicas and a /21 pod CIDR. Closest limit: Pods per node (recommended), at 38% of the soft limit."
measured: "Typical error: 3.8% on our benchmarks, 18% on third-party measurements. The worst prediction is 3× too low on our benchmarks, and 38× too low on third-party measurements. The predicted range misses 5 of our 570 measurements that have one, and 9 of 74 from third parties."
