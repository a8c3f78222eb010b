import type {Catalog} from "../../src/lib/catalog/tables.js";
import type {MeasuredEvidence} from "../../src/lib/compare/evidence.js";
import {renderMessage} from "../../src/lib/text/message-template.js";
import {ownCapi} from "./cluster-api.js";
import {known, type Measured} from "./measured.js";
import {acm, etcdBenchmark, fieldReports, metal3, ownEtcd, ownPrometheus, prometheusHosts} from "./systems.js";
import type {Reference} from "./tables.js";

const systems = [ownCapi, metal3, ownEtcd, ownPrometheus, acm, prometheusHosts, etcdBenchmark, fieldReports];

/** Every measured figure that the model predicts, with the rows that it is of and the constants fitted to it. */
export function compare(catalog: Catalog, reference: Reference) {
  return systems
    .flatMap((system): Measured[] => system(catalog, reference))
    .map(({id, figure, at, measured, predicted: {low, likely, high}, rows, source, section, fillings = {}, ...own}) => {
      const words = known(
        reference.figures.find((row) => row.id === figure),
        figure
      );
      const fitted = catalog.constants.filter(({fittedTo}) => fittedTo.includes(id)).map((row) => row.id);
      const shown = own.shown ?? words.shown;
      const evidence: MeasuredEvidence = {
        id,
        system: words.system,
        what: renderMessage(words.what, fillings),
        at,
        measured,
        unit: own.unit ?? words.unit,
        low,
        likely,
        high,
        errorPercent: 100 * (likely / measured - 1),
        within: low === high ? null : low <= measured && measured <= high,
        checks: fitted.length ? "fitted" : shown ? "shown" : "checked",
        source,
        section,
        note: renderMessage(words.note, fillings)
      };
      return {...evidence, rows, fitted};
    });
}
