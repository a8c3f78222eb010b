60 clusters on own hosts:
  plan:
    - "60 clusters and 1,200 machines need one management cluster: 7 virtual machines with 44 vCPU and 176 GiB. Far from any limit: 1,200 machines of one Prism Central; blogs name 12,500, so ask Nutanix."
    - This plan costs 180 USD a month on your own hardware. Licences are not entered. 1 price differs from the price book.
  cost:
    - Part,Region,Kind of cost,Item,Quantity,Unit,Unit price (USD),Cost a month (USD),Paid at the start (USD),Term (months),Prices from,Price as of,Confidence,Source
    - control plane mc1,region-1,share of your existing hosts,Share of your hosts,0.132418,host-month,1088.187151,144.10,0.00,,,undated,high,own
    - platform mc1,region-1,share of your existing hosts,Share of your hosts,0.215747,host-month,1088.187151,234.77,0.00,,,undated,high,own
    - Total,,,,,,,378.87,0.00,,,,,
  memo:
    title: Decision memo
    date: 2026-11-22
    fleet: 60 workload clusters with 1,200 machines
    options:
      - letter: a
        name: ""
        money:
          atStart: 0
          ownAtStart: 0
          eachMonth: 179.92
          lastMonth: 179.92
          ownEachMonth: 0
          allMonths: 6477.1
          later: 0
          total: 6477.1
          until: 2029-12-01
          months: 36
          toClusters: 104
          servers: 0
          isOnHosts: true
          lacksNetwork: false
          lacksLicences: true
          forGrowth: 0
        actions:
          - "Now: Reserve 44 vCPU, 176 GiB of memory and 1 TB of disk (for 60 clusters, and enough until December 2029)"
          - "By April 2027: Replace CAPX v1.10 with a newer version (Cluster API v1.16, due in April 2027, does not work with it)"
        survives: Fleet management survives the loss of a zone, but not of a management cluster or a region.
        managedAfter:
          - site
        losses:
          site: No impact
          management-cluster: 60 clusters cannot be changed for 75 min; restored from a backup
          region: 60 clusters down; restored from a backup
        lasts: at 501 clusters
        next: Next management cluster
        obstacle: ""
      - letter: b
        name: ""
        money:
          atStart: 0
          ownAtStart: 0
          eachMonth: 359.84
          lastMonth: 359.84
          ownEachMonth: 0
          allMonths: 12954
          later: 0
          total: 12954
          until: 2029-12-01
          months: 36
          toClusters: 104
          servers: 0
          isOnHosts: true
          lacksNetwork: false
          lacksLicences: true
          forGrowth: 0
        actions:
          - "Now: Reserve 88 vCPU, 352 GiB of memory and 2.1 TB of disk (for 60 clusters, and enough until December 2029)"
          - "By April 2027: Replace CAPX v1.10 with a newer version (Cluster API v1.16, due in April 2027, does not work with it)"
        survives: Fleet management survives the loss of a zone and a management cluster, but not of a region.
        managedAfter:
          - site
          - management-cluster
        losses:
          site: No impact
          management-cluster: 30 clusters cannot be changed for 33 min; restored elsewhere from a backup
          region: 60 clusters down; restored from a backup
        lasts: at 1,001 clusters
        next: Outgrown
        obstacle: ""
    unknowns:
      - "Not in the cost: the workload clusters themselves; Prism Central VMs; backups of etcd and of the object storage; logs of the workload clusters; load balancers and addresses of applications; licences; installation, migration and training; support of software; staff; requests of queries to object storage; traffic to the internet and to your own sites; traffic of logs and traces between zones; images, repositories and backups that components keep."
    restsOn:
      - "Prices: your own hardware, as of undated"
      - "Prices changed: Server with two sockets of 48 cores 30,000 USD"
    recommendation: "We recommend A: one management cluster, for 180 USD a month. It costs least until December 2029. It has the fewest virtual machines to run. This is for 60 workload clusters with 1,200 machines. Fleet management survives the loss of a zone, but not of a management cluster or a region. B costs 6,477 USD more until December 2029, and also survives the loss of a management cluster."
  failure:
    - Fleet management survives the loss of a zone, but not of a management cluster or a region.
    - No impact
    - 60 clusters cannot be changed for 75 min; restored from a backup
    - 60 clusters down; restored from a backup
  layouts:
    - One management cluster is enough for 60 clusters. If region-1 fails, 60 workload clusters go down.
    - At 6,477 USD in all until December 2029, it is the cheapest layout that works.
  rollout: "60 clusters take 2 h to create. The bottleneck is the provider; next: the CPU (18 min) and the API rate limits of Cluster API v1.13 (15 min). An upgrade in 8 h means 30 clusters at once, with 60 surge machines."
  steps:
    - "3 control-plane nodes of at least 4 vCPU and 16 GiB and 4 workers: 7 nodes, 44 vCPU and 176 GiB in all."
    - SSD with 500 IOPS and a WAL fsync p99 below 10 ms.
    - To 8 GiB; 184.05 MB are likely. Auto-compaction needs no setting, as the API server compacts every five minutes.
    - "For 1,200 VMs: see the page Limits."
    - 100 QPS for the core controller with a burst of twice that, concurrency 50 for clusters and 100 for machines, a sync period of 10 min; leave out what Cluster API v1.13 has as its default. Add requests and limits, since the shipped manifests have none to replace.
    - --max-concurrent-reconciles is its only concurrency flag; an unknown flag stops it at start.
    - "10 at a time, 300 s between them, until 60 clusters are there: 6 batches in all."
    - "etcd below 6 GiB, reconcile p99 below 30 s, mutating calls below 1,000 ms p99, queues below 50: stop when one is passed."
    - "What was reached, how long it took, what came nearest to its limit: this plan expects 9.6 % of the nearest one."
    - clusterctl move, a namespace at a time; its client is limited to 500 calls a second.
    - Of all 60 clusters, with Flux or Argo CD.
    - PagerDuty, Opsgenie or what you have; critical ones wake somebody, warnings do not.
    - Object counts, etcd size against 8 GiB, reconcile p99, queues, API latency.
  checks:
    - below 2 s
    - The sizing guide asks above 5,000 from the large tier on; the disks of etcd here 500
    - backplane above the sum of what the nodes can send
    - 3,600 addresses, three for each machine of the largest management cluster
    - for 1,200 machines
    - NTP on every node
    - no flag the version does not know
    - 8 GiB; compaction is the API server's
    - kubectl get flowschema shows it, and requests match it
    - send a test alert
    - the restore, not the backup, is the test
    - "below 30 s is well, stop at 50 s: the histogram ends at 60 s"
    - below 50 is well, stop at 100
    - below 80 % of their limits, where they have limits
    - below 80 % of their limits
    - none
    - "below 75 % of the quota: 6 GiB; 184.05 MB are likely"
    - below 10 ms; the sizing guide says 25 ms, which is the bound of the backend commit
    - no more than 3 changes in 10 minutes
    - etcdctl alarm list is empty
    - "look in Prism Central: no metric of CAPX shows it"
    - in the logs of CAPX
    - below 5 min; 60 s as set
    - below 80 %
    - of 60 clusters and 1,200 machines planned
    - "this plan says: Machines of one Prism Central"
    - export them before the retention of 15 days is over
    - put the measured counts into this workbook
    - the page Limits says what breaks next
  limits:
    - "ok: VMs created at once, 20 VMs, 10"
    - "ok: VMs of one Prism Central, 12,500 machines, 1200"
    - "ok: Prism Central: Large, up to 2,000 VMs, 1200"
    - "look: Calls to Prism Central, not given, undefined"
    - "look: IOPS of the storage container, 5,000 IOPS, undefined"
    - "look: Addresses of the AHV networks for one management cluster, not given, 3600"
  books:
    - '{"book":"onprem","month":{"low":378.87,"plan":378.87,"high":378.87},"upfront":{"low":0,"plan":0,"high":0},"threads":56,"perThread":6.7655,"payments":{"once":0,"upfront":0,"termMonths":60,"month":179.92},"unpriced":0}'
    - '{"book":"aws","month":{"low":1593,"plan":1596.1,"high":1658.2},"upfront":{"low":0,"plan":0,"high":0},"threads":44,"perThread":36.275,"payments":{"once":0,"upfront":0,"termMonths":12,"month":1596.1},"unpriced":0}'
    - '{"book":"gcp","month":{"low":1230.8,"plan":1232.4,"high":1263.5},"upfront":{"low":0,"plan":0,"high":0},"threads":44,"perThread":28.009,"payments":{"once":0,"upfront":0,"termMonths":12,"month":1232.4},"unpriced":0}'
    - '{"book":"azure","month":{"low":1741.3,"plan":1741.3,"high":1741.3},"upfront":{"low":0,"plan":0,"high":0},"threads":44,"perThread":39.575,"payments":{"once":0,"upfront":0,"termMonths":12,"month":1741.3},"unpriced":0}'
    - '{"book":"hetzner","month":{"low":930.93,"plan":930.93,"high":930.93},"upfront":{"low":0,"plan":0,"high":0},"threads":76,"perThread":12.249,"payments":{"once":0,"upfront":0,"termMonths":12,"month":930.93},"unpriced":0}'
    - '{"book":"oci","month":{"low":779.99,"plan":779.99,"high":779.99},"upfront":{"low":0,"plan":0,"high":0},"threads":44,"perThread":17.727,"payments":{"once":0,"upfront":0,"termMonths":12,"month":779.99},"unpriced":0}'
  commitments: []
  next: Next management cluster
  workload: "A cluster of 20 nodes is far from any limit. With 600 pods it needs 1 API server for its requests, 3 DNS replicas and a /19 for its pods. Nearest limit: Pods of a node (soft limit), 38 % used."
