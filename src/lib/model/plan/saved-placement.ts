// Records the hubs of a plan and the regions that they manage, for a link, a file, a lock or an approval.

import {evaluateAsNumbers} from "../../common/engine/value.js";
import {formatKeptHub} from "../../inputs/scenario/kept-placement.js";
import {createSizingContext} from "../base/context.js";
import {splitIntoSubfleets} from "../base/environments.js";
import {getPlanOrigin} from "./origin.js";
import type {Plan} from "./values.js";

/** Returns the entries of `keptPlacement` that describe a plan. It sizes no nodes. */
export function recordPlacement(planned: Plan): string[] {
  const {management, scenario} = planned;
  const subfleets = evaluateAsNumbers(() =>
    splitIntoSubfleets(createSizingContext(scenario, getPlanOrigin(planned).catalog))
  );

  return subfleets.flatMap(({name, environment}) => {
    const {regions} = management.environments?.find((each) => each.name === name) ?? management;
    return regions.flatMap(({name: hub, managementClusters: count}) => {
      const managed = regions.flatMap((region) =>
        region.managedFrom === hub && region.name !== hub ? region.name : []
      );
      return count ? formatKeptHub({hub, count, regions: managed, environment}) : [];
    });
  });
}
