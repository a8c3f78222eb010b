// Checks the list of options against an oracle on drawn fleets, and that its advice holds when a user acts on it.

import {least} from "d3";
import {describe, expect, test} from "vitest";
import {stateBiggestRisk} from "../../src/lib/analyses/decision/caveats.js";
import {createFleet} from "../../src/lib/analyses/designs/candidates/settings.js";
import {listOptions} from "../../src/lib/analyses/designs/options/list.js";
import {findFailover, getCurrentOption, type Option} from "../../src/lib/analyses/designs/options/rows.js";
import {runSteps} from "../../src/lib/analyses/designs/steps.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {lazy} from "../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {designs} from "../../src/library.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {tries} from "../support/tries.js";
import {drawFleets, TODAY} from "./fleets.js";
import {coversRegion, listWorkingDesigns, type Measured, measure} from "./oracle.js";

const LIMIT_MS = 200;
const CLEAR_MS = 20;
const TOLERANCE = 1.02;

const listRows = (input: ScenarioInput): readonly Option[] =>
  runSteps(listOptions(createFleet(input, getCatalog(input), TODAY))).rows;
const findCheapest = (some: readonly Measured[]) => least(some, ({tco}) => tco);

/** Returns whether a design is clearly better than another, and worse in nothing. */
const beats = (a: Measured, b: Measured): boolean =>
  a.tco <= b.tco &&
  a.ms <= b.ms &&
  a.level >= b.level &&
  a.blastRadius <= b.blastRadius + 0.01 &&
  a.movedClusters <= b.movedClusters &&
  (a.takeoverMs <= Math.max(LIMIT_MS, b.takeoverMs) || !b.level) &&
  (a.tco < 0.95 * b.tco || a.ms <= b.ms - CLEAR_MS || a.level > b.level);

describe.each(drawFleets(tries(45, 9), Number(process.env.SEED ?? 1)))("the advice for $name", ({draw}) => {
  const getInput = lazy(draw);
  const getRows = lazy(() => listRows(getInput()));
  const getOracle = lazy(() => listWorkingDesigns(getInput()));
  const getNear = () => getOracle().filter(({ms}) => ms <= LIMIT_MS);
  const apply = (changes: ScenarioInput) => ({...getInput(), ...changes});

  test("recommends a design that nothing beats, if any design qualifies", () => {
    const best = getRows().find(({isBest}) => isBest);
    if (getNear().length) expect(best).toBeDefined();
    const measured = best && measure(apply(best.changes));
    // A reserve for one management cluster can also cover a whole region.
    const advised = measured?.level === 1 && best?.level === "region" ? {...measured, level: 2} : measured;
    if (advised && advised !== measured) expect(coversRegion(advised.input)).toBe(true);
    expect(
      getOracle()
        .filter((other) => advised && beats(other, advised))
        .map(({input}) => input)
    ).toEqual([]);
  });

  test("has the cheapest design that works, that qualifies and that survives a region", () => {
    const cases: [designs: Measured[], isListed: (row: Option) => boolean][] = [
      [getOracle(), ({meetsRequirements}) => meetsRequirements],
      [getNear(), ({qualifies}) => qualifies],
      [getNear().filter(({level}) => level === 2), ({qualifies, level}) => qualifies && level === "region"]
    ];
    const excess = cases.flatMap(([some, isListed], index) => {
      const listed = getRows().find(isListed)?.offer.design.tco ?? Infinity;
      const cheapest = findCheapest(some);
      return cheapest && listed > TOLERANCE * cheapest.tco
        ? {index, listed, cheapest: cheapest.tco, input: cheapest.input}
        : [];
    });
    expect(excess).toEqual([]);
  });

  test("brings no other advice after a qualifying row, failover or a remedy is applied", () => {
    const input = getInput();
    const remedy = stateBiggestRisk(forecastGrowth(input, getCatalog(input), TODAY))?.remedy;
    const failover = findFailover(getRows());
    const applied = getRows().filter(
      (row) =>
        row.qualifies &&
        !row.isCurrent &&
        (row.isBest || row === failover || row.offer.design === remedy?.design || row === getRows().at(-1))
    );

    const outcomes = applied.map(({changes}) => getCurrentOption(listRows(apply(changes))));
    expect(outcomes.map(({isBest, offer}) => [isBest, offer.design.tco])).toEqual(
      applied.map(({offer}) => [true, offer.design.tco])
    );
    // The label does not follow a click on another failure to survive.
    const {level} = getCurrentOption(getRows());
    expect(outcomes.filter((row) => row.isRecommended && row.level !== level).map(({name}) => name)).toEqual([]);
  });

  test("gives each row its own name, and the library the same rows", () => {
    const rows = getRows().map(({name, isBest, offer}) => ({name, recommended: isBest, tcoUsd: offer.design.tco}));
    expect(new Set(rows.map(({name}) => name)).size).toBe(rows.length);
    expect(
      designs(getInput(), {today: TODAY}).toSorted((a, b) => a.tcoUsd - b.tcoUsd || a.name.localeCompare(b.name))
    ).toMatchObject(rows.toSorted((a, b) => a.tcoUsd - b.tcoUsd || a.name.localeCompare(b.name)));
  });
});