700 clusters in two regions of AWS:
  plan:
    - "700 clusters and 14,000 machines get 2 management clusters in 2 regions: 8 × m6a.2xlarge and 6 × m6a.xlarge with 88 vCPU and 352 GiB. Far from any limit: 31,500 custom resources; Kubernetes recommends at most 80,000."
    - This plan costs 3,360 USD a month on AWS. Licences are not entered. Bought in us-east-1 and eu-west-1, on demand.
  cost:
    - Part,Region,Kind of cost,Item,Quantity,Unit,Unit price (USD),Cost a month (USD),Paid at the start (USD),Term (months),Prices from,Price as of,Confidence,Source
    - control plane mc1,us-east-1,virtual machines,3 × m6a.xlarge,2190,h,0.1728,378.43,0.00,,us-east-1,2026-07-20,high,karpenter-aws
    - control plane mc1,us-east-1,block storage,"gp3, capacity",282,GiB-month,0.08,22.56,0.00,,us-east-1,2026-05-13,medium,netflix-capacity
    - control plane mc1,us-east-1,load balancers and gateways,"network, load-balancer",730,h,0.0225,16.43,0.00,,us-east-1,2024-07-01,medium,infracost
    - control plane mc1,us-east-1,load balancers and gateways,"network, nat-gateway",2190,h,0.045,98.55,0.00,,us-east-1,2024-07-01,medium,infracost
    - control plane mc1,us-east-1,load balancers and gateways,"network, public-address",2190,h,0.005,10.95,0.00,,us-east-1,undated,medium,infracost
    - platform mc1,us-east-1,virtual machines,4 × m6a.2xlarge,2920,h,0.3456,1009.15,0.00,,us-east-1,2026-07-20,high,karpenter-aws
    - platform mc1,us-east-1,block storage,"gp3, capacity",376,GiB-month,0.08,30.08,0.00,,us-east-1,2026-05-13,medium,netflix-capacity
    - control plane mc2,eu-west-1,virtual machines,3 × m6a.xlarge,2190,h,0.1926,421.79,0.00,,eu-west-1,2024-08-09,medium,coroot-pricing
    - control plane mc2,eu-west-1,block storage,"gp3, capacity",282,GiB-month,0.089167,25.15,0.00,,eu-west-1,2026-05-13,low,headroom
    - control plane mc2,eu-west-1,load balancers and gateways,"network, load-balancer",730,h,0.0225,16.43,0.00,,eu-west-1,2024-07-01,medium,infracost
    - control plane mc2,eu-west-1,load balancers and gateways,"network, nat-gateway",2190,h,0.048,105.12,0.00,,eu-west-1,2026,medium,price-secondary
    - control plane mc2,eu-west-1,load balancers and gateways,"network, public-address",2190,h,0.005,10.95,0.00,,eu-west-1,undated,medium,infracost
    - platform mc2,eu-west-1,virtual machines,4 × m6a.2xlarge,2920,h,0.3852,1124.78,0.00,,eu-west-1,2024-08-09,medium,coroot-pricing
    - platform mc2,eu-west-1,block storage,"gp3, capacity",376,GiB-month,0.089167,33.53,0.00,,eu-west-1,2026-05-13,low,headroom
    - data transfer,us-east-1,data transfer,"transfer, zone, replication of etcd for us-east-1",1288.61703,GiB,0.01,12.89,0.00,,us-east-1,2024-09-25,medium,infracost
    - data transfer,us-east-1,data transfer,"transfer, zone, scrapes across zones for us-east-1",1535.952091,GiB,0.01,15.36,0.00,,us-east-1,2024-09-25,medium,infracost
    - data transfer,eu-west-1,data transfer,"transfer, zone, replication of etcd for eu-west-1",1288.61703,GiB,0.01,12.89,0.00,,eu-west-1,2024-09-25,medium,infracost
    - data transfer,eu-west-1,data transfer,"transfer, zone, scrapes across zones for eu-west-1",1535.952091,GiB,0.01,15.36,0.00,,eu-west-1,2024-09-25,medium,infracost
    - Total,,,,,,,3360.40,0.00,,,,,
  memo:
    title: Decision memo
    date: 2026-11-22
    fleet: 700 workload clusters with 14,000 machines in 2 regions
    options:
      - letter: a
        name: ""
        money:
          atStart: 0
          ownAtStart: 0
          eachMonth: 3360.4
          lastMonth: 4899.4
          ownEachMonth: 0
          allMonths: 155800
          later: 0
          total: 155800
          until: 2029-12-01
          months: 36
          toClusters: 1210
          servers: 0
          isOnHosts: false
          lacksNetwork: false
          lacksLicences: true
          forGrowth: 0
        actions:
          - "Now: Start 8 × m6a.2xlarge and 6 × m6a.xlarge (for 700 clusters)"
          - "Now: See to your quotas (Ask AWS in us-east-1 for 89,600 vCPU, 1,818 Elastic IPs, 607 VPCs, 606 NAT gateways in each zone, 606 Network Load Balancers, 52 DescribeInstances calls a second, 12,109 network interfaces and 3,030 security groups, if you have not done so yet. Other regions need their own. That is for a fleet of 1,210 workload clusters in December 2029, and all that manages it.)"
          - "By April 2027: Order 2 × m6a.2xlarge (memory of the workers runs out in April 2027, beyond 740 clusters)"
          - "By April 2027: Replace CAPA v2.13 with a newer version (Cluster API v1.16, due in April 2027, does not work with it)"
          - "By July 2027: Order 6 × r6i.xlarge in place of 6 × m6a.xlarge (memory of the control plane runs out in July 2027, beyond 772 clusters)"
          - "By February 2029: Order 2 × m6a.2xlarge (memory of the workers runs out in February 2029, beyond 1,026 clusters)"
        survives: Fleet management survives the loss of a zone and a region, and of a management cluster with more hardware.
        managedAfter:
          - site
          - management-cluster
          - region
        losses:
          site: No impact
          management-cluster: 350 clusters cannot be changed for 64 min; restored elsewhere from a backup, with more hardware
          region: 350 clusters down; the others stay managed
        lasts: at 1,423 clusters
        next: Next management cluster
        obstacle: ""
      - letter: b
        name: ""
        money:
          atStart: 0
          ownAtStart: 0
          eachMonth: 2608.3
          lastMonth: 4899.4
          ownEachMonth: 0
          allMonths: 154300
          later: 0
          total: 154300
          until: 2029-12-01
          months: 36
          toClusters: 1210
          servers: 0
          isOnHosts: false
          lacksNetwork: false
          lacksLicences: true
          forGrowth: 0
        actions:
          - "Now: Start 7 × m6a.2xlarge and 3 × r6i.xlarge (for 700 clusters)"
          - "Now: See to your quotas (Ask AWS in us-east-1 for 89,600 vCPU, 1,818 Elastic IPs, 607 VPCs, 606 NAT gateways in each zone, 606 Network Load Balancers, 52 DescribeInstances calls a second, 12,109 network interfaces and 3,030 security groups, if you have not done so yet. Other regions need their own. That is for a fleet of 1,210 workload clusters in December 2029, and all that manages it.)"
          - "By February 2027: Set up 1 more management cluster in eu-west-1 (the management cluster is full (custom resources) in February 2027, beyond 711 clusters)"
          - "By February 2027: Order 6 × m6a.xlarge and 1 × m6a.2xlarge in place of 3 × r6i.xlarge (the management cluster is full (custom resources) in February 2027, beyond 711 clusters)"
          - "By April 2027: Order 2 × m6a.2xlarge (memory of the workers runs out in April 2027, beyond 741 clusters)"
          - "By April 2027: Replace CAPA v2.13 with a newer version (Cluster API v1.16, due in April 2027, does not work with it)"
          - "By July 2027: Order 6 × r6i.xlarge in place of 6 × m6a.xlarge (memory of the control plane runs out in July 2027, beyond 772 clusters)"
          - "By February 2029: Order 2 × m6a.2xlarge (memory of the workers runs out in February 2029, beyond 1,027 clusters)"
        survives: Fleet management survives the loss of a zone, but not of a management cluster or a region.
        managedAfter:
          - site
        losses:
          site: No impact
          management-cluster: 700 clusters cannot be changed for 2.4 h; restored from a backup
          region: 350 clusters down; 350 clusters cannot be changed for 2.4 h; restored from a backup
        lasts: at 712 clusters
        next: Next management cluster
        obstacle: ""
      - letter: c
        name: ""
        money:
          atStart: 0
          ownAtStart: 0
          eachMonth: 3198.3
          lastMonth: 4660.6
          ownEachMonth: 0
          allMonths: 148150
          later: 0
          total: 148150
          until: 2029-12-01
          months: 36
          toClusters: 1210
          servers: 0
          isOnHosts: false
          lacksNetwork: false
          lacksLicences: true
          forGrowth: 0
        actions:
          - "Now: Start 8 × m6a.2xlarge and 6 × m6a.xlarge (for 700 clusters)"
          - "Now: See to your quotas (Ask AWS in us-east-1 for 89,660 vCPU, 1,821 Elastic IPs, 608 VPCs, 607 NAT gateways in each zone, 607 Network Load Balancers, 52 DescribeInstances calls a second, 12,118 network interfaces and 3,035 security groups, if you have not done so yet. Other regions need their own. That is for a fleet of 1,210 workload clusters in December 2029, and all that manages it.)"
          - "By April 2027: Order 2 × m6a.2xlarge (memory of the workers runs out in April 2027, beyond 740 clusters)"
          - "By April 2027: Replace CAPA v2.13 with a newer version (Cluster API v1.16, due in April 2027, does not work with it)"
          - "By July 2027: Order 6 × r6i.xlarge in place of 6 × m6a.xlarge (memory of the control plane runs out in July 2027, beyond 772 clusters)"
          - "By February 2029: Order 2 × m6a.2xlarge (memory of the workers runs out in February 2029, beyond 1,026 clusters)"
        survives: Fleet management survives the loss of a zone, and of a management cluster with more hardware, but not of a region.
        managedAfter:
          - site
          - management-cluster
        losses:
          site: No impact
          management-cluster: 350 clusters cannot be changed for 64 min; restored elsewhere from a backup, with more hardware
          region: 350 clusters down; 350 clusters cannot be changed for 1.7 h; restored from a backup
        lasts: at 1,382 clusters
        next: Next management cluster
        obstacle: ""
    unknowns:
      - This layout manages everything from us-east-1; eu-west-1 has no management cluster, and the clusters there are managed remotely. (B and C)
      - Up to 11 % of the cost rests on estimated prices.
      - With its control plane on EKS the first option would differ by − 761 USD a month.
      - "Not in the cost: the workload clusters themselves; backups of etcd and of the object storage; logs of the workload clusters; load balancers and addresses of applications; licences; installation, migration and training; support of software; staff; requests of queries to object storage; traffic to the internet and to your own sites; traffic of logs and traces between zones; images, repositories and backups that components keep."
    restsOn:
      - "Prices: AWS (us-east-1 and eu-west-1), on demand, as of 2024-07-01 to 2026-07-20, some undated"
      - "Prices: AWS (us-east-1), on demand, as of 2024-07-01 to 2026-07-20, some undated"
      - "Infrastructure provider: AWS"
    recommendation: "We recommend A: 2 management clusters in 2 regions, for 3,360 USD a month. This is for 700 workload clusters with 14,000 machines in 2 regions. Fleet management survives the loss of a zone and a region, and of a management cluster with more hardware. B costs 1,503 USD less until December 2029, but does not survive the loss of a management cluster or a region. C costs 7,647 USD less until December 2029, but does not survive the loss of a region."
  failure:
    - Fleet management survives the loss of a zone and a region, and of a management cluster with more hardware.
    - No impact
    - 350 clusters cannot be changed for 64 min; restored elsewhere from a backup, with more hardware
    - 350 clusters down; the others stay managed
    - 350 clusters down; the others stay managed
  layouts:
    - This plan has 2 management clusters in 2 regions. If us-east-1 fails, 350 workload clusters go down.
    - It comes to 155,800 USD in all until December 2029. With 2 management clusters in 1 region it would be 148,153 USD, and losing a region then hits 100 % of the clusters, not 50 %.
  rollout: '700 clusters take 6.8 h to create. The bottleneck is the provider in the largest management cluster, which has 350 of them; next: the CPU (1.5 h) and the API rate limits of Cluster API v1.13 (88 min). An upgrade in 8 h means 350 clusters at once, with 700 surge machines. This assumes 10 machines at once, each in 35 s (30 s to 40 s) with AWS: set your own pace under "More".'
  steps:
    - "In this plan us-east-1 and eu-west-1; management clusters: 2, the largest with 350 clusters and 7,000 machines."
    - 21,000 addresses for the largest management cluster, three for each machine; no two networks overlap.
    - VPN or leased lines; etcd never stretches over them, as members should be 1 ms apart.
    - Argo CD ApplicationSets, Rancher Fleet or your own.
    - one ApplicationSet with an entry for each management cluster.
    - Vault or External Secrets; no credential of one region in another.
    - "2 of them, each by its own load, not by the large tier throughout: the largest has 3 control-plane nodes of at least 4 vCPU and 16 GiB."
    - Provider endpoint, storage classes, networks, image registries.
    - "50 in each, or all where it has fewer: in us-east-1 and eu-west-1, with a check after each batch."
    - Every alert carries its region; one place routes them.
    - "A management cluster lost, the fleet controller lost, a region cut off: workload clusters keep running, but nothing is reconciled. The page Layouts says what each costs."
  checks:
    - backplane above the sum of what the nodes can send
    - 21,000 addresses, three for each machine of the largest management cluster
    - for 14,000 machines
    - NTP on every node
    - no flag the version does not know
    - 8 GiB; compaction is the API server's
    - kubectl get flowschema shows it, and requests match it
    - send a test alert
    - the restore, not the backup, is the test
    - "below 30 s is well, stop at 50 s: the histogram ends at 60 s"
    - below 50 is well, stop at 100
    - below 80 % of their limits, where they have limits
    - below 80 % of their limits
    - none
    - "below 75 % of the quota: 6 GiB; 831.87 MB are likely in the largest management cluster"
    - below 10 ms; the sizing guide says 25 ms, which is the bound of the backend commit
    - no more than 3 changes in 10 minutes
    - etcdctl alarm list is empty
    - of 700 clusters and 14,000 machines planned
    - "this plan says: Custom resources"
    - export them before the retention of 15 days is over
    - put the measured counts into this workbook
    - the page Limits says what breaks next
  limits:
    - "look: Nodes of a cluster, not given, undefined"
    - "look: Network interfaces and addresses of a subnet, not given, undefined"
    - "look: Security groups of a network interface, 5 groups, undefined"
    - "look: Prefix delegation, not given, undefined"
  books:
    - '{"book":"onprem","month":{"low":3021.1,"plan":3021.1,"high":3021.1},"upfront":{"low":117600,"plan":117600,"high":117600},"threads":1024,"perThread":2.9503,"payments":{"once":0,"upfront":117600,"termMonths":60,"month":1061.1},"unpriced":0}'
    - '{"book":"aws","month":{"low":3324.7,"plan":3360.4,"high":4731.3},"upfront":{"low":0,"plan":0,"high":0},"threads":88,"perThread":38.186,"payments":{"once":0,"upfront":0,"termMonths":12,"month":3360.4},"unpriced":0}'
    - '{"book":"gcp","month":{"low":2658.6,"plan":2676.4,"high":3737.2},"upfront":{"low":0,"plan":0,"high":0},"threads":88,"perThread":30.413,"payments":{"once":0,"upfront":0,"termMonths":12,"month":2676.4},"unpriced":0}'
    - '{"book":"azure","month":{"low":3623.1,"plan":3623.1,"high":4554.4},"upfront":{"low":0,"plan":0,"high":0},"threads":88,"perThread":41.172,"payments":{"once":0,"upfront":0,"termMonths":12,"month":3623.1},"unpriced":0}'
    - '{"book":"hetzner","month":{"low":1919.1,"plan":1919.1,"high":2615.3},"upfront":{"low":0,"plan":0,"high":0},"threads":120,"perThread":15.992,"payments":{"once":0,"upfront":0,"termMonths":12,"month":1919.1},"unpriced":0}'
    - '{"book":"oci","month":{"low":1533.5,"plan":1533.5,"high":1961.3},"upfront":{"low":0,"plan":0,"high":0},"threads":88,"perThread":17.426,"payments":{"once":0,"upfront":0,"termMonths":12,"month":1533.5},"unpriced":0}'
  commitments:
    - '{"commitment":"on-demand","month":{"low":3324.7,"plan":3360.4,"high":4731.3},"year":{"low":39897,"plan":40325,"high":56776},"upfront":{"low":0,"plan":0,"high":0},"eachMonth":{"low":3324.7,"plan":3360.4,"high":4731.3},"saving":0,"savingShare":0}'
    - '{"commitment":"1yr","month":{"low":2202.2,"plan":2237.9,"high":3263.2},"year":{"low":26427,"plan":26855,"high":39159},"upfront":{"low":21740,"plan":21740,"high":28426},"eachMonth":{"low":390.57,"plan":426.25,"high":894.44},"saving":1122.5,"savingShare":0.33403}'
    - '{"commitment":"3yr","month":{"low":1549.1,"plan":1584.8,"high":2409.4},"year":{"low":18589,"plan":19017,"high":28913},"upfront":{"low":41706,"plan":41706,"high":54538},"eachMonth":{"low":390.57,"plan":426.25,"high":894.44},"saving":1775.7,"savingShare":0.5284}'
  next: Next management cluster
  workload: "A cluster of 20 nodes is far from any limit. With 600 pods it needs 1 API server for its requests, 3 DNS replicas and a /19 for its pods. Nearest limit: Pods of a node (soft limit), 38 % used."
