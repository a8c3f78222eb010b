import {readdirSync, readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";

interface Entry {
  readonly integrity?: string;
  /** Whether the package ships inside another package's archive, which has its own checksum. */
  readonly inBundle?: boolean;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const {packages} = JSON.parse(readFileSync("package-lock.json", "utf8")) as {packages: Record<string, Entry>};
// The entry with an empty path is Headroom itself.
const entries = Object.entries(packages).filter(([path]) => path !== "");

describe("dependency pinning", () => {
  test("has a checksum for every package that npm ci downloads", () => {
    expect(entries.length).toBeGreaterThan(500);
    const unchecked = entries.filter(([, {integrity, inBundle}]) => !inBundle && !/^sha512-/.test(integrity ?? ""));
    expect(unchecked.map(([path]) => path)).toEqual([]);
  });

  test("locks the optional packages of every operating system", () => {
    const names = entries.flatMap(([, {optionalDependencies = {}}]) => Object.keys(optionalDependencies));
    expect(names.length).toBeGreaterThan(50);
    const isLocked = (name: string) => entries.some(([path]) => path.endsWith(`node_modules/${name}`));
    // Run `npm run lock` to add missing packages.
    expect(names.filter((name) => !isLocked(name))).toEqual([]);
  });

  test("pins every GitHub Action to a commit hash", () => {
    const workflows = readdirSync(".github/workflows").map((file) => readFileSync(`.github/workflows/${file}`, "utf8"));
    const used = [...workflows, readFileSync("action.yml", "utf8")].flatMap((text) =>
      [...text.matchAll(/\buses: *(\S+)/g)].map(([, action = ""]) => action)
    );
    expect(used.length).toBeGreaterThan(5);
    expect(used.filter((action) => !/@[\da-f]{40}$/.test(action))).toEqual([]);
  });
});
