// Reads a heading of a fleet list word by word: what its column counts and per what, or what its text names.

import {range} from "d3-array";
import {memoize} from "../../lib/common/engine/memoize.js";
import {findCurrencyMentions} from "../quotes/quote-currency.js";
import {isTotalLabel} from "../table/total-labels.js";

/** What a number counts. An `amount`, such as "Qty", counts whatever its row stands for. */
export type Measure = "controlPlane" | "workers" | "otherRole" | "machines" | "clusters" | "sites" | "amount";

/** What a text names. A `detail`, such as a version or an owner, is neither a place nor a group. */
export type Subject = keyof typeof wordsBySubject;

/** Returns whether a column describes its row, so that it is neither a name, a place nor a count. */
export const isDetail = ({subject}: Pick<Heading, "subject">): boolean => subject === "detail" || subject === "status";

export interface Heading {
  /** The lowercase words before any "per". */
  readonly words: string;
  readonly measure: Measure | undefined;
  readonly subject: Subject | undefined;
  /** The singular unit that the count is per, such as "cluster" or "store". */
  readonly per: string | undefined;
  readonly isTotal: boolean;
  /** The words that limit the count to a part, such as "prod" or "gpu". */
  readonly qualifier: string;
  /** A `dated` count has only a date. Words such as "planned" and "previous" make it an `other` one. */
  readonly time: "current" | "unstated" | "desired" | "dated" | "other" | "bound";
  /** The last month of the period that the heading names, such as "2028-12" for "FY28". */
  readonly date: string | undefined;
  /** Whether the heading names another quantity, such as memory or a price. */
  readonly isOtherQuantity: boolean;
  /** The size that the heading gives its clusters, as in "Small (3 nodes)". */
  readonly nodesEach: number | undefined;
}

/** Matches whole words, given as space-separated alternatives. An underscore stands for an optional space. */
const anyOf = memoize(
  (words: string, flags?: string): RegExp =>
    new RegExp(`(?<![^ ])(?:${words.trim().split(/\s+/).join("|").replaceAll("_", " ?")})(?![^ ])`, flags)
);

const CLUSTER =
  "clusters? clusteres clustern klaster klastry klastrow kluster klustere? klusterit? grappes? кластер\\S* クラスター? 集群 叢集 클러스터 kume\\S* klastr\\S+";
const NODE = "nodes? nodecount knoten noeuds? nodos? nodi nos wezl\\S+ узл\\S+ 节点 노드";
const MACHINE = "machines? vms? servers? hosts? instances?";
const SITE = `sites? stores? shops? branch(?:es)? locations? plants? factor(?:y|ies) facilit(?:y|ies) offices? outlets?
  restaurants? warehouses? depots? filialen? standorte? magasins? tiendas? lojas?`;
const COUNT =
  "counts? number numbers num no nr nb nbr n # qty qtd qte cant anz quantity amount anzahl nombre numero cantidad quantidade aantal antal liczba ilosc pocet antall adet sayisi maara количество кол 数 量 台 수";
const TOTAL =
  "totals? totale totales totaal totalt sum overall combined gesamt insgesamt summe razem celkem toplam всего 合計 总 総 총";
const CURRENT = "current currently today now actual existing running live active deployed aktuell";
const OTHER_TIME = `\\d+_(?:months?|years?|mo|m|yrs?) y\\d+ new(?=_\\S+s$|$) added planned plan target forecast projected future
  expected next last previous eoy change delta geplant retired decommissioned`;

const MONTHS = range(12).map((month) => new Date(2000, month).toLocaleString("en-US", {month: "long"}).toLowerCase());
const PERIOD = `q[1-4]|${MONTHS.map((name) => `${name}|${name.slice(0, 3)}`).join("|")}`;
/** Matches "2027", "fy28", "dec 2026", "q3 27", "2027 06" or "mar". It captures the year and the period on either side. */
const DATE = anyOf(
  `(?:(${PERIOD})_)?(?:[fc]y_(?:20)?|20|(?<=(?:${PERIOD})_))(\\d\\d)[aef]?(?:\\s(${PERIOD}|0[1-9]|1[0-2])(?:\\s\\d\\d)?)? ${PERIOD}`
);

