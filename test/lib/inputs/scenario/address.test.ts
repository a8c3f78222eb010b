import {range} from "d3-array";
import {describe, expect, test} from "vitest";
import {formatAddress, parseAddress} from "../../../../src/lib/inputs/scenario/address.js";

const long = `?name=Zürich&d.reason=${range(2_000).join("+")}`;
const toUrl = (address: string) => new URL(`https://example.org/${address}`);

describe("an address", () => {
  test("keeps a short query readable", () => {
    expect(formatAddress("?clusters=5", "#have")).toBe("?clusters=5#have");
  });

  test.each(["", "#limits:etcd-db"])("keeps a long query out of the request, with anchor %j", (anchor) => {
    const url = toUrl(formatAddress(long, anchor));
    expect(url.search.length).toBeLessThan(30);
    expect(parseAddress(url)).toEqual({query: long, anchor});
  });

  test("accepts an appended anchor", () => {
    expect(parseAddress(toUrl(`${formatAddress(long)}#have`))).toEqual({query: long, anchor: "#have"});
  });

  test("accepts a parameter that a mail program put first", () => {
    const url = toUrl(formatAddress(long).replace("?", "?utm_source=mail&"));
    expect(parseAddress(url).query).toBe(`${long}&utm_source=mail`);
  });

  test.each(["&a=1", "%26a=1"])("is refused if it inflates to 500,000 times %s", (parameter) => {
    const url = toUrl(formatAddress(`?clusters=5${parameter.repeat(500_000)}`));
    expect(parseAddress(url)).toMatchObject({query: undefined, isTooLarge: true});
  });

  test.each([15, 40, -20])("has no query if it is cut off at %i", (end) => {
    expect(parseAddress(toUrl(formatAddress(long).slice(0, end))).query).toBeUndefined();
  });
});
