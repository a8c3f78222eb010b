import {sum} from "d3-array";
import {JSDOM} from "jsdom";
import {describe, expect, test} from "vitest";
import {buildArchitectureDiagram} from "../../../src/lib/analyses/bom/architecture.js";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {USD} from "../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {renderArchitectureSvg} from "../../../src/lib/outputs/architecture-svg.js";
import {onprem} from "../../support/priced.js";
import {xlOnNkp as xl} from "../../support/xl.js";

/** Returns the diagram as an XML parser reads it. The parser throws if the file is not well formed. */
function renderSvg(input: ScenarioInput): Element {
  const planned = plan(input, onprem);
  const svg = renderArchitectureSvg(
    buildArchitectureDiagram(withoutOrder(planned), buildBom(planned, {currency: USD})),
    withoutOrder(planned)
  );
  return new JSDOM(svg, {contentType: "image/svg+xml"}).window.document.documentElement;
}

const listLabels = (svg: Element) => [...svg.querySelectorAll("text")].map(({textContent}) => textContent);

describe("architecture diagram SVG", () => {
  test("labels the fleet-wide services, every region and every management cluster", () => {
    const names = ["Global tier", "Thanos", "us-west", "us-east", "eu", "mc1", "mc3"];
    expect(listLabels(renderSvg(xl))).toEqual(expect.arrayContaining(names));
  });

  test("draws every VM as a square or includes it in a printed count", () => {
    const svg = renderSvg(xl);
    const legendEntries = listLabels(svg).filter((text) => /: \d+ × /.test(text ?? "")).length;
    const squares = svg.querySelectorAll('rect[width="12"]').length;
    // A large pool is drawn as one square with a count, such as "×26".
    const countedVms = sum(listLabels(svg), (text) => Number(/^× ?(\d+)$/.exec(text ?? "")?.[1] ?? 1) - 1);
    expect(squares - legendEntries + countedVms).toBe(plan(xl, onprem).provisioned?.totals.instances.plan);
  });

  test("escapes XML special characters in a region name", () => {
    const name = `R&D <"lab">`;
    expect(listLabels(renderSvg({clusters: 15, regions: [{name, share: 1}]}))).toContain(name);
  });

  test("stays small enough for a presentation slide with 200 management clusters", () => {
    const svg = renderSvg({...xl, managementClusters: 200});
    expect(Number(svg.getAttribute("height"))).toBeLessThan(Number(svg.getAttribute("width")));
    expect(svg.outerHTML).not.toMatch(/NaN|undefined/);
  });
});
