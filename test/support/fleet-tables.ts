// Builds scenarios from the rows of a fleet table, in the syntax of --classes.

import {readFileSync} from "node:fs";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {parseClusterProfiles} from "../../src/lib/inputs/scenario/parse.js";
import {withProfileRegions} from "../../src/lib/inputs/scenario/region-counts.js";

export const fleetOf = (...rows: string[]): ScenarioInput =>
  withProfileRegions({classes: parseClusterProfiles(rows.join())});

/** The Insurer reference plan: test/fixtures/fleets/insurer-180.csv, by site and environment. */
export const insurer: ScenarioInput = {
  ...fleetOf(
    "Production:58:3:14.896552:1:40@Frankfurt",
    "Staging:28:3:5.392857:1:8@Frankfurt",
    "Development:30:1:3:1:4@Frankfurt",
    "Production:16:3:17.5:1:40@Warsaw",
    "Staging:14:3:6:1:8@Warsaw",
    "Development:34:1:2.705882:1:4@Warsaw"
  ),
  provider: "vsphere",
  hosts: "new",
  currency: {EUR: 0.9},
  sizedFor: "first-order"
};

/** The Mutual reference plan: test/fixtures/fleets/mutual-64.csv. Its VM sizes cost €18 per vCPU and €4 per GiB. */
export const mutual: ScenarioInput = {
  ...fleetOf(
    "prod:11:3:11.636364:1:24@Frankfurt",
    "uat:11:3:3.363636:1:5@Frankfurt",
    "dev:10:1:3.3:1:5@Frankfurt",
    "prod:7:3:14:1:24@Dublin",
    "uat:7:3:3.285714@Dublin",
    "dev:6:1:4.333333@Dublin",
    "prod:4:3:10.5:1:18@Ashburn",
    "uat:4:3:3.5:1:5@Ashburn",
    "dev:4:1:3.25:1:5@Ashburn"
  ),
  regionLocations: [
    "Frankfurt:~50.1/8.7/Frankfurt am Main/DE",
    "Dublin:~53.3/-6.2/Dublin/IE",
    "Ashburn:~39/-77.5/Ashburn/VA/US"
  ],
  growthPercent: 25,
  centraliseMetrics: true,
  vmSizes: ["2x4@52EUR", "2x8@68EUR", "4x16@136EUR", "8x32@272EUR", "16x64@544EUR"],
  currency: {EUR: 0.92},
  sizedFor: "first-order"
};

export const readFleetList = (name: string): string => readFileSync(`test/fixtures/fleets/${name}.csv`, "utf8");
