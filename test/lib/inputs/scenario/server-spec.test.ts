import {describe, expect, test} from "vitest";
import {scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseFieldText} from "../../../../src/lib/inputs/scenario/parse.js";

describe("the server setting", () => {
  const read = (text: string) => parseFieldText(scenarioFields.server, text);

  test.each([
    ["R660=32x512:7.68TB@16000", "R660=32x512:7.68TB@16000"],
    ["NX 8170 G9 = 32 x 512 GB : 7.68 tb @ $16000.50", "NX 8170 G9=32x512:7.68TB@16000.5"],
    ["512GB:32 cores", "32x512"],
    ["15.36TB:512GiB", "512GiB:15.36TB"]
  ])("reads %s", (text, standard) => {
    expect(read(text)).toEqual({value: [standard]});
  });

  test.each([
    ["big", /cores, GiB of RAM or TB of SSD/],
    ["32x512:48cores", /once each/],
    ["0x512", /from 1 to 1024 cores, got 0/],
    ["32x512@16000", /cores, RAM and SSD of a server with a name or price/],
    ["32x512:7.68TB@cheap", /price/],
    ["32x512:7.68TB@16,000", /without commas/]
  ])("rejects %s", (text, problem) => {
    expect(read(text)).toEqual({problem: expect.stringMatching(problem)});
  });
});

test.each(["0", "2.5", "dc1:", "dc1:many"])("the server count rejects %s", (text) => {
  expect(parseFieldText(scenarioFields.serverCount, text)).toEqual({problem: expect.stringContaining("whole number")});
});
