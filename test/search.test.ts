import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {buildSearchIndex} from "../src/data/search-index.js";
import {createSearchFunction} from "../src/lib/common/text/search.js";
import {library} from "./support/library.js";

const {entries, ...vocabulary} = buildSearchIndex(library);
const search = createSearchFunction(entries, vocabulary);

/**
 * Returns a result's destination, such as "index", "cost#books", "configuration#troubleshooting:trouble-etcd-slow" or
 * "setting layout".
 */
const destination = ({address, field}: (typeof entries)[number]) =>
  field ? `setting ${field}` : address.replace(/^pages\/|\.html/g, "").replace(/^(?=#|$)/, "index");

/** Returns the questions whose answer is not among the first three results. */
const missed = (questions: Readonly<Record<string, RegExp>>) =>
  Object.entries(questions).flatMap(([question, answer]) => {
    const first = search(question).slice(0, 3).map(destination);
    return first.some((place) => answer.test(place)) ? [] : `${question}: ${first.join(", ")}`;
  });

const sized = /^index$/;
const etcdFull = /trouble-etcd-(nospace|large)$/;
const killed = /trouble-controller-oom$/;

describe("site search", () => {
  test("answers common beginner questions in the top three results", () => {
    expect(
      missed({
        "how big must my management cluster be": sized,
        "hardware requirements": sized,
        "why is etcd full": etcdFull,
        "database space exceeded": /trouble-etcd-nospace$/,
        "no space": /trouble-etcd-nospace$/,
        "which instance type": /^bill$/,
        OOMKilled: killed,
        oom: killed,
        "high availability": /^layouts#failures$/,
        "upgrade management cluster": /^configuration#upgrade$/,
        "etcd disk iops": /^targets$/,
        iops: /^targets$/,
        latency: /^targets$/,
        "prometheus ram": /^bill(#platform)?$|^limits#demand$/,
        "s3 requests": /^cost#(lines|not-included)$/,
        "how many clusters can one manage": /^limits$/,
        "How many clusters can one manager take?": /^limits$/,
        'Why is etcd full ("mvcc: database space exceeded")?': /trouble-etcd-nospace$/,
        "Which machine for a master, which instance type?": /^bill$/,
        "Which memory limit for a manager that is OOMKilled?": killed,
        "Is kind on one machine enough, and what if it dies?": /^layouts#failures$|^layouts$/,
        "Can another cluster take over?": /^layouts$/,
        "How large a disk for the Thanos compactor?": /^bill$/,
        "How many clusters can one Argo CD serve?": /^bill#platform$/,
        "Why so many S3 requests with Thanos, and what do they cost?": /^cost#(lines|not-included)$/,
        "EKS or a control plane of my own?": /^setting managedControlPlane$/,
        "What happens to old workload clusters when the hub is upgraded?": /^configuration#upgrade$/
      })
    ).toEqual([]);
  });

  /** Returns the terms whose first result is not an expected place. */
  const missedAtTop = (terms: Readonly<Record<string, RegExp>>): string[] =>
    Object.entries(terms).flatMap(([term, answer]) => {
      const [first = "no results"] = search(term).map(destination);
      return answer.test(first) ? [] : `${term}: ${first}`;
    });

  test("ranks the right page first for standard industry terms", () => {
    expect(
      missedAtTop({
        BOM: /^bill$|^index#bill$/,
        TCO: /^cost$/,
        "N+1": /^index#room$|^layouts#failures$/,
        "blast radius": /^layouts#failures$|^layouts$/,
        RTO: /^layouts#failures$|^setting rtoMinutes$/,
        PDF: /^memo$/,
        compare: /^memo$/,
        checklist: /^configuration#checklist$/,
        HPA: /^workload#control-plane$/
      })
    ).toEqual([]);
  });

  test("finds the right page for each glossary term in the top three results", () => {
    expect(
      missed({
        fleet: /^setting (clusters|machines|fleetController)$|^orders#purchases$|^limits#sweep$/,
        machine: /^setting machines$/,
        "cluster profile": /^setting classes$/,
        "management cluster": /^index$|^setting managementClusters$|^layouts$/,
        "management plane": /^cost$|^index$/,
        platform: /^setting platform$/,
        VM: /^index(#bill)?$|^bill$/,
        "existing hosts": /^setting ownHosts$/,
        "new servers": /^bill$|^setting hosts$/,
        "bill of materials": /^bill$|^index#bill$/,
        tier: /^index#bill$|^guide#tiers$/,
        "dedicated nodes": /^setting \w+Nodes$/,
        "global tier": /^bill$/,
        "fleet controller": /^setting fleetController$/,
        layout: /^layouts$/,
        "calculated sizing": /^setting basis$/,
        guide: /^guide(#comparison)?$/,
        "guide vs calculated": /^guide(#comparison)?$/,
        "scale tier": /^guide#tiers$|^guide#comparison$/,
        "required today": /^setting sizedFor$|^memo#order$/,
        "reserve now": /^orders#purchases$/,
        capacity: /^index(#room)?$|^limits$/,
        headroom: /^setting headroomPercent$/,
        utilization: /^index#room$|^limits#/,
        "hard limit": /^limits$/,
        "soft limit": /^limits$/,
        parameter: /^measurements/,
        unmanaged: /^layouts#failures$/,
        failover: /^layouts$/,
        upfront: /^cost$/,
        CapEx: /^cost$/,
        OpEx: /^cost$/,
        "amortized monthly": /^cost$/,
        "P90 budget": /^cost#uncertainty$/,
        "price book": /^cost#prices$|^setting priceBook$/,
        simulation: /^cost#uncertainty$/,
        snapshot: /^verification/,
        "health check": /^verification$/
      })
    ).toEqual([]);
  });

  /** The expected answers here and below were labeled by a language model. */
  const others = {
    "do savings plans pay off": /^cost#books$|^setting commitment$/,
    "is azure cheaper than amazon": /^cost#books$/,
    "when do we need a second hub": /^layouts$|^limits$|^orders(#purchases)?$/,
    "datacenter outage": /^layouts#failures$|^layouts$/,
    "client-side throttling in the logs": /trouble-throttling-log$/,
    "api server returns 429": /trouble-too-many-requests$/,
    "machines stuck without an ip": /trouble-no-addresses$/,
    "send a quote request to our reseller": /^memo#order$/,
    "can I believe these numbers": /^measurements$/,
    "is my ssd good enough for etcd": /^verification#disk$|^targets$/,
    "data must stay in the EU": /^setting residency$/,
    "how long are metrics kept": /^setting \w*[rR]etention/,
    "elastic ip quota": /^limits#(quotas|provider)$/,
    "max pods per node": /^workload/,
    "vmware licenses": /^cost#not-included$/,
    "export to excel": /^bill$|^memo#order$/,
    "etcd backup script": /^configuration(#files)?$/,
    "cluster creation takes forever": /trouble-creation-slow$|^configuration#upgrade$/,
    "deprecated flags in my kubeadm config": /^configuration#check$/,
    "something to show my boss": /^memo$/
  };

  /** The ranking weights were chosen with these questions in view, so they guard against regressions only. */
  const moreQuestions = {
    "what does it cost per month": /^cost$/,
    "etcd is slow": /trouble-etcd-slow$/,
    "heartbeat interval": /^targets#etcd$/,
    "how to run fio": /^verification#disk$/,
    "controller uses 100% cpu": /trouble-controllers-cpu$/,
    "should I shard the controllers": /^setting shards$|^layouts$/,
    "graviton or arm processors": /^setting architecture$/,
    "we have a negotiated price list": /^cost#prices$|^setting (prices|ownBook)$/,
    "three or five etcd members": /^setting etcdMembers$/,
    "how long to upgrade 500 clusters": /^configuration#upgrade$/,
    "where do the constants come from": /^measurements/,
    "workqueue depth keeps rising": /trouble-queue-grows$/,
    "coredns replicas": /^workload/,
    "what if we double next year": /^orders#forecast$|^setting (to|growthPercent)$/,
    "overhead of rancher": /^bill#platform$|^setting platform$/,
    "will it fit on our spare hosts": /^setting (free|ownHosts)$/,
    "scrape interval": /^setting scrapeSeconds$/,
    "lose an availability zone": /^layouts#failures$/,
    "prometheus alert rules": /^configuration(#files)?$/,
    "is my running cluster undersized": /^verification$/
  };

  test.each([others, moreQuestions])(
    "finds the right result for at least 80% of the sample questions in set %#",
    (questions) => {
      const wrong = missed(questions);
      expect(wrong.length, wrong.join("\n")).toBeLessThanOrEqual(Object.keys(questions).length / 5);
    }
  );

  test("matches inflected and partly typed words", () => {
    for (const word of ["upgrading", "Upgrades", "upgr"])
      expect(missed({[word]: /^configuration#upgrade$/})).toEqual([]);
  });

  test("does not match a term inside another word", () => {
    expect(search("oom").filter(({title}) => /headroom/i.test(title))).toEqual([]);
  });

  test("returns nothing for empty, stop-word-only or nonsense queries", () => {
    for (const nothing of ["", "how is it", "zzzz", "(*["]) expect(search(nothing)).toEqual([]);
  });

  test("links only to sections that exist", () => {
    const places = new Set(entries.filter(({field}) => !field).map((entry) => destination(entry).replace(/:.*/, "")));
    const dead = [...places].filter((place) => {
      const [page, id] = place.split("#");
      const source = readFileSync(page === "index" ? "src/index.md" : `src/pages/${page}.md`, "utf8");
      return id && !source.includes(`id="${id}"`) && !source.includes(`id: "${id}"`);
    });
    expect(places.size).toBeGreaterThan(30);
    expect(dead).toEqual([]);
  });
});