/** The first match applies, so "master nodes" are not all nodes. */
const wordsByMeasure: Readonly<Record<Measure, RegExp>> = {
  controlPlane: anyOf(
    "master(?:e?s|knoten)? (?:head|manager|management|mgmt)(?=_nodes?) control_planes? ctrl_planes? control controllers? ctrl cps? maitres? マスター? 마스터 мастер\\S*"
  ),
  workers: anyOf("workers? ^w(?=_desired) agents? computes? data_plane ワーカー? 워커"),
  otherRole: anyOf("etcd infra infrastructure(?=_nodes?) (?:storage|odf|ceph|ingress|router|gateway)(?=_nodes?)"),
  machines: anyOf(`${NODE} ${MACHINE} (?:cluster|pool|group)_size`),
  clusters: anyOf(CLUSTER),
  sites: anyOf(SITE),
  amount: anyOf(`${COUNT} ${TOTAL} size replicas desired capacity units deployments installations how_many current`)
};

/** The first match applies, so a "cluster region" is a region. */
const wordsBySubject = {
  state: anyOf("^(?:state|province)(?:_(?:per|or)?_(?:state|province|code))?$"),
  status:
    anyOf(`(?:status|lifecycle|phase)$ ^(?:estado|estatus|situacao|situacion|statut|etat|stato|zustand|stan|stav|tila|durum\\S*)$
    статус состояние 状態 状況 状态 狀態 ステータス 상태`),
  detail: anyOf(`versions? release notes? comments? remarks? description owners? contact manager email url ip address
    status state phase health age date timestamp created updated os image cni kernel runtime namespace subscription account
    resource_group cost_cent(?:er|re) labels?(?<!row_labels) tags? time_zone bemerkung\\S* kommentar`),
  pool: anyOf("pools? node_(?:pool|group)s? (?:worker|machine|instance)_(?:group|set|pool|deployment)s? asg mds"),
  provider: anyOf("^(?:provider|driver|distribution|(?:control_plane|cluster)_type)$"),
  role: anyOf("roles? rolle rol function (?:node|machine|host|server)_(?:type|kind)"),
  flavor: anyOf("flavou?r sku shape (?:instance|vm|node)_(?:type|size|class) hardware model"),
  kind: anyOf("types? typ tipo class category format size profile template archetype tier"),
  country: anyOf("country countries land pays pais paese kraj 国 国家"),
  region: anyOf(
    "regions? zona regione regiao regio geo geography continent territory market area リージョン 区域 地域 地区 리전 регион"
  ),
  site: anyOf(`site ^zone$ dc data_cent(?:er|re) location campus facility colo pop metro hub rz rechenzentrum standort ubicacion sede
    sitio cpd localisation emplacement locatie lokalizacja local plant factory werk office building terminal district province county premises hall
    room port airport station mine yard venue gebaude batiment edificio provincia hosted hosting where miejsce sijainti plats konum lokalita площадка цод 拠点 机房 数据中心 データセンター 위치`),
  city: anyOf("city town stadt ort ville ciudad cidade citta stad plaats miasto 城市"),
  environment: anyOf("env environments? stage umgebung environnement entorno ambiente omgeving srodowisko 環境"),
  node: anyOf(`${NODE} node_name host_name machine vm server host instance fqdn device`),
  cluster: anyOf(`${CLUSTER} cluster_(?:name|naam) context`),
  name: anyOf("name nom nombre nome naam nazwa namn navn 名前 名称")
};

const OTHER_QUANTITY = anyOf(
  `v?cpus? cores? gpus? memory mem ram disks? storage [kmgt]i?b [kmg]bps pods? namespaces? apps?
  applications? services? users? versions? cost costs price spend budget % percent utili[sz]ation id ids ip age
  hours days months year date ports? latency ms rtt kw watts? pools? groups? zones? azs? racks? type name os code zip postcode
  latitude longitude growth add_ons? licen[sc]es? priority sla`,
  "g"
);
const FILLER = anyOf(
  `${CLUSTER} ${NODE} ${MACHINE} ${COUNT} ${TOTAL} ${CURRENT} ${OTHER_TIME} of de di der van the all k8s kubernetes workload grand replicas
  avg average mean typical approx est estimated each size ^w(?=_desired) desired ready masters? control_planes? cps? workers?`,
  "g"
);
const ENVIRONMENT =
  anyOf(`(?:non|pre)?_prod production non_production prd dev development test testing tst qa uat sit stage staging
  stg sandbox dr acc acceptance int integration perf lab demo training produktion entwicklung`);

const PER = / (?:per|je|pro|par|por|na|in each|for each|in a|in(?= cluster$)) /;
const EACH = anyOf(
  "avg average mean median typical each ea apiece cluster_size durchschnitt\\S* moyenne promedio media"
);
const ASIDE = / (?:incl\w*|inkl\w*|including|with|excl\w*|exkl\w*|without|w per o) .*/;
const NODES_EACH = /\b(\d+|single|one|two|three) (?:nodes?|knoten)\b/;
const numbersByWord: Readonly<Record<string, number>> = {single: 1, one: 1, two: 2, three: 3};

