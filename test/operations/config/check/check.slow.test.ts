import {describe, expect, test} from "vitest";
import {stringify} from "yaml";
import {validateFlagsAndServiceAccounts} from "../../../../src/operations/config/check/check.js";
import {newest, tables} from "../../../support/config-context.js";
import {everyFile, fleetContextFor} from "../../../support/fleet-context.js";

const check = (text: string, versions = {}) => validateFlagsAndServiceAccounts(text, {...newest, ...versions}, tables);

/** Returns the Deployments with the flags that a patch script gives them, because the check reads no shell. */
function toDeployments(script: string): string {
  return script
    .split(/^patch_manager /m)
    .slice(1)
    .map((call) => {
      const [, name, container] = call.split(" ");
      const args = call.match(/(?<=^ +)--\S+/gm) ?? [];
      return stringify({
        kind: "Deployment",
        metadata: {name},
        spec: {template: {spec: {containers: [{name: container, args}]}}}
      });
    })
    .join("---\n");
}

describe("flag check: findings", () => {
  test("finds no invalid flags in the generated configuration", () => {
    for (const provider of ["nutanix", "aws", "metal3"] as const) {
      const fleet = {clusters: 400, machines: 9_000, layout: "sharded", provider, syncPeriodMin: 30} as const;
      const context = fleetContextFor(fleet, {capi: "v1.9"});
      let flags = 0;
      for (const {path, text, values} of everyFile(context)) {
        const {findings, checked} = validateFlagsAndServiceAccounts(
          path.endsWith("patch-controllers.sh") ? toDeployments(text) : text,
          context.versions,
          tables
        );
        expect([path, findings.filter(({problem}) => problem !== "not-listed")]).toEqual([path, []]);
        flags += checked.reduce((sum, entry) => sum + entry.flags, 0);
        const isSet = values.some(({name, isDefault}) => name.startsWith("--") && !isDefault);
        if (isSet && /^(?:kubeadm|etcd|controllers|shards)\//.test(path))
          expect([path, checked.length > 0]).toEqual([path, true]);
      }
      expect(flags).toBeGreaterThan(50);
    }
  });

  test("handles very long or malformed input without hanging or reporting errors", () => {
    const spaces = " ".repeat(80_000);
    const texts = [spaces, `kind:${spaces}ServiceAccount`, `- kind: ${spaces}\n  name: a`, `--a=${"<".repeat(80_000)}`];
    const repeated = [
      "'",
      '"',
      "$(",
      "{{",
      "${",
      "[",
      "--a ",
      "--a=",
      '--a="',
      "- - ",
      "a: ",
      "--a\n",
      "x:\n",
      "{a: ",
      "{a: [",
      '{a: "',
      "[{a: b},\n "
    ];
    for (const text of [...texts, ...repeated.map((piece) => piece.repeat(10_000))]) expect(check(text).wrong).toBe(0);
    expect(check("__proto__:\n  args: [--a]\nconstructor:\n  extraArgs: [--b]\ntoString-arg: [c=1]\n").wrong).toBe(0);
  });
});
