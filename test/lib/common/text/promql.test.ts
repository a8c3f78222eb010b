import {describe, expect, test} from "vitest";
import {addLabelMatcher, excludeForwardedSeries} from "../../../../src/lib/common/text/promql.js";

describe("adding a PromQL label matcher", () => {
  test.each([
    ["count(capi_cluster_info)", 'count(capi_cluster_info{c="a"})'],
    ["sum by (name) (rate(workqueue_depth[5m]))", 'sum by (name) (rate(workqueue_depth{c="a"}[5m]))'],
    ['etcd_a{x="y"} / etcd_b', 'etcd_a{c="a", x="y"} / etcd_b{c="a"}'],
    ["sum(up) without (job) > bool 1e3", 'sum(up{c="a"}) without (job) > bool 1e3'],
    ["up and on (job) order_total offset 5m", 'up{c="a"} and on (job) order_total{c="a"} offset 5m'],
    ["a * ignoring (x) group_left (y) job:b:sum", 'a{c="a"} * ignoring (x) group_left (y) job:b:sum{c="a"}'],
    ["max_over_time(increase(up{}[10m])[1h:1m])", 'max_over_time(increase(up{c="a"}[10m])[1h:1m])'],
    ['count({__name__=~"capi_.{1,9}"})', 'count({c="a", __name__=~"capi_.{1,9}"})'],
    ['label_replace(up, "to", "$1", "from", "(.*)")', 'label_replace(up{c="a"}, "to", "$1", "from", "(.*)")'],
    ['up{abc="x", d="y,c=z"}', 'up{c="a", abc="x", d="y,c=z"}']
  ])("adds the matcher to every selector of %s", (query, expected) => {
    expect(addLabelMatcher(query, 'c="a"')).toBe(expected);
  });

  test("keeps a selector that already matches on the label", () => {
    expect(addLabelMatcher('count by (c) ({c!=""}) / up', 'c=""')).toBe('count by (c) ({c!=""}) / up{c=""}');
  });
});

describe("excluding series forwarded from workload clusters", () => {
  test('adds a cluster="" matcher only if metrics are centralized', () => {
    expect(excludeForwardedSeries("up", {centraliseMetrics: true})).toBe('up{cluster=""}');
    expect(excludeForwardedSeries("up", {centraliseMetrics: false})).toBe("up");
  });
});
