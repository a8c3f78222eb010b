// Runs a random meeting on the real store, and lists the rules of the comparison sheet that it breaks.

import {randomLcg} from "d3-random";
import {
  deleteOption,
  getSheet,
  keepWhatIfAsOption,
  requireSurvival,
  useOffer,
  useVariant
} from "../../src/components/state/options.js";
import {ScenarioStore} from "../../src/components/state/store.js";
import {formatComparison, parseComparison} from "../../src/lib/analyses/compare/document.js";
import {confineEdits} from "../../src/lib/analyses/compare/sheet/edit.js";
import {
  applyOption,
  findOption,
  getSelected,
  isHeld,
  listOwnFacts,
  type Sheet,
  updateOption
} from "../../src/lib/analyses/compare/sheet/sheet.js";
import {parseSheet} from "../../src/lib/analyses/compare/sheet/stored.js";
import {listHostingChoices} from "../../src/lib/analyses/designs/candidates/providers.js";
import {createFleet, omitUnchanged} from "../../src/lib/analyses/designs/candidates/settings.js";
import {listArrangements} from "../../src/lib/analyses/designs/options/arrangements.js";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {lockHardware} from "../../src/lib/analyses/hardware/edits.js";
import {getDisplayCurrency} from "../../src/lib/common/text/currency.js";
import {resetHardware} from "../../src/lib/inputs/scenario/chosen-hardware.js";
import {changeExchangeRate} from "../../src/lib/inputs/scenario/exchange-rate.js";
import type {Scenario, ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../src/lib/inputs/scenario/file.js";
import type {ScenarioChanges} from "../../src/lib/inputs/scenario/forms/form.js";
import {removeRegion, renameRegion} from "../../src/lib/inputs/scenario/forms/region-edits.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {listRegionNames} from "../../src/lib/inputs/scenario/region-references.js";
import {
  completeScenario,
  omitFieldsWithNoEffect,
  pickChosenFields,
  resolvePriceBookId,
  resolvePriceBookIds
} from "../../src/lib/inputs/scenario/scenario.js";
import {HYPERVISOR_LICENSE_PRICE_ID as LICENSE, switchToBareMetal} from "../../src/lib/model/cost/licenses.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {catalog} from "../support/library.js";
import {listRedesigns} from "./architecture.js";
import {at, books, context, forecast, getKey, places, plans, prepare, table, today} from "./plans.js";

const MAX_COLUMNS = 6;
const instanceTypes: Record<string, string> = {aws: "m6i.4xlarge", gcp: "n2-standard-16", azure: "Standard_D16s_v5"};

/** The steps that name the layout, the place or the hardware of the selected option. */
const redesigns = ["ownLayout", "lock", "unlock", "pool"];

const complete = (input: ScenarioInput): Scenario => completeScenario(input, catalog);

function describeFleet(input: ScenarioInput): string {
  const {clusters, machines, regions} = complete(input);
  return JSON.stringify([clusters, machines, regions.map(({name, share}) => `${name}:${share.toFixed(4)}`).sort()]);
}

/** Maps the ID of each option that applies to its plan. */
const listPlans = (sheet: Sheet): Map<number, ScenarioInput> =>
  new Map(
    sheet.options.flatMap((option) =>
      applyOption(sheet, option).problem ? [] : [[option.id, applyOption(sheet, option).input] as const]
    )
  );

/** Returns each broken rule with the steps that led to it. */
export function walk(seed: number, steps = 16): string[] {
  const random = randomLcg((seed * 0.6180339887) % 1);
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)] as Item;
  const start = pick(Object.keys(plans));
  const log = [start];
  const broken = new Map<string, string>();
  function check(rule: string, actual: unknown, expected: unknown = true): void {
    if (actual !== expected && !broken.has(rule))
      broken.set(rule, `${rule}: ${log.join(" > ")}\n${actual}\n${expected}`);
  }

  const store = new ScenarioStore(catalog, omitFieldsWithNoEffect(plans[start] ?? {}));
  store.usePriceBooks(books);
  const sheet = () => getSheet(store);
  const listWorking = () => [...listPlans(sheet()).values()];
  const describeDocument = () =>
    JSON.stringify([
      getKey(store.value),
      getKey(store.baseline),
      [...listPlans(sheet())].map(([id, input]) => [id, getKey(input)])
    ]);

  /** Returns whether the store accepts some changes. In the same place, they give what they would without options. */
  function edit(changes: ScenarioChanges): boolean {
    const before = store.value;
    const isOwnOption = isHeld(getSelected(sheet()));
    const alone = new ScenarioStore(catalog, before);
    if (alone.trySet(changes) || store.trySet(changes)) return false;

    const stays = resolvePriceBookId(before) === resolvePriceBookId(alone.value) && !("provider" in changes);
    const isResized = before.classes && ("clusters" in changes || "machines" in changes); // That store has no mix.
    // The user's own option also keeps its hubs, which the check of every step covers.
    const read = (input: ScenarioInput) =>
      isOwnOption
        ? JSON.stringify(
            Object.keys(changes).map((key) =>
              key === "regions" ? listRegionNames(input).sort() : complete(input)[key as keyof Scenario]
            )
          )
        : getKey(input);
    if (stays && !isResized) check("an edit gives the plan that was asked for", read(store.value), read(alone.value));
    return true;
  }

  function keepsOthers(
    rule: string,
    act: () => unknown,
    describe: (input: ScenarioInput) => unknown = getKey,
    except = sheet().selected
  ): void {
    const before = listPlans(sheet());
    act();
    const after = listPlans(sheet());
    for (const [id, input] of before)
      if (id !== except) check(rule, after.has(id) && describe(after.get(id) ?? {}), describe(input));
  }

  function use(changes: ScenarioInput): void {
    if (sheet().options.length < MAX_COLUMNS && store.preview(changes))
      keepsOthers(
        "Use changes no other column",
        () => useVariant(store, {optionId: sheet().selected, changes}, ""),
        getKey,
        -1
      );
  }

  const actions: Record<string, () => unknown> = {
    select() {
      const [{selected}, before] = [sheet(), getKey(store.value)];
      const other = pick(sheet().options).id;
      useVariant(store, {optionId: other}, "");
      useVariant(store, {optionId: selected}, "");
      check("there and back", getKey(store.value), before);
      useVariant(store, {optionId: other}, "");
    },
    layout() {
      const fleet = createFleet(prepare(store.value).input, prepare(store.value).catalog, today);
      const changes = pick(listArrangements(pick(["none", "region"] as const), fleet));
      if (changes) use(omitUnchanged(changes, fleet.scenario));
    },
    place() {
      const {changes, name} = pick(listHostingChoices(store.value, books, catalog).filter(({isLeading}) => isLeading));
      log.push(`(${name})`);
      use(changes);
    },
    ownHubs() {
      const names = listRegionNames(store.value);
      if (!store.value.lockHardware) use({hubs: [...new Set([pick(names), pick(names)])]});
    },
    bareMetal() {
      if (resolvePriceBookId(store.value) === "onprem" && !store.value.lockHardware)
        use({hosts: "new", ...switchToBareMetal(complete(store.value))} as ScenarioInput);
    },
    drag() {
      const {clusters, machines, classes} = complete(store.value);
      const next = Math.min(3_000, Math.round(clusters * (0.6 + random())));
      edit({clusters: next, ...(!classes.length && {machines: Math.round((machines * next) / clusters)})});
    },
    growth() {
      if (!edit(random() < 0.5 ? {to: 2 * complete(store.value).clusters} : {to: undefined, clustersPercent: 35}))
        return;
      check(
        "all columns have one growth",
        new Set(listWorking().map((each) => `${each.to} ${each.clustersPercent}`)).size,
        1
      );
    },
    survive: () => edit({survive: pick(["none", "zone", "region"] as const)}),
    require: () => store.sheet && requireSurvival(store, pick(["none", "management-cluster", "region"] as const)),
    roundTrip: () => edit({maxRttMs: pick([20, 100, "none"] as const)}),
    residency: () => edit({residency: random() < 0.3 ? undefined : [pick(listRegionNames(store.value))]}),
    ownLayout: () => store.value.lockHardware || edit({layout: pick(["multi", "regional"] as const)}),
    offer() {
      const changes = pick<ScenarioInput>([{layout: "regional", survive: "region"}, {centraliseMetrics: true}]);
      if (store.sheet && !store.value.lockHardware && store.preview(changes))
        keepsOthers("an offer changes no column", () => useOffer(store, changes, ""), getKey, -1);
    },
    managedMetrics: () => resolvePriceBookId(store.value) === "aws" && edit({managedMetrics: true}),
    price() {
      const [id, usd] = [pick([LICENSE, "onprem/usd-per-kwh"]), 1 + Math.floor(random() * 300)];
      if ((id === LICENSE && store.value.bareMetal) || !edit({prices: {...store.value.prices, [id]: usd}})) return;
      check(
        "a price reaches every column",
        listWorking().every(({prices, bareMetal}) => prices?.[id] === usd || (id === LICENSE && bareMetal))
      );
    },
    terms() {
      const book = resolvePriceBookId(store.value);
      const [key, value] =
        book === "onprem"
          ? (["ownBook", `book-${log.length}.csv`] as const)
          : (["discountPercent", log.length] as const);
      const readElsewhere = (input: ScenarioInput) => resolvePriceBookId(input) === book || input[key] || "";
      keepsOthers("a discount or a price book stays in its place", () => edit({[key]: value}), readElsewhere);
      check(
        "a discount or a price book reaches its whole place",
        listWorking().every((input) => resolvePriceBookId(input) !== book || input[key] === value)
      );
    },
    racks() {
      const {priceBook, hosts} = complete(store.value);
      if (priceBook === "onprem" && hosts === "new") edit({oneTimeCosts: {racks: 9_000, network: 14_000}});
    },
    rate() {
      const before = getDisplayCurrency(store.value);
      const rate = pick([0.75, 0.85, 0.9]);
      if (before.code === "USD") return edit({currency: {GBP: rate}});
      const readTyped = (input: ScenarioInput) =>
        Math.round((input.oneTimeCosts?.racks ?? 0) * getDisplayCurrency(input).rate);
      const correct = () =>
        store.answer(changeExchangeRate(store.value, before, rate), changeExchangeRate(store.baseline, before, rate));
      return keepsOthers("a corrected rate keeps each typed amount", correct, readTyped, -1);
    },
    rename() {
      const name = pick(listRegionNames(store.value));
      const to = `Site${log.length}`;
      const describe = (input: ScenarioInput) => {
        const {hubs, managedFrom, keptPlacement, regions, pools, residency, regionProviders, placement} =
          complete(input);
        const usd = Math.round(planBom(prepare(input).input, prepare(input).catalog).today.cost?.month.plan ?? 0);
        const names = regions.map((each) => each.name);
        return JSON.stringify([
          usd,
          hubs,
          managedFrom,
          keptPlacement,
          names,
          pools,
          residency,
          regionProviders,
          placement
        ]).replaceAll(to, name);
      };
      keepsOthers(
        "a rename reaches every column and changes nothing else",
        () => store.trySet(renameRegion(name, to, complete(store.value))),
        describe,
        -1
      );
    },
    removeRegion() {
      const names = listRegionNames(store.value);
      if (names.length > 1) edit(removeRegion(pick(names), complete(store.value)));
    },
    provider: () =>
      store.value.regionProviders?.length || edit({provider: pick(["vsphere", "nutanix", "aws", "azure"] as const)}),
    pool: () =>
      store.value.lockHardware ||
      edit({pools: [`platform=${pick([instanceTypes[resolvePriceBookId(store.value)] ?? "16x64", "8x32"])}`]}),
    server: () => store.value.lockHardware || edit({server: [pick(["32x512:7.68TB", "R660=48x768:7.68TB@19000"])]}),
    lock() {
      const {input, catalog: tables} = prepare(store.value);
      if (!input.lockHardware)
        keepsOthers("a lock changes no other column", () => edit(lockHardware(planBom(input, tables), tables)));
    },
    unlock: () =>
      store.value.lockHardware &&
      keepsOthers("unlocking changes no other column", () => edit(resetHardware(complete(store.value)))),
    approve() {
      keepsOthers("an approval changes no other column", () =>
        store.adopt({...approvePlan(forecast(store.value)), owned: undefined}, "Approved.")
      );
      check("an approved plan is the baseline", store.differsFromBaseline, false);
    },
    import() {
      const names = pick([
        listRegionNames(store.value).filter((name) => name in places),
        ["Frankfurt", "Leeds"],
        ["Dublin", "Dallas", "Sydney"]
      ]);
      if (names.length) store.tryImport({...at(...names), classes: table(names, 20 + Math.floor(random() * 60))});
    },
    onlyThis() {
      const days = 10 + log.length;
      keepsOthers("Only this option changes no other column", () => {
        const before = sheet();
        if (edit({prometheusRetentionDays: days}) && store.sheet)
          store.setSheet(confineEdits(before, store.sheet, context));
      });
      check("Only this option keeps the edit", store.value.prometheusRetentionDays, days);
    },
    keep() {
      if (sheet().options.length >= MAX_COLUMNS) return;
      store.setBaseline(store.value);
      const keep = () => {
        edit({headroomPercent: 21 + log.length});
        const wanted = getKey(store.value);
        keepWhatIfAsOption(store, `What-if ${log.length}`);
        check("a kept what-if stays on screen", getKey(store.value), wanted);
      };
      const isOwn = "headroomPercent" in (sheet().options.find(({id}) => id === sheet().selected)?.changes ?? {});
      keepsOthers("a kept what-if leaves the other columns", keep, getKey, isOwn ? sheet().selected : -1);
    },
    name: () =>
      keepsOthers(
        "a name changes no column",
        () => store.setSheet(updateOption(sheet(), pick(sheet().options).id, {name: `Name ${log.length}`})),
        getKey,
        -1
      ),
    removeOption() {
      const {id} = pick(sheet().options);
      if (sheet().options.length > 2)
        keepsOthers("removing an option changes no other", () => deleteOption(store, id, "it"), getKey, id);
    },
    pin: () => store.setBaseline(store.value),
    reset() {
      const {options, baseline} = sheet();
      store.replace(store.baseline);
      check("Reset gives the baseline", getKey(applyOption(sheet()).input), getKey(store.baseline));
      const lost = options.flatMap(({id, changes}) =>
        id === baseline
          ? []
          : Object.keys(changes).filter((cell) => !(cell in (findOption(sheet(), id)?.changes ?? {})))
      );
      // An option gets a missed requirement back if it can meet the baseline's.
      check("Reset overwrites no other option", lost.filter((cell) => cell !== "residency").join(), "");
    },
    undo() {
      const before = describeDocument();
      if (!edit({scrapeSeconds: 31 + log.length})) return;
      store.undo();
      check("Undo restores every column", describeDocument(), before);
    },
    reopen() {
      if (!store.sheet) return;
      const comparison = formatComparison({baseline: undefined, sheet: store.sheet}, catalog);
      const {input} =
        random() < 0.5
          ? parseScenarioQuery(formatScenarioQuery(store.value, catalog, pickChosenFields), catalog)
          : parseScenarioFile(
              formatScenarioFile(pickChosenFields(store.value, catalog), undefined, comparison),
              catalog
            );
      check("the CLI reads the selected plan", getKey(input), getKey(store.value));

      const read = parseSheet(parseComparison(comparison, catalog).sheet, input, context);
      check("a link has no problems", read.problems.join(), "");
      keepsOthers("every column reopens", () => store.reopen(input, store.baseline, read.sheet), getKey, -1);
    }
  };

  const names = [
    ...Object.keys(actions),
    "select",
    "select",
    "select",
    "layout",
    "place",
    "place",
    "drag",
    "price",
    "rate",
    "name",
    "require",
    "residency"
  ];
  for (let step = 0; step < steps; step++) {
    const name = step < 2 ? pick(["layout", "place", "ownHubs"]) : pick(names);
    log.push(name);
    const before = sheet();
    try {
      actions[name]?.();
    } catch (error) {
      if ((error as Error).constructor.name !== "FormError") check("nothing throws", (error as Error).stack);
    }
    store.settle();

    // A rename has its own check, which knows both names.
    const named = name === "reset" ? before.baseline : redesigns.includes(name) ? before.selected : undefined;
    if (name !== "rename") check("an option keeps its architecture", listRedesigns(before, sheet(), named).join(), "");

    const {input, problem} = applyOption(sheet());
    check("the selected column applies", problem, "");
    check("the selected column is the plan on screen", getKey(input), getKey(store.value));
    check("all columns have one fleet", new Set(listWorking().map(describeFleet)).size, 1);
    check(
      "no option has facts of its own",
      sheet()
        .options.flatMap((option) => listOwnFacts(sheet(), option))
        .join(),
      ""
    );
    for (const each of listWorking()) {
      check(
        "no cloud pays for racks",
        resolvePriceBookId(each) === "onprem" || !each.oneTimeCosts?.racks || !store.sheet
      );
      const foreign = Object.entries(instanceTypes).filter(([id]) => !resolvePriceBookIds(each).includes(id as never));
      check(
        "no pool names another cloud's instance",
        !store.sheet || !foreign.some(([, type]) => each.pools?.join().includes(type))
      );
    }
  }
  return [...broken.values()];
}
