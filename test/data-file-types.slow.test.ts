import {readdirSync, readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {findTypeErrors} from "../scripts/page-types.js";

const read = (path: string) => readFileSync(`src/${path}`, "utf8");
const readCatalogField = (file: string, field: string) =>
  `import {FileAttachment} from "observablehq:stdlib";
  export const value: string = (await FileAttachment("../data/${file}.json").json()).${field};`;

const errors = findTypeErrors({
  "components/correct.ts": readCatalogField("catalog", "version"),
  "components/wrong-field.ts": readCatalogField("catalog", "vintage"),
  "components/wrong-file.ts": readCatalogField("inventory", "version"),
  "data/correct.ts": read("data/lists.json.ts"),
  "data/wrong-field.ts": read("data/lists.json.ts").replace("({headings,", "({titles: headings,"),
  "pages/correct.md": read("pages/targets.md"),
  "pages/wrong-field.md": `${read("pages/targets.md")}\n\${tables.vintage}\n`,
  "pages/wrong-file.md": read("pages/targets.md").replace("catalog.json", "search.json")
}).split("\n");

describe("the types of the site's data files", () => {
  test("accept a correct loader, component and page", () => {
    expect(errors.filter((line) => /^\S/.test(line) && !line.includes("/wrong-"))).toEqual([]);
  });

  test.each([
    ["components/wrong-field", "vintage"],
    ["components/wrong-file", "inventory"],
    ["data/wrong-field", "titles"],
    ["pages/wrong-field", "vintage"],
    ["pages/wrong-file", "parameter of type 'Catalog'"]
  ])("reject %s", (file, cause) => {
    expect(errors.find((line) => line.startsWith(file))).toContain(cause);
  });

  test.each(readdirSync("src/data").filter((file) => file.endsWith(".json.ts")))("bind %s to its own name", (file) => {
    expect(read(`data/${file}`)).toContain(`writeDataFile<"${file.replace(".json.ts", "")}">(`);
  });
});
