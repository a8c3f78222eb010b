import {describe, expect, test} from "vitest";
import {renderParsedYamlTemplate} from "../../../src/operations/config/template-renderer.js";

describe("object templates", () => {
  const parameters = {count: 2, flags: ["--a", "--b"], shards: undefined, large: true, small: false};

  test("substitute values, lists and conditional text, and drop undefined values", () => {
    const template = {
      replicas: "((count))",
      args: ["query", "((flags))"],
      name: "mc-((count))",
      shards: "((shards))",
      "((if large))": {tier: "((if small: tiny))((if large: ((count)) nodes))"},
      "((if small))": {tier: "small"},
      empty: {}
    };
    expect(renderParsedYamlTemplate(template, parameters)).toEqual({
      replicas: 2,
      args: ["query", "--a", "--b"],
      name: "mc-2",
      tier: "2 nodes",
      empty: {}
    });
  });

  test("drop a list item whose condition is false", () => {
    expect(renderParsedYamlTemplate([{"((if small))": {kind: "Service"}}, "((flags))"], parameters)).toEqual([
      "--a",
      "--b"
    ]);
  });

  test("repeat the body of an `each` loop for every list item", () => {
    const pods = [{pod: "a"}, {pod: "b"}];
    expect(renderParsedYamlTemplate([{"((each pods))": {name: "((pod))-((count))"}}], {...parameters, pods})).toEqual([
      {name: "a-2"},
      {name: "b-2"}
    ]);
  });

  test("reject an unknown placeholder", () => {
    expect(() => renderParsedYamlTemplate("((other))", parameters)).toThrow("no value for ((other))");
  });
});
