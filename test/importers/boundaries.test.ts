import {describe, expect, test} from "vitest";
import {exceedsYamlItemLimit} from "../../src/lib/common/text/yaml-size.js";
import {parseClusterList} from "../support/cluster-list.js";
import {operations} from "../support/library.js";

const read = (text: string) =>
  parseClusterList(text, operations).value.map((row) => [row.name, row.controlPlaneMachines, row.workers]);

describe("long YAML", () => {
  test.each([
    ["", "- name: a\n  tags:\n  - x\n  - y\n  note: |\n    - z\n", ""],
    ["items:\n", "  - {name: a, workers: 3}\n", ""],
    ["items: [", "{name: 'a,b', tags: [1, 2]}, ", "]"],
    ["", "---\nname: a\n", ""]
  ])("counts the items of %j %j", (start, item, end) => {
    expect([5, 6].map((count) => exceedsYamlItemLimit(start + item.repeat(count) + end, 5))).toEqual([false, true]);
  });

  test("is refused before the rest is parsed", () => {
    expect(() => read(`${"- name: a\n".repeat(50_001)}- "`)).toThrow("at most 50,000 rows");
  });
});

describe("JSON among other content", () => {
  const list = '[{"name": "a", "workers": 4}]';
  test.each([
    `{"errors": [], "data": {"tags": [{"x": 1}], "clusters": ${list}}}`,
    `$ curl\n${list}user@host:~$`,
    `{"level": "info"}${list}\n[2026-01-01 09:00] done`,
    `RESP BODY: ${list}`
  ])("reads %j", (text) => {
    expect(read(text)).toEqual([["a", 3, 4]]);
  });

  test("reports further pages", () => {
    expect(parseClusterList(`{"clusters": ${list}, "links": [{"rel": "next"}]}`, operations).notes[0]).toContain(
      "more pages"
    );
  });

  test("refuses to choose between two lists", () => {
    expect(() => read(`{"live": ${list}, "deleted": ${list}}`)).toThrow("live, deleted");
  });
});

test.each(["shop", "billing"])("separates headings one space apart above %s", (name) => {
  const cell = name.padEnd(8);
  expect(read(`CLUSTER NODEGROUP  DESIRED CAPACITY\n${cell}web        6\n${cell}jobs       4`)).toEqual([
    [name, 0, 10]
  ]);
});

test("takes the control plane type from each row's provider", () => {
  expect(read("name,provider,nodes\na,Azure Container Service,3\nb,rke2,8\nc,EKS Anywhere,5\nd,Azure,4")).toEqual([
    ["a", 0, 3],
    ["b", 3, 5],
    ["c", 3, 2],
    ["d", 3, 1]
  ]);
});
