// Uses the library as a program written for release 0.11.0 does. It must keep compiling.

import {
  type DesignRow,
  designs,
  type FleetRow,
  type LinkRow,
  links,
  type ParsedFleet,
  parseFleet,
  parseScenario,
  plan,
  type RegionRow,
  regions,
  type ScenarioInput,
  sweep
} from "headroom";

const fleet: ParsedFleet = parseFleet("site,clusters,workers\nFrankfurt,40,6\nChicago,20,4", {
  columns: {site: "region"}
});
const rows: readonly FleetRow[] = fleet.scenario.classes ?? [];
const scenario: ScenarioInput = {
  ...fleet.scenario,
  hubs: ["Frankfurt", "Chicago"],
  managedFrom: [],
  maxRttMs: 150,
  placement: "nearest",
  survive: "region",
  centralizeMetrics: true
};
const options = {today: "2027-01-04"};

const places: RegionRow[] = regions(scenario, options);
const role: "home" | "hub" | "standby" | "remote" | undefined = places[0]?.role;
const trips: LinkRow[] = links(scenario, options);
const slowest: number = Math.max(...trips.map(({roundTripMs, failedHub}) => (failedHub ? 0 : (roundTripMs ?? 0))));

const ranked: DesignRow[] = designs(scenario, options);
const best = ranked.find(({recommended, meetsRequirements}) => recommended && meetsRequirements);
const figures: number[] = best
  ? [best.rank, best.tcoUsd, best.rtoMinutes, best.hardwareWaitDays, best.blastRadius]
  : [];

const planned = plan(parseScenario(plan(best?.scenario).scenario), options);
const waits: number[] = planned.failure.rows.map(({hardwareWaitDays}) => hardwareWaitDays);
const passes: boolean[] = sweep({clusters: [50, 100]}, {}, {tco: true}).map(({meetsRequirements}) => meetsRequirements);
console.log(rows, fleet.warnings, role, slowest, figures, waits, passes, planned.summary?.tcoUsd);

// @ts-expect-error A placement is one of three words.
plan({placement: "shared"});
