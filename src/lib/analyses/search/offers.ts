// Words and prices the two changes of design that Headroom offers next to the plan: a recommended design that is clearly
// cheaper, and a larger start that avoids moving workload clusters soon afterward.

import {formatUsd, lowerFirst} from "../../common/text/format.js";
import type {MessageParams} from "../../common/text/message-template.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {usesNewOnPremServers} from "../../inputs/scenario/scenario.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import type {DesignAssessment} from "../designs/assessment/assess.js";
import {type DesignSearchResult, screenForCheaperDesign, searchDesignsInSteps} from "../designs/search.js";
import type {Steps} from "../designs/steps.js";

/** A change of design, priced against the current plan. */
export interface DesignOffer {
  /** The change in words, such as "Start with 6 management clusters". */
  readonly label: string;
  /** The rest of the sentence that `label` begins, such as "to save $36,000 in 3-year TCO". */
  readonly effect: string;
  readonly changes: ScenarioInput;
  /** The TCO in USD with the change applied. */
  readonly tco: number;
  /** The increase in TCO, in USD. It is negative for a saving. */
  readonly addedUsd: number;
}

/** A plan is as good as the recommendation unless its TCO is more than this many times as high. */
const MAX_TCO_RATIO = 1.05;

/** Offers the recommended design if the current plan costs over 5% more, and otherwise returns `null`. */
export function offerCheaperDesign({designs}: DesignSearchResult, catalog: Catalog): DesignOffer | null {
  const current = designs.find(({isCurrent}) => isCurrent);
  const recommended = designs.find(({isRecommended}) => isRecommended);
  if (!current || !recommended || recommended.tradeOff || current.tco <= MAX_TCO_RATIO * recommended.tco) return null;

  const keepsLayout = recommended.name === current.name && recommended.details !== "";
  const details = lowerFirst(recommended.details);
  const params = keepsLayout && "server" in recommended.changes ? {name: details} : {name: recommended.name, details};
  return createOffer("cheaper-design", params, recommended.changes, recommended, current, catalog);
}

/** Searches for the offer of `offerCheaperDesign()`, unless the screening shows that every candidate costs more. */
export function* findCheaperDesign(input: ScenarioInput, catalog: Catalog, today: string): Steps<DesignOffer | null> {
  // The screening's estimates are too coarse to compare servers, and its candidates keep the automatic one.
  const isWorthSearching = usesNewOnPremServers(input) || (yield* screenForCheaperDesign(input, catalog, today));
  if (!isWorthSearching) return null;
  return offerCheaperDesign(yield* searchDesignsInSteps(input, catalog, today, {skipsTradeOffs: true}), catalog);
}

function createOffer(
  id: string,
  params: MessageParams,
  changes: ScenarioInput,
  {tco, months}: DesignAssessment,
  current: DesignAssessment,
  catalog: Catalog
): DesignOffer {
  const addedUsd = Math.round(tco) - Math.round(current.tco);
  const prices = {
    more: addedUsd > 0 && formatUsd(addedUsd),
    less: addedUsd < 0 && formatUsd(-addedUsd),
    tco: formatTcoLabel(months)
  };
  return {
    label: formatMessage(catalog, `offer/${id}`, params),
    effect: formatMessage(catalog, `offer-effect/${id}`, {...params, ...prices}),
    changes,
    tco,
    addedUsd
  };
}
