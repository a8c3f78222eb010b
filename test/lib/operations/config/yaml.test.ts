import {expect, test} from "vitest";
import {renderObjectTemplate} from "../../../../src/lib/operations/config/yaml.js";

test("filledIn(template) puts values, lists and phrases in their places, and takes out what has none", () => {
  const template = {
    replicas: "((count))",
    args: ["query", "((flags))"],
    name: "mc-((count))",
    shards: "((shards))",
    "((if large))": {tier: "((if small: tiny))((if large: ((count)) nodes))"},
    "((if small))": {tier: "small"},
    empty: {}
  };
  const places = {count: 2, flags: ["--a", "--b"], shards: undefined, large: true, small: false};
  expect(renderObjectTemplate(template, places)).toEqual({
    replicas: 2,
    args: ["query", "--a", "--b"],
    name: "mc-2",
    tier: "2 nodes",
    empty: {}
  });
  expect(renderObjectTemplate([{"((if small))": {kind: "Service"}}, "((flags))"], places)).toEqual(["--a", "--b"]);
  const pods = [{pod: "a"}, {pod: "b"}];
  expect(renderObjectTemplate([{"((each pods))": {name: "((pod))-((count))"}}], {...places, pods})).toEqual([
    {name: "a-2"},
    {name: "b-2"}
  ]);
  expect(() => renderObjectTemplate("((other))", places)).toThrow("no value for ((other))");
});
