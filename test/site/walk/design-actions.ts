// Defines the steps that change the design, its hardware or its prices.

import {openDrawer} from "../browser.js";
import {readColumns, readTcos} from "../sheet.js";
import {type Action, changePage, changeSetting, clickButton, editHardware, pressSegment} from "./action.js";

const SWITCHES = ".tier-table button.switch";
const METHOD = 'select[aria-label="Sizing method"]';
const OFFERS = ":is(.design-offer, .headline-alert, .lead, .reasons) button.text-link, .pool-alert button";

export const designActions: Readonly<Record<string, Action>> = {
  toggle: {
    weight: 4,
    on: "Overview",
    list: (meeting) => meeting.listEnabled(SWITCHES),
    async run(meeting, name) {
      const toggle = meeting.find(`${SWITCHES}[aria-label="${name}"]`).first();
      const state = await toggle.getAttribute("aria-checked");
      await toggle.click();
      await meeting.lookAtTop();
      // An optional tier has no row while neither the plan nor its baseline has it.
      if (name === "Controllers" && state === "true" && !(await toggle.count())) return;

      meeting.report("dead switch", (await toggle.getAttribute("aria-checked")) === state && `it stays ${state}`);
      meeting.reverse = () => toggle.click();
    }
  },
  method: {
    on: "Overview",
    list: (meeting) => meeting.find(`${METHOD}:enabled`).locator("option:not(:checked)").allTextContents(),
    async run(meeting, name) {
      const old = await meeting.enter(meeting.find(METHOD), name);
      meeting.reverse = () => meeting.enter(meeting.find(METHOD), old);
    }
  },
  hardware: {weight: 3, ...pressSegment("Hardware", "BOM")},
  provider: {
    weight: 3,
    ...changeSetting("#setting-field-infrastructure-provider", [
      "nutanix",
      "vsphere",
      "aws",
      "eks",
      "azure",
      "gcp",
      "metal3",
      "openstack"
    ])
  },
  platform: changeSetting("#setting-field-platform", [
    "cluster-api",
    "argo-cd",
    "flux",
    "nkp-ultimate",
    "rancher",
    "acm"
  ]),
  survive: changeSetting("#setting-field-survive-the-loss-of", ["none", "zone", "management-cluster", "region"]),
  currency: {
    list: () => ["EUR 0.9", "GBP 0.79", "CHF 0.85"],
    async run(meeting, argument) {
      const [code = "", rate = ""] = argument.split(" ");
      await openDrawer(meeting.page);
      await meeting.enter(meeting.findLabeled("Currency code"), code);
      await meeting.enter(meeting.findLabeled("Exchange rate (per 1 USD)"), rate);
    },
    skipsUndo: true
  },
  layout: {
    weight: 2,
    on: "Layouts",
    async list(meeting) {
      await readColumns(meeting.page);
      return (await meeting.listEnabled('.sheet [aria-label^="Use "]')).map((label) => label.replace(/^Use /, ""));
    },
    async run(meeting, name) {
      const promised = (await readTcos(meeting.page))[name] ?? "";
      await meeting.page.getByRole("button", {name: `Use ${name}`, exact: true}).click();
      await meeting.lookAtTop();
      await changePage(meeting.page, "Overview");
      const {tco = 0} = (await meeting.lookAtTop()).figures;
      meeting.report(
        "promise",
        tco > 0 &&
          !promised.includes(tco.toLocaleString("en-US")) &&
          `the TCO is ${tco}, but the column said ${promised}`
      );
    }
  },
  offer: {
    weight: 4,
    on: "Overview",
    list: (meeting) => meeting.reveal("h1").then(() => meeting.listEnabled(OFFERS)),
    run: (meeting, text) => meeting.reveal("h1").then(() => meeting.find(OFFERS, text).first().click())
  },
  pool: editHardware("#nodes .pool-count, #nodes .pool-size"),
  server: editHardware("[id^=buy-server] .pool-count, [id^=buy-server] select"),
  lock: {on: "BOM", ...clickButton("#lock-hardware")},
  approve: {
    weight: 1.5,
    on: "Overview",
    ...clickButton("main button", "Mark as approved"),
    async run(meeting) {
      await meeting.reveal("#layouts");
      await meeting.find("main button", "Mark as approved").click();
      await meeting.find(".toast", "Marked as approved").waitFor();

      const {figures, heading} = await meeting.lookAtTop();
      const {tco = 0} = meeting.before.figures;
      meeting.report("approval", Math.abs(Number(figures.tco) - tco) > 1 && `tco ${tco} -> ${figures.tco}`);
      meeting.report("approval", /order .* now/i.test(heading) && heading);
    },
    setsBaseline: true
  }
};
