import {describe, expect, test} from "vitest";
import {
  findTemplateProblem,
  renderMessage,
  renderMessageParts
} from "../../../../src/lib/common/text/message-template.js";

describe("message templates", () => {
  test("substitute numbers, strings and lists for placeholders", () => {
    const text = "{region} has {clusters} clusters in {zones}.";
    expect(renderMessage(text, {region: "eu", clusters: 1_500, zones: ["a", "b", "c"]})).toBe(
      "eu has 1,500 clusters in a, b and c."
    );
    expect(renderMessage("{names} are left.", {names: [..."abcdef"]})).toBe("a, b, c and 3 more are left.");
    expect(renderMessage("It has no {names or}.", {names: ["a", "b", "c"]})).toBe("It has no a, b or c.");
    expect(() => renderMessage(text, {})).toThrow(
      "no value for the placeholder {region} in: {region} has {clusters} clusters in {zones}."
    );
  });

  test("choose the singular or plural form by count", () => {
    const text = "{clusters cluster is|clusters are} there";
    expect([0, 1, 2].map((clusters) => renderMessage(text, {clusters}))).toEqual([
      "0 clusters are there",
      "1 cluster is there",
      "2 clusters are there"
    ]);
    expect(renderMessage("{names has|have} none", {names: ["eu"]})).toBe("eu has none");
    expect(renderMessage("{names has|have} none", {names: ["eu", "us"]})).toBe("eu and us have none");
  });

  test("omit an optional section if its value is missing", () => {
    const text = "Lengthen the window[, or create {machines machine|machines} at once].";
    expect(renderMessage(text, {machines: 20})).toBe("Lengthen the window, or create 20 machines at once.");
    expect(renderMessage(text, {machines: undefined})).toBe("Lengthen the window.");
    expect(renderMessage(text, {})).toBe("Lengthen the window.");
  });

  test('render the first alternative in "[a|b]" whose placeholders have nonzero values', () => {
    const either = "It runs [for {hours hour|hours}|for ever].";
    expect([renderMessage(either, {hours: 1}), renderMessage(either, {hours: 0})]).toEqual([
      "It runs for 1 hour.",
      "It runs for ever."
    ]);
  });

  test('render "[a&b&c]" as "a, b and c", omitting items whose value is zero', () => {
    const all = "It takes [{nodes node|nodes}&{vcpu} vCPU&{disks disk|disks}].";
    expect(renderMessage(all, {nodes: 3, vcpu: 12, disks: 1})).toBe("It takes 3 nodes, 12 vCPU and 1 disk.");
    expect(renderMessage(all, {nodes: 3, vcpu: 0, disks: 2})).toBe("It takes 3 nodes and 2 disks.");
  });

  test("include a conditional section if its flag is true", () => {
    expect(renderMessage("Enough[{isTight}, but tight].", {isTight: true})).toBe("Enough, but tight.");
  });

  test("label each rendered part with its placeholder name", () => {
    expect(
      renderMessageParts("[{disks} disks, ]{nodes node|nodes} left", (name) => (name === "nodes" ? 22 : undefined))
    ).toEqual([{text: "22", name: "nodes"}, {text: " nodes"}, {text: " left"}]);
  });
});

describe("findTemplateProblem", () => {
  test.each([
    "{clusters cluster is|clusters are} in {regions or}.",
    "It runs [for {hours hour|hours}|forever][ in {region}].",
    "It takes [{nodes node|nodes}&{vcpu} vCPU].",
    "Run kubectl get pods | wc -l"
  ])("accepts %j", (template) => {
    expect(findTemplateProblem(template)).toBe("");
  });

  test.each([
    ["It [supports {clusters}[ with {managers}], limited by|is too small:] {bottleneck}.", /inside another/],
    ["It has {clusters cluster}.", /malformed placeholder/],
    ["It has {clusters.", /malformed placeholder/],
    ["It runs[ in {region}.", /without its partner/],
    ["It runs in {region}].", /without its partner/],
    ["It runs for {time}|forever.", /outside an optional section/]
  ])("rejects %j", (template, problem) => {
    expect(findTemplateProblem(template)).toMatch(problem);
  });
});