150 hosted control planes:
  plan:
    - "150 clusters and 900 machines need one management cluster: 72 × Standard_D16s_v5, 3 × Standard_D8s_v5 and 3 × Standard_D4s_v5 with 1,188 vCPU and 4,752 GiB. Far from any limit: 1,200 Azure resource objects; Kubernetes recommends at most 10,000."
    - This plan costs 46,199 USD a month on Azure. Licences are not entered. Bought in eastus2, on demand.
  cost:
    - Part,Region,Kind of cost,Item,Quantity,Unit,Unit price (USD),Cost a month (USD),Paid at the start (USD),Term (months),Prices from,Price as of,Confidence,Source
    - control plane mc1,region-1,virtual machines,3 × Standard_D4s_v5,2190,h,0.192,420.48,0.00,,eastus2,2026-06-18,high,karpenter-azure
    - control plane mc1,region-1,block storage,"premium-ssd-v2, capacity",282,GiB-month,0.08,22.56,0.00,,eastus2,undated,low,headroom
    - control plane mc1,region-1,block storage,"standard-ssd-e10, disk",3,disk-month,9.6,28.80,0.00,,eastus2,2026,high,azure-finops
    - control plane mc1,region-1,load balancers and gateways,"network, load-balancer",730,h,0.025,18.25,0.00,,eastus2,undated,low,price-secondary
    - control plane mc1,region-1,load balancers and gateways,"network, nat-gateway",730,h,0.045,32.85,0.00,,eastus2,undated,low,price-secondary
    - control plane mc1,region-1,load balancers and gateways,"network, public-address",730,h,0.005,3.65,0.00,,eastus2,undated,low,price-secondary
    - platform mc1,region-1,virtual machines,3 × Standard_D8s_v5,2190,h,0.384,840.96,0.00,,eastus2,2026-06-18,high,karpenter-azure
    - platform mc1,region-1,block storage,"premium-ssd-v2, capacity",282,GiB-month,0.08,22.56,0.00,,eastus2,undated,low,headroom
    - platform mc1,region-1,block storage,"standard-ssd-e10, disk",3,disk-month,9.6,28.80,0.00,,eastus2,2026,high,azure-finops
    - hosted control planes mc1,region-1,virtual machines,72 × Standard_D16s_v5,52560,h,0.768,40366.08,0.00,,eastus2,2026-06-18,high,karpenter-azure
    - hosted control planes mc1,region-1,block storage,"premium-ssd-v2, capacity",12312,GiB-month,0.08,984.96,0.00,,eastus2,undated,low,headroom
    - hosted control planes mc1,region-1,block storage,"standard-ssd-e10, disk",72,disk-month,9.6,691.20,0.00,,eastus2,2026,high,azure-finops
    - hosted control planes mc1,region-1,load balancers and gateways,"network, load-balancer",109500,h,0.025,2737.50,0.00,,eastus2,undated,low,price-secondary
    - data transfer,region-1,data transfer,"transfer, zone, replication of etcd for region-1",311.752316,GiB,0,0.00,0.00,,eastus2,2023-08,medium,azure-bandwidth
    - data transfer,region-1,data transfer,"transfer, zone, scrapes across zones for region-1",177.145749,GiB,0,0.00,0.00,,eastus2,2023-08,medium,azure-bandwidth
    - Total,,,,,,,46198.65,0.00,,,,,
  memo:
    title: Decision memo
    date: 2026-11-22
    fleet: 150 workload clusters with 900 machines
    options:
      - letter: a
        name: ""
        money:
          atStart: 0
          ownAtStart: 0
          eachMonth: 46199
          lastMonth: 77968
          ownEachMonth: 0
          allMonths: 2164800
          later: 0
          total: 2164800
          until: 2029-12-01
          months: 36
          toClusters: 259
          servers: 0
          isOnHosts: false
          lacksNetwork: false
          lacksLicences: true
          forGrowth: 0
        actions:
          - "Now: Start 72 × Standard_D16s_v5, 3 × Standard_D8s_v5 and 3 × Standard_D4s_v5 (for 150 clusters)"
          - "Now: See to your quotas (Ask Azure for 14,436 vCPU and 520 public IP addresses. Use more than one subscription: 2 with 200 route tables each, if you have not done so yet. Look up whether your subscription has 14,436 vCPU in the VM family. That is for a fleet of 259 workload clusters in December 2029, and all that manages it.)"
          - "By January 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in January 2027, beyond 151 clusters)"
          - "By February 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in February 2027, beyond 153 clusters)"
          - "By March 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in March 2027, beyond 155 clusters)"
          - "By April 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in April 2027, beyond 157 clusters)"
          - "By April 2027: Replace CAPZ v1.26 with a newer version (Cluster API v1.16, due in April 2027, does not work with it)"
          - "By May 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in May 2027, beyond 160 clusters)"
          - "By June 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in June 2027, beyond 162 clusters)"
          - "By July 2027: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in July 2027, beyond 164 clusters)"
          - "By August 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in August 2027, beyond 168 clusters)"
          - "By September 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in September 2027, beyond 170 clusters)"
          - "By October 2027: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in October 2027, beyond 172 clusters)"
          - "By December 2027: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in December 2027, beyond 177 clusters)"
          - "By January 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in January 2028, beyond 181 clusters)"
          - "By February 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in February 2028, beyond 183 clusters)"
          - "By March 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in March 2028, beyond 187 clusters)"
          - "By April 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in April 2028, beyond 189 clusters)"
          - "By May 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in May 2028, beyond 192 clusters)"
          - "By June 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in June 2028, beyond 194 clusters)"
          - "By July 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in July 2028, beyond 198 clusters)"
          - "By August 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in August 2028, beyond 200 clusters)"
          - "By September 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in September 2028, beyond 204 clusters)"
          - "By October 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in October 2028, beyond 206 clusters)"
          - "By November 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in November 2028, beyond 211 clusters)"
          - "By December 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in December 2028, beyond 213 clusters)"
          - "By January 2029: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in January 2029, beyond 217 clusters)"
          - "By February 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in February 2029, beyond 219 clusters)"
          - "By March 2029: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in March 2029, beyond 224 clusters)"
          - "By April 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in April 2029, beyond 226 clusters)"
          - "By May 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in May 2029, beyond 230 clusters)"
          - "By June 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in June 2029, beyond 234 clusters)"
          - "By July 2029: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in July 2029, beyond 238 clusters)"
          - "By August 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in August 2029, beyond 241 clusters)"
          - "By September 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in September 2029, beyond 245 clusters)"
          - "By October 2029: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in October 2029, beyond 249 clusters)"
          - "By November 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in November 2029, beyond 251 clusters)"
          - "By December 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in December 2029, beyond 256 clusters)"
        survives: Fleet management survives the loss of a zone, but not of a management cluster or a region.
        managedAfter:
          - site
        losses:
          site: No impact
          management-cluster: 150 clusters down; restored from a backup
          region: 150 clusters down; restored from a backup
        lasts: at 1,001 clusters
        next: Next management cluster
        obstacle: ""
      - letter: b
        name: ""
        money:
          atStart: 0
          ownAtStart: 0
          eachMonth: 48785
          lastMonth: 79971
          ownEachMonth: 0
          allMonths: 2248600
          later: 0
          total: 2248600
          until: 2029-12-01
          months: 36
          toClusters: 259
          servers: 0
          isOnHosts: false
          lacksNetwork: false
          lacksLicences: true
          forGrowth: 0
        actions:
          - "Now: Start 74 × Standard_D16s_v5, 6 × Standard_D8s_v5 and 6 × Standard_D4s_v5 (for 150 clusters)"
          - "Now: See to your quotas (Ask Azure for 14,488 vCPU and 522 public IP addresses. Use more than one subscription: 2 with 200 route tables each, if you have not done so yet. Look up whether your subscription has 14,488 vCPU in the VM family. That is for a fleet of 259 workload clusters in December 2029, and all that manages it.)"
          - "By February 2027: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in February 2027, beyond 152 clusters)"
          - "By March 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in March 2027, beyond 156 clusters)"
          - "By April 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in April 2027, beyond 157 clusters)"
          - "By April 2027: Replace CAPZ v1.26 with a newer version (Cluster API v1.16, due in April 2027, does not work with it)"
          - "By June 2027: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in June 2027, beyond 162 clusters)"
          - "By July 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in July 2027, beyond 166 clusters)"
          - "By August 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in August 2027, beyond 167 clusters)"
          - "By September 2027: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in September 2027, beyond 170 clusters)"
          - "By October 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in October 2027, beyond 174 clusters)"
          - "By November 2027: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in November 2027, beyond 175 clusters)"
          - "By December 2027: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in December 2027, beyond 178 clusters)"
          - "By January 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in January 2028, beyond 182 clusters)"
          - "By February 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in February 2028, beyond 183 clusters)"
          - "By March 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in March 2028, beyond 186 clusters)"
          - "By May 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in May 2028, beyond 192 clusters)"
          - "By June 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in June 2028, beyond 196 clusters)"
          - "By July 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in July 2028, beyond 197 clusters)"
          - "By August 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in August 2028, beyond 200 clusters)"
          - "By September 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in September 2028, beyond 204 clusters)"
          - "By October 2028: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in October 2028, beyond 208 clusters)"
          - "By November 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in November 2028, beyond 212 clusters)"
          - "By December 2028: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in December 2028, beyond 213 clusters)"
          - "By January 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in January 2029, beyond 216 clusters)"
          - "By February 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in February 2029, beyond 220 clusters)"
          - "By April 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in April 2029, beyond 226 clusters)"
          - "By May 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in May 2029, beyond 230 clusters)"
          - "By June 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in June 2029, beyond 234 clusters)"
          - "By July 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in July 2029, beyond 238 clusters)"
          - "By August 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in August 2029, beyond 242 clusters)"
          - "By September 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in September 2029, beyond 246 clusters)"
          - "By October 2029: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in October 2029, beyond 250 clusters)"
          - "By November 2029: Order 1 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in November 2029, beyond 251 clusters)"
          - "By December 2029: Order 2 × Standard_D16s_v5 (CPU of the nodes of hosted control planes runs out in December 2029, beyond 256 clusters)"
        survives: Fleet management survives the loss of a zone, but not of a management cluster or a region.
        managedAfter:
          - site
        losses:
          site: No impact
          management-cluster: 75 clusters down; restored from a backup
          region: 150 clusters down; restored from a backup
        lasts: at 2,001 clusters
        next: Outgrown
        obstacle: ""
    unknowns:
      - "Hosted control planes need 72 nodes of their own, for their cores. The API requests of their operators are not modelled: in a public report of 440 hosted clusters, API servers with 64 GiB ran out of memory. (A)"
      - A new version for all 150 hosted control planes of a management cluster at once starts 2,925 more pods, for which the nodes have room. (A)
      - "Hosted control planes need 74 nodes of their own, for their cores. The API requests of their operators are not modelled: in a public report of 440 hosted clusters, API servers with 64 GiB ran out of memory. (B)"
      - 1 more warning, listed with the plan.
      - Up to 8.3 % of the cost rests on estimated prices.
      - With its control plane on AKS the first option would differ by − 417 USD a month.
      - "Not in the cost: the workload clusters themselves; backups of etcd and of the object storage; logs of the workload clusters; load balancers and addresses of applications; licences; installation, migration and training; support of software; staff; requests of queries to object storage; traffic to the internet and to your own sites; traffic of logs and traces between zones; images, repositories and backups that components keep."
    restsOn:
      - "Prices: Azure (eastus2), on demand, as of 2023-08 to 2026-06-18, some undated"
      - "Control planes without machines: hosted here by HyperShift"
      - "Infrastructure provider: Azure"
    recommendation: "We recommend A: one management cluster, for 46,199 USD a month. It costs least until December 2029. It has the fewest virtual machines to run. This is for 150 workload clusters with 900 machines. Fleet management survives the loss of a zone, but not of a management cluster or a region. B costs 83,780 USD more until December 2029."
  failure:
    - Fleet management survives the loss of a zone, but not of a management cluster or a region.
    - No impact
    - 150 clusters down; restored from a backup
    - 150 clusters down; restored from a backup
  layouts:
    - One management cluster is enough for 150 clusters. If region-1 fails, 150 workload clusters go down.
    - At 2,164,816 USD in all until December 2029, it is the cheapest layout that works.
  rollout: '150 clusters take 3 h to create. The bottleneck is the provider; next: the CPU (18 min) and the controllers as measured by Metal3 (14 min). An upgrade in 8 h means 22 clusters at once, with 22 surge machines. This assumes 10 machines at once, each in 2 min (2 min to 5 min) with Azure: set your own pace under "More".'
  steps:
    - "Management clusters in this plan: 1, shards in each: 1. Each shard needs its own set of controllers in its own namespace; CAPX cannot be sharded."
    - One namespace per shard, since --namespace takes only one. Labels for owner, tier and region help people and policies; they do not divide the work of the controllers.
    - API servers behind a load balancer that survives the loss of a node, etcd members 1 ms apart.
    - Quota 8 GiB, heartbeat 100 ms, election timeout 1,000 ms; snapshot count and compaction stay at their defaults.
    - "3 control-plane nodes of at least 4 vCPU and 16 GiB and 3 workers: 78 nodes, 1,188 vCPU and 4,752 GiB in all."
    - "500 IOPS and a WAL fsync p99 below 10 ms, measured before etcd runs there, never beside it, and as it writes: in sequence, with an fdatasync after each write."
    - "Sets of controllers in each management cluster: 1. Each further set runs in its own namespace, with --namespace and its own lease; only one set runs the webhooks."
    - A FlowSchema with the real service accounts and all groups, and a priority level with more seats than before.
    - "Stop the controllers of one shard: its queue stops, and the others keep working. Logs that mention a namespace prove less."
    - "In batches of 10 and 50, one after the other, until 150 are there: 11 batches, 3.92 h with pauses."
    - Reconcile p99 by controller and namespace; up to 900 machines.
    - Loki or EFK, with a retention you can pay for.
    - State of all 150 clusters of the fleet, use by shard, the ten slowest reconciles.
  checks:
    - backplane above the sum of what the nodes can send
    - 2,700 addresses, three for each machine of the largest management cluster
    - for 900 machines
    - NTP on every node
    - no flag the version does not know
    - 8 GiB; compaction is the API server's
    - kubectl get flowschema shows it, and requests match it
    - send a test alert
    - the restore, not the backup, is the test
    - "below 30 s is well, stop at 50 s: the histogram ends at 60 s"
    - below 50 is well, stop at 100
    - below 80 % of their limits, where they have limits
    - below 80 % of their limits
    - none
    - "below 75 % of the quota: 6 GiB; 615.96 MB are likely"
    - below 10 ms; the sizing guide says 25 ms, which is the bound of the backend commit
    - no more than 3 changes in 10 minutes
    - etcdctl alarm list is empty
    - of 150 clusters and 900 machines planned
    - "this plan says: Objects of one type"
    - export them before the retention of 15 days is over
    - put the measured counts into this workbook
    - the page Limits says what breaks next
  limits: []
  books:
    - '{"book":"onprem","month":{"low":9063.3,"plan":9818.5,"high":19259},"upfront":{"low":352800,"plan":382200,"high":749700},"threads":3328,"perThread":2.9503,"payments":{"once":0,"upfront":382200,"termMonths":60,"month":3448.6},"unpriced":0}'
    - '{"book":"aws","month":{"low":37978,"plan":41094,"high":80731},"upfront":{"low":0,"plan":0,"high":0},"threads":1188,"perThread":34.591,"payments":{"once":0,"upfront":0,"termMonths":12,"month":41094},"unpriced":0}'
    - '{"book":"gcp","month":{"low":30690,"plan":33144,"high":64387},"upfront":{"low":0,"plan":0,"high":0},"threads":1188,"perThread":27.899,"payments":{"once":0,"upfront":0,"termMonths":12,"month":33144},"unpriced":0}'
    - '{"book":"azure","month":{"low":42695,"plan":46199,"high":90708},"upfront":{"low":0,"plan":0,"high":0},"threads":1188,"perThread":38.888,"payments":{"once":0,"upfront":0,"termMonths":12,"month":46199},"unpriced":0}'
    - '{"book":"hetzner","month":{"low":23636,"plan":25593,"high":50575},"upfront":{"low":0,"plan":0,"high":0},"threads":1212,"perThread":21.117,"payments":{"once":0,"upfront":0,"termMonths":12,"month":25593},"unpriced":0}'
    - '{"book":"oci","month":{"low":18838,"plan":20494,"high":41533},"upfront":{"low":0,"plan":0,"high":0},"threads":1188,"perThread":17.251,"payments":{"once":0,"upfront":0,"termMonths":12,"month":20494},"unpriced":0}'
  commitments:
    - '{"commitment":"on-demand","month":{"low":42695,"plan":46199,"high":90708},"year":{"low":512340,"plan":554380,"high":1088500},"upfront":{"low":0,"plan":0,"high":0},"eachMonth":{"low":42695,"plan":46199,"high":90708},"saving":0,"savingShare":0}'
    - '{"commitment":"1yr","month":{"low":28035,"plan":30249,"high":58368},"year":{"low":336420,"plan":362990,"high":700420},"upfront":{"low":283240,"plan":308140,"high":624330},"eachMonth":{"low":4431.4,"plan":4571.1,"high":6340.4},"saving":15949,"savingShare":0.34523}'
    - '{"commitment":"3yr","month":{"low":19545,"plan":21013,"high":39656},"year":{"low":234540,"plan":252160,"high":475870},"upfront":{"low":544090,"plan":591920,"high":1199400},"eachMonth":{"low":4431.4,"plan":4571.1,"high":6340.4},"saving":25185,"savingShare":0.54515}'
  next: Next management cluster
  workload: "A cluster of 6 nodes is far from any limit. With 180 pods it needs 1 API server for its requests, 3 DNS replicas and a /21 for its pods. Nearest limit: Pods of a node (soft limit), 38 % used."
measured: 287 of 290 measured figures are within the model's range. 103 more were used to fit constants, and 27 are only shown. 45 checks have no range.
