// Defines the steps that change the fleet: its size, growth and table.

import {range} from "d3-array";
import {choosePreset, openFleetTable} from "../browser.js";
import {type Action, changeSetting} from "./action.js";
import type {Meeting} from "./meeting.js";

const scale = (value = 1, factors: readonly number[]) =>
  factors.map((factor) => Math.max(1, Math.round(value * factor)));

const typeInto =
  (id: string): Action["run"] =>
  async (meeting, count) => {
    const machines = await meeting.find("#field-machines").inputValue();
    const old = await meeting.enter(meeting.find(id), count);
    // Machines and then clusters are typed as one fleet, so going back takes both counts too.
    const isPair = id !== "#field-machines" && meeting.steps.at(-2)?.startsWith("machines ");
    meeting.reverse = async () => {
      await meeting.enter(meeting.find(id), old);
      if (isPair) await meeting.enter(meeting.find("#field-machines"), machines);
    };
  };

async function inTable<Result>(meeting: Meeting, work: () => Promise<Result>): Promise<Result> {
  await openFleetTable(meeting.page);
  await meeting.find(".fleet-rows").waitFor();
  const result = await work();
  await meeting.findLabeled("Close the fleet table").click();
  return result;
}

const cellEdits: Readonly<Record<string, readonly string[]>> = {
  Clusters: ["+50%", "40"],
  Workers: ["+50%", "8"],
  Growth: ["40%", "none"],
  Region: ["Lisbon"]
};

export const fleetActions: Readonly<Record<string, Action>> = {
  clusters: {
    weight: 3,
    list: ({now}) => scale(now.figures.clusters, [0.3, 0.5, 0.8, 1.25, 1.5, 2]).filter((count) => count <= 6_000),
    run: typeInto("#field-workload-clusters")
  },
  machines: {
    list: ({now: {figures}}) =>
      scale(figures.machines, [0.7, 1.3, 2]).filter((count) => count > 4 * Number(figures.clusters) && count < 150_000),
    run: typeInto("#field-machines")
  },
  drag: {
    weight: 3,
    list: () => ["clusters 0.15", "clusters 0.3", "clusters 0.6", "clusters 0.8", "machines 0.25", "machines 0.7"],
    async run(meeting, argument) {
      const [name = "", share] = argument.split(" ");
      const index = name === "clusters" ? 0 : 1;
      const slider = meeting.find(".slider [type=range]").nth(index);
      await slider.scrollIntoViewIfNeeded();
      const {x = 0, y = 0, width = 0, height = 0} = (await slider.boundingBox()) ?? {};
      const from = await slider.evaluate(({value, min, max}: HTMLInputElement) => (+value - +min) / (+max - +min));
      const {mouse} = meeting.page;
      await mouse.move(x + 9 + (width - 18) * from, y + height / 2);
      await mouse.down();
      await mouse.move(x + 9 + (width - 18) * Number(share), y + height / 2, {steps: 3});
      await mouse.up();
      await mouse.move(0, 0);
      await meeting.leaveControl();

      // A slider has stops, so the way back to an exact count is to type it.
      const old = String(meeting.before.figures[name]);
      meeting.reverse = () => meeting.enter(meeting.find(".slider [type=text]").nth(index), old);
    },
    skipsUndo: true // A pause in a drag is an undo step, and a busy machine makes pauses.
  },
  tier: {
    list: () => ["Small", "Medium", "Large", "XL"],
    run: ({page}, label) => choosePreset(page, label),
    setsBaseline: true
  },
  growth: changeSetting('input[aria-label^="Growth rate"]', [0, 10, 35, 50]),
  "growth-model": changeSetting("#setting-field-growth-model", ["compound", "target", "linear"]),
  cell: {
    weight: 4,
    async list(meeting) {
      const labels = await inTable(meeting, () => meeting.listEnabled(".fleet-table input:not([readonly])"));
      return labels.flatMap((label) => cellEdits[label.replace(/.*: /, "")]?.map((text) => `${label}=${text}`) ?? []);
    },
    async run(meeting, argument) {
      const [label = "", text = ""] = argument.split("=");
      const enter = (value: string) => inTable(meeting, () => meeting.enter(meeting.findLabeled(label), value));
      const old = await enter(text);
      // A total scales its rows to whole clusters, and the workers are a rounded average.
      if (/(?<!total): (Clusters|Growth)$/i.test(label)) meeting.reverse = () => enter(old);
    }
  },
  "add-row": {run: (meeting) => inTable(meeting, () => meeting.find(".fleet-table button", "Add row").click())},
  "remove-row": {
    list: (meeting) => inTable(meeting, () => meeting.listEnabled(".fleet-table .remove")),
    run: (meeting, label) => inTable(meeting, () => meeting.findLabeled(label).click())
  },
  import: {
    list: () => [40, 240],
    run: (meeting, count) =>
      inTable(meeting, async () => {
        const rows = range(Number(count)).map(
          (i) => `cluster-${i},${i % 3 ? "Frankfurt" : "Dublin"},3,${i % 4 ? 6 : 40}`
        );
        const buffer = Buffer.from(["name,region,control plane nodes,workers", ...rows].join("\n"));
        await meeting.page
          .getByLabel("Cluster profiles file")
          .setInputFiles({name: "clusters.csv", mimeType: "text/csv", buffer});
        await meeting.findLabeled("Count row 2").click();
        await meeting.find("dialog.import-preview button.primary").click();
      })
  }
};
