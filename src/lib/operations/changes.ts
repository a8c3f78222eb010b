import {greatest, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {nodesApart, nodesVerdict} from "../growth/existing-node-check.js";
import {formatMessage} from "../model/messages.js";
import {plan} from "../plan/plan.js";
import {formatPercent, toThreeDigits} from "../text/format.js";
import type {MessageParams} from "../text/message-template.js";
import {GIB, nodeFigures, type OwnCluster, quotaOf, scenarioOf} from "./health-check/cluster.js";
import type {VerifyTables} from "./health-check/tables.js";
import {figureOf} from "./pace.js";

/** What is otherwise than at the look before, a sentence each: the fleet, versions, etcd, nodes and flags. */
export function changesSince(before: OwnCluster, now: OwnCluster, catalog: Catalog, tables: VerifyTables): string[] {
  const both = <T>(of: (look: OwnCluster) => T) => ({from: of(before), to: of(now)});
  const figure = (id: string) => both((look) => toThreeDigits(figureOf(look, id, tables)));
  const told = (holds: unknown, id: string, words: MessageParams) =>
    holds ? formatMessage(tables, `change/${id}`, words) : [];
  const counts = (["clusters", "machines"] as const).map((noun) => {
    const {from, to} = figure(noun);
    return told(to - from, noun, {to, more: Math.max(0, to - from), fewer: from - to});
  });

  const database = figure("etcd-size");
  const grown = ({from, to}: typeof database) => to / from - 1;
  const fleet = Math.max(grown(figure("clusters")) || 0, grown(figure("machines")) || 0);
  const noise = (tables.trends.find(({id}) => id === "etcd-size")?.noisePercent ?? 0) / 100;
  const added = [...now.objects].map(([type, count]) => ({type, more: count - (before.objects.get(type) ?? count)}));
  const suspects = added.filter(({type, more}) => !type.startsWith("unnamed") && more > 0);
  const objects = sum(before.objects.values());
  const type = sum(added, ({more}) => more) / objects > fleet + noise && greatest(suspects, ({more}) => more);
  const quota = both((look) => (quotaOf(look) ?? Number.NaN) / GIB);
  const full = both((look) => (look.databaseBytes ?? 0) / (quotaOf(look) ?? Number.NaN));
  const shares = full.from > 0 && full.to > 0 && {was: formatPercent(full.from), is: formatPercent(full.to)};
  const etcd = [
    told(grown(database) > Math.max(0, fleet) + noise, "database", {
      ...{...database, ...type, share: formatPercent(grown(database))},
      fleet: fleet >= 0.005 && formatPercent(fleet)
    }),
    told(grown(database) < Math.min(0, fleet) - noise, "defragmented", {
      ...database,
      ...(!(quota.to - quota.from) && shares)
    }),
    told(quota.to - quota.from, "quota", {...quota, ...shares, isRaised: quota.to > quota.from})
  ];

  const [from, to] = nodesApart(nodeFigures(before.nodes, catalog), nodeFigures(now.nodes, catalog), tables);
  const isResized = from && to && from !== to;
  const scenario = isResized ? scenarioOf(now, tables.queries, catalog) : undefined;
  const carried = ({nodes}: OwnCluster) =>
    nodesVerdict(plan({...scenario, ownNodes: nodeFigures(nodes, catalog)}, catalog), catalog).clusters;
  const room = scenario && both(carried);

  const trend = ({from, to}: typeof database) => ({isSame: from === to, isMore: to > from});
  const versions = both(({kubernetes}) => kubernetes);
  const managers = now.managers.flatMap(({provider: name, version, flags}) => {
    const old = before.managers.find(({provider}) => provider === name);
    if (!old) return [told(before.managers.length, "manager", {name, version})];
    const set = [...flags].flatMap(([flag, value]) => (old.flags.get(flag) === value ? [] : `${flag}=${value}`));
    const gone = [...old.flags.keys()].filter((flag) => !flags.has(flag));
    return [
      told(old.version !== version, "version", {name, from: old.version, to: version}),
      told(set.length + gone.length, "flags", {name, set, gone})
    ];
  });
  const all = [
    ...[...counts, ...etcd],
    room ? told(true, "nodes", {from, to, was: room.from, is: room.to, ...trend(room)}) : [],
    told(versions.from && versions.to && versions.from !== versions.to, "version", {name: "Kubernetes", ...versions}),
    ...managers
  ].flat();
  return all.length ? all : [formatMessage(tables, "change/none")];
}
