import {expect, test} from "vitest";
import {versionsFor} from "../../../../src/lib/operations/config/versions.js";
import {plan} from "../../../../src/lib/plan/plan.js";
import {kubernetesVersions, tables} from "../../../config-context.js";
import {catalog} from "../../../library.js";

const {scenario} = plan({}, catalog);

test("versionsFor(nothing chosen) takes the etcd that kubeadm installs: v3.5 to Kubernetes v1.33, v3.6 from v1.34 on", () => {
  const etcdOf = (kubernetes: string) => versionsFor(scenario, {kubernetes}, tables).etcd;
  expect(kubernetesVersions.map(etcdOf)).toEqual([
    "v3.5",
    "v3.5",
    "v3.5",
    "v3.5",
    "v3.5",
    "v3.6",
    "v3.6",
    "v3.6",
    "v3.7"
  ]);
  expect(versionsFor(scenario, {}, tables)).toMatchObject({etcd: "v3.6", kubernetes: "v1.36", infrastructure: "capx"});
});

test("versionsFor(metal3) has the operator that CAPM3 is built with, and versionsFor(in-memory) none of a provider", () => {
  const of = (input: Parameters<typeof plan>[0]) => versionsFor(plan(input, catalog).scenario, {}, tables);
  expect(of({provider: "metal3"})).toMatchObject({provider: "v1.13", bmo: "v0.13", infrastructure: "capm3"});
  expect(of({provider: "metal3", providerVersion: "v1.8"})).toMatchObject({provider: "v1.8", bmo: "v0.8"});
  expect(of({provider: "aws"})).toMatchObject({provider: "v2.13", infrastructure: "capa"});
  expect(of({provider: "in-memory"})).toMatchObject({provider: "", infrastructure: "capd"});
  expect(of({provider: "in-memory", capiVersion: "v1.9"})).toMatchObject({provider: "", infrastructure: "capim"});
});