/** The words that a heading can run together, as in "workernodecount". */
const COMPOUND_PART =
  /(?:cluster|node|worker|master|machine|plane|pool|group|deployment|replica)s?|knoten|noder|anzahl|count|naam|name|number|num|of|total|control|cp|agent|compute|display/g;
const COMPOUND = new RegExp(`\\b(?:${COMPOUND_PART.source}){2,4}\\b`, "g");

/** Converts text such as "AvgNodes/Cluster" to "avg nodes per cluster". */
export function toWords(text: string): string {
  return text
    .slice(0, 200)
    .normalize()
    .replace(/(?<=[a-z])(?=[A-Z][a-z](?!B))|(?<=[a-z]{2})(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z]{2})/g, " ")
    .toLowerCase()
    .replace(/\(s\)| \(\d{1,3}\)$|^u_/g, "")
    .replace(/[à-ž]/g, (letter) => ({œ: "oe", ł: "l", ø: "avg"})[letter] ?? letter.normalize("NFD").charAt(0))
    .replace(
      /クラスター?|マスター?|ワーカー?|[集叢][群集]|[节節][点點]|클러스터|노드|마스터|워커|状[態況态]|狀態|상태|机房|数据中心|数(?!据)|[总総#%]/g,
      " $& "
    )
    .replace(COMPOUND, (compound) => compound.replace(COMPOUND_PART, "$& "))
    .replace(/(?<=\p{L}{3})(?=20\d\d)/gu, " ")
    .replaceAll("/", " per ")
    .replace(/[^\p{L}\d%#]+/gu, " ")
    .trim();
}

export const toSingular = (word: string): string => word.replace(/ies$/, "y").replace(/(?<=ch|sh|ss|x)es$|s$/, "");

export const isEnvironment = (text: string): boolean => ENVIRONMENT.test(toWords(text));

/** Returns whether a heading counts Kubernetes nodes, which take precedence over servers, VMs and hosts. */
export const namesNodes = ({words}: Heading): boolean => anyOf(NODE).test(words);

/** Returns whether a heading starts with a kind of store. Unlike a site, a store is seldom a region. */
export const namesStores = ({words}: Heading): boolean => {
  const [first = ""] = words.split(" ");
  return wordsByMeasure.sites.test(first) && !wordsBySubject.site.test(toSingular(first));
};

/** Returns whether a heading ends like "Store no." or "Site code", so that its cells only identify things. */
export const namesIdentifier = ({words}: Pick<Heading, "words">): boolean =>
  /(?:^| )(?:#|no|nr|num|number|id|code)$|^n$/.test(words);

/** Returns whether a heading is only the noun for all nodes, the workers or the control plane. */
export const isPlainCount = (heading: Heading): boolean =>
  !heading.qualifier &&
  !heading.per &&
  heading.time === "unstated" &&
  (heading.measure === "machines"
    ? heading.words === "machines" || (namesNodes(heading) && heading.words !== "node")
    : heading.measure === "workers" || heading.measure === "controlPlane");

/** The headings that can only name a row, from the likeliest. */
export const NAME_HEADINGS = ["name", "cluster name", "cluster", "display name", "class", "kind", "ci name"];

/** Returns whether a heading is that of a node pool's name, even in a list that has one pool per cluster. */
export const namesNodePool = (heading: Heading): boolean =>
  heading.subject === "pool" && heading.words.startsWith("node") && /(?:pool|group|name)$/.test(heading.words);

/** Lists the fields that some headings imply by themselves. They identify a header, before any cell is read. */
export function listImpliedFields(names: readonly string[]): string[] {
  if (names.some((name) => name.length < 4 && Number(name) > 0)) return [];
  return names.map(readHeading).flatMap((heading) => {
    if (NAME_HEADINGS.includes(heading.words) && !heading.per) return "name";
    if (namesNodePool(heading)) return "nodePool";
    const isDated = heading.time === "dated" && isPlainCount({...heading, time: "unstated"});
    return isPlainCount(heading) || isDated ? (heading.measure ?? []) : [];
  });
}

/** Counts the headings in a row that say something about a fleet. */
export const countFleetHeadings = (names: readonly string[]): number =>
  names.map(readHeading).filter(({measure, subject}) => measure ?? subject).length;

/** The result is cached, because the search for a header row reads the same cells several times. */
export const readHeading: (text: string) => Heading = memoize(parseHeading, (text) => [text]);

function parseHeading(text: string): Heading {
  // "Nodes (master/worker)" counts all nodes, and is not per worker.
  const all = listPairedRoles(text) ? "nodes" : toWords(text);
  const [, size] = NODES_EACH.exec(all) ?? [];
  const [before = "", after] = all.replace(ASIDE, "").split(PER);
  const words = size ? `${before.replace(NODES_EACH, "").replace(/\beach\b/, "")} clusters`.trim() : before;
  const unit = after && (wordsByMeasure.clusters.test(after) ? "cluster" : toSingular(after.split(" ")[0] ?? ""));

  // In JSON, "pools.count" is the sum of the pools' sizes.
  const isPoolSum = text.toLowerCase().endsWith("pools.count");
  const found = isPoolSum ? "workers" : findMeasure(words);
  const excludesControlPlane = / (?:ex[ck]l\w*|without|w per o) (?:the )?(?:control|master|cp)/.test(all);
  return {
    words,
    measure: found === "machines" && excludesControlPlane ? "workers" : found,
    subject: / (?:on|to|in) cluster(?: name)?$/.test(all)
      ? "cluster"
      : (Object.keys(wordsBySubject) as Subject[]).find((subject) => wordsBySubject[subject].test(all)),
    per: size ? undefined : unit || (EACH.test(words) ? "cluster" : undefined),
    isTotal: anyOf(`${TOTAL} all_clusters`).test(words) || isTotalLabel(words),
    qualifier: (isPoolSum ? "" : words)
      .replace(DATE, "")
      .replace(/\bvms? (?=nodes|workers)/, "virtual ")
      .replace(FILLER, "")
      .replace(/ +/g, " ")
      .trim(),
    time: findTime(all.replace(NODES_EACH, "")),
    date: findDate(all),
    isOtherQuantity: !found && (words.search(OTHER_QUANTITY) >= 0 || findCurrencyMentions(text).length > 0),
    nodesEach: size ? (numbersByWord[size] ?? Number(size)) : undefined
  };
}

/** Returns the roles of a heading such as "Nodes (master/worker)" in its order, or `undefined` if it names no such pair. */
export function listPairedRoles(text: string): ("controlPlane" | "worker")[] | undefined {
  const roles = text
    .slice(0, 200)
    .split("/")
    .map((side) => {
      const words = toWords(side);
      const measure = words === "w" ? "workers" : findMeasure(words);
      return measure === "workers" ? "worker" : measure === "controlPlane" ? measure : undefined;
    });
  const [first, second] = roles;
  return roles.length === 2 && first && second && first !== second ? [first, second] : undefined;
}

function findMeasure(words: string): Measure | undefined {
  const measures = (Object.keys(wordsByMeasure) as Measure[]).filter((id) => wordsByMeasure[id].test(words));
  const [first] = measures;
  if (!first && /^\S+ pool$/.test(words)) return "workers";
  // "No." and "Store no." number the rows, but "Number" and "Node no." count.
  const [noun = "", , third] = words.split(" ");
  const isSerial =
    noun === words
      ? words.length < 3
      : !third &&
        [wordsByMeasure.clusters, wordsByMeasure.sites].some((nouns) => nouns.test(noun)) &&
        !noun.endsWith("s");
  if (!first || (isSerial && namesIdentifier({words}))) return undefined;

  // The last noun decides: "GPU nodes" counts nodes, and "Node RAM" does not.
  const rest = words
    .replace(/(?:pool|group) size/, "nodes")
    .replace(/(?<=node|worker|machine|vm|instance) size/, " type");
  const other = [...rest.matchAll(OTHER_QUANTITY)].at(-1);
  const tail = other ? rest.slice(other.index) : "";
  if (
    other &&
    !anyOf("nodes workers machines servers vms clusters (?:node|worker|cluster)_count").test(tail) &&
    !(wordsByMeasure.workers.test(tail) && !tail.includes("worker"))
  )
    return undefined;

  if (first === "controlPlane" && measures.includes("workers")) return "machines";
  if (measures.includes("clusters") && / clusters$/.test(words) && !/(?:in|across|all) clusters$/.test(words))
    return "clusters";
  return first;
}

function findTime(words: string): Heading["time"] {
  if (anyOf("min minimum max maximum limit peak quota upper lower largest").test(words)) return "bound";
  if (anyOf(CURRENT).test(words)) return "current";
  if (anyOf(OTHER_TIME).test(words)) return "other";
  if (DATE.test(words)) return "dated";
  return anyOf("desired ready").test(words) ? "desired" : "unstated";
}

function findDate(words: string): string | undefined {
  const [, before, year, after] = DATE.exec(words) ?? [];
  const period = before ?? after ?? "12";
  const month = period.startsWith("q")
    ? 3 * Number(period.slice(1))
    : Number(period) || MONTHS.findIndex((name) => name.startsWith(period)) + 1;
  return year && `20${year}-${String(month).padStart(2, "0")}`;
}
