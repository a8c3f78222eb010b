import {readFileSync} from "node:fs";
import {csvParse} from "d3-dsv";
import {parse} from "yaml";
import {sectionNow} from "../components/moved.js";
import {sitePages} from "../components/site-pages.js";
import type {Library} from "../lib/catalog/load.js";
import {demandFigures} from "../lib/catalog/vocabulary.js";
import {parts} from "../lib/operations/config/parts.js";
import {type FieldKey, fieldKeys, fields} from "../lib/scenario/fields.js";
import {formatExact, formatQuantity} from "../lib/text/format.js";
import type {Findable, Vocabulary} from "../lib/text/search.js";
import {readData} from "./read-data.js";

export interface Entry extends Findable {
  /** The page that has it, or what kind of thing it is. */
  readonly place: string;
  /** Below the root of the site. A row that only some plans have follows its section: "pages/limits.html#limits:etcd-db". */
  readonly address: string;
  /** A field of the scenario, which is edited where one is. */
  readonly field?: FieldKey;
}

export type SearchIndex = Vocabulary & {readonly entries: readonly Entry[]};

/** A page or a section has more to tell than a row of it, and a constant is seldom what is asked for. */
const weights = {section: 1.4, fault: 1.15, setting: 1, row: 0.85, constant: 0.6};

/** All that the search of the site finds: sections of pages as their Markdown has them, settings, and rows of tables. */
export function searchIndex(library: Library): SearchIndex {
  const {synonyms, ignored}: {synonyms: string[]; ignored: string} = parse(readData("search/words.yaml"));
  return {
    entries: [...sections(), ...fieldKeys.map(setting), ...rows(library)],
    synonyms: synonyms.map((line) => line.split(", ")),
    ignored: ignored.split(" ")
  };
}

const nameOf = (path: string) => path.replace("pages/", "") || "index";

/** The place and address of a section, such as "cost#books" or "index", or of the one that took it over. */
function at(section: string, row = ""): Pick<Entry, "place" | "address"> {
  const [name, id = ""] = sectionNow(section.replace(/^index/, "")).split("#");
  const page = sitePages.find(({path}) => nameOf(path) === (name || "index"));
  if (!page) throw new Error(`search: no page found for ${section}`);
  return {place: page.title, address: `${page.path && `${page.path}.html`}${id && `#${id}`}${row && `:${row}`}`};
}

/** Each page and each heading with an id, with the text below it; data/search/sections.csv says what they answer. */
function sections(): Entry[] {
  const found = new Map<string, Entry>();
  const add = (section: string, title: string, note: string, text: string) => {
    const where = at(section);
    const known = found.get(where.address);
    const all = {title: title, note: note || (known?.note ?? ""), text: `${known?.text ?? ""} ${text}`};
    found.set(where.address, {...where, ...all, weight: weights.section});
  };
  for (const {path, title, question} of sitePages) {
    const source = readFileSync(new URL(`../${path || "index"}.md`, here), "utf8");
    const [first = "", ...others] = source.split(/(?=<(?:h2|details) id=")/);
    add(nameOf(path), title, question, `${question} ${wordsIn(first)}`);
    for (const part of others) {
      const [, id, heading] = /^<\w+ id="([\w-]+)"[^>]*>(?:<summary>)?(?:<h2>)?([^<$]+)</.exec(part) ?? [];
      if (heading) add(`${nameOf(path)}#${id}`, heading, "", wordsIn(part));
    }
  }
  for (const {id = "", title = "", about = ""} of csvParse(readData("search/sections.csv"))) add(id, title, about, "");
  return [...found.values()];
}

const here = import.meta.url;

/** What a page says whatever the plan: its prose, and in its cells captions, columns and labels, which begin with a capital. */
function wordsIn(markdown: string): string {
  const said = markdown.matchAll(/(?:^|["`>])([A-Z][^"`<>$\n{}]+)|[{ ]([A-Z]\w+): /gm);
  return [...new Set([...said].map(([, text, column]) => text ?? column))].join(" ");
}

function setting(key: FieldKey): Entry {
  const field = fields[key];
  const options =
    field.type === "choice" ? [...field.options, ...Object.values({...("words" in field && field.words)})] : [];
  const said = {title: field.label, note: field.help, text: options.join(" ")};
  return {...said, place: "Setting", address: "", field: key, weight: weights.setting};
}

function rows({catalog, operations, reference}: Library): Entry[] {
  const row = (where: ReturnType<typeof at>, title: string, note: string, text = "", weight = weights.row): Entry => ({
    ...{title, note, text, weight},
    ...where
  });
  const constants = [...catalog.constants.map(({likely: value, ...rest}) => ({...rest, value})), ...catalog.rules];
  return [
    ...operations.troubleshooting.map(({id, symptom, cause, fix}) =>
      row(at("configuration#troubleshooting", `trouble-${id}`), symptom, `${cause} ${fix}`, "", weights.fault)
    ),
    ...operations.knownFixes.map(({id, problem, fix, component}) =>
      row(at("configuration#fixes", `fix-${id}`), problem, fix, component)
    ),
    ...catalog.limits.map(({id, label, why}) => row(at("limits#limits", id), label, why, "limit")),
    ...catalog.providerLimits.map(({limit, advice, provider, remedy}) =>
      row(at(remedy ? "limits#quotas" : "limits#provider"), limit, advice, `quota ${provider}`)
    ),
    ...catalog.notIncluded.map(({item, why}) => row(at("cost#not-included"), item, why, "cost")),
    ...catalog.components.map(({label, topic}) =>
      row(at("bill#platform"), label, "Resource use of this component, if the plan includes it.", topic)
    ),
    ...parts.map(({name, about}) => row(at("configuration#files"), `Files: ${name}`, about)),
    ...Object.values(demandFigures).map(({label, unit}) =>
      row(at("limits#demand"), label, `Estimate for this plan (${unit}).`)
    ),
    ...reference.workloadConstants.map(({label}) =>
      row(at("workload#control-plane"), label, "Applies to a single workload cluster.", "", weights.constant)
    ),
    ...constants.map(({id, label, value, unit, kind, source}) =>
      row(
        at("measurements#sources", source),
        label,
        `${formatQuantity(value, unit ?? "", formatExact)} (${kind})`,
        id,
        weights.constant
      )
    )
  ];
}
