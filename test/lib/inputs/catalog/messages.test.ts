import {readdirSync, readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {fieldKeys} from "../../../../src/lib/inputs/scenario/fields.js";
import {catalog, verify} from "../../../support/library.js";

const {noticeTexts} = catalog;
const sentences = [...catalog.sentences, ...verify().sentences];

const code = readdirSync("src", {recursive: true, encoding: "utf8"})
  .filter((file) => /\.(ts|md)$/.test(file))
  .map((file) => readFileSync(`src/${file}`, "utf8"))
  .join("\n");

describe("message catalog", () => {
  test("has no unused messages", () => {
    const isUsed = (id: string) => code.includes(`"${id}"`) || code.includes(`\`${id.replace(/\/.*/, "/")}\${`);
    expect([...noticeTexts, ...sentences].map(({id}) => id).filter((id) => !isUsed(id))).toEqual([]);
  });

  test("defines every message ID that the source code uses", () => {
    const known = new Set([...noticeTexts, ...sentences].map(({id}) => id));
    const referencedIds = [...code.matchAll(/\b(?:formatMessage|createNotice)\(\s*\w+,\s*"([^"]+)"/g)].map(
      ([, id = ""]) => id
    );
    expect(referencedIds.length).toBeGreaterThan(0);
    expect(referencedIds.filter((id) => !known.has(id))).toEqual([]);
  });

  test("refers only to existing scenario fields in its warnings and notes", () => {
    const known = new Set<string>(["", ...fieldKeys]);
    expect(noticeTexts.filter(({field}) => !known.has(field))).toEqual([]);
  });
});
