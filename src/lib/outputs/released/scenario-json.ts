// Gives a scenario the form that it has in every JSON report.

import type {Scenario} from "../../inputs/scenario/fields.js";
import {withVersion} from "../../inputs/scenario/file-version.js";
import {roundProfile, sumRegions} from "../../inputs/scenario/fleet/json-form.js";

export function toJsonForm<Settings extends Scenario>(scenario: Settings): Settings & {readonly version: number} {
  return withVersion({...scenario, ...sumRegions(scenario), classes: scenario.classes.map(roundProfile)});
}
