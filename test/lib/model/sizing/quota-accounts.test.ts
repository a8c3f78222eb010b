import {describe, expect, test} from "vitest";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";

// The fleet has 601 clusters, including its management cluster.
describe("accounts as an alternative to a quota increase", () => {
  test.each([
    ["aws/vpcs", 5, 151], // The default VPC leaves four per account.
    ["aws/vpcs", 100, 7],
    ["aws/elastic-ips", 5, 601], // A cluster's three addresses cannot span accounts.
    ["aws/vpcs", 500, undefined],
    ["aws/vcpu", 5, undefined] // No cluster fits.
  ])("%s at %i requires %s", (id, quota, accounts) => {
    const {quotas} = plan({clusters: 600, provider: "aws", layout: "single", quota: {[id]: quota}}, catalog);
    expect(quotas.filter((row) => row.id === id).map((row) => row.accounts)).toEqual([accounts]);
  });
});
