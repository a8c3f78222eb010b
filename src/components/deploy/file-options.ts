// Creates the inputs that select which configuration files are generated.

import {MINOR_VERSION} from "../../lib/inputs/catalog/versions.js";
import {listManagementClusterDemands} from "../../lib/model/plan/hardware.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {canUseExternalEtcd, OPTIONAL_FILE_GROUPS} from "../../operations/config/optional-files.js";
import type {DeploymentConfigTables} from "../../operations/config/tables.js";
import {
  getDefaultComponentVersion,
  listSelectableVersions,
  type SelectedComponentVersions,
  type VersionSelectableComponent
} from "../../operations/config/versions.js";
import {el} from "../dom.js";
import {readQuery} from "../state/address.js";
import {setUrlParameter, syncInputWithUrl} from "../state/url-parameters.js";

export interface ConfigGenerationFormValues {
  /** Whether to generate only the sizing overlays for an existing installation, instead of a full configuration. */
  readonly isSizingOnly: boolean;
  readonly versions: SelectedComponentVersions;
  /** The id of the management cluster that the generated configuration files are sized for. */
  readonly managementCluster: string;
}

const SIZING_OUTPUT = "Sizing overlays";

type Input<Value> = HTMLElement & {value: Value};

/**
 * Creates the input that selects which files to generate (a full configuration or only sizing overlays), for which
 * Kubernetes and etcd versions, and for which management cluster. The URL stores the choices.
 */
export function createConfigGenerationForm(
  plan: Plan,
  tables: DeploymentConfigTables
): Input<ConfigGenerationFormValues> {
  const versionSelect = (component: VersionSelectableComponent, label: string) => {
    const initial = getDefaultComponentVersion(tables, component, {}, plan.scenario.capiVersion);
    const known = listSelectableVersions(tables, component);
    // An unknown version in a link stays selected, so that it is refused instead of replaced.
    const linked = new URLSearchParams(readQuery()).get(`c.${component}`);
    const options = linked && MINOR_VERSION.test(linked) && !known.includes(linked) ? [...known, linked] : known;
    return syncInputWithUrl(`c.${component}`, labeledSelect(label, options.toReversed(), initial));
  };
  const output = syncInputWithUrl("c.output", labeledSelect("Output", [SIZING_OUTPUT, "Full stack"], SIZING_OUTPUT));
  const kubernetes = versionSelect("kubernetes", "Kubernetes");
  const etcd = versionSelect("etcd", "etcd");
  const ids = listManagementClusterDemands(plan).map(({id}) => id);
  const sizedFor = syncInputWithUrl("c.for", labeledSelect("Sized for", ids, plan.selectedClusterId));

  const root = el("div", "row file-target", output, kubernetes, etcd, ids.length > 1 && sizedFor);
  const get = (): ConfigGenerationFormValues => ({
    isSizingOnly: output.value === SIZING_OUTPUT,
    versions: {kubernetes: kubernetes.value, etcd: etcd.value},
    managementCluster: sizedFor.value
  });
  return Object.defineProperty(root, "value", {get}) as typeof root & Input<ConfigGenerationFormValues>;
}

/** Creates a labeled drop-down menu. Setting its `value` to anything other than one of its options has no effect. */
function labeledSelect(label: string, values: readonly string[], initial: string): Input<string> {
  const options = values.map((value) => new Option(value, value, false, value === initial));
  const menu = el("select", {"aria-label": label}, options);
  const root = el("label", "", `${label} `, menu);
  return Object.defineProperty(root, "value", {
    get: () => menu.value,
    set(value: string) {
      if (values.includes(value)) menu.value = value;
    }
  }) as typeof root & Input<string>;
}

/** Creates a checkbox for each optional file group. Its value, which the URL stores, lists the checked groups. */
export function createOptionalConfigFileCheckboxes(plan: Plan): Input<string[]> {
  const groups = OPTIONAL_FILE_GROUPS.filter(({name}) => name !== "external-etcd" || canUseExternalEtcd(plan));
  const labels = groups.map(({name, about}) => el("label", "", el("input", {type: "checkbox", value: name}), about));
  const root = el("div", "optional-files", labels);
  const get = () => Array.from(root.querySelectorAll<HTMLInputElement>(":checked"), ({value}) => value);
  const linked = new URLSearchParams(readQuery()).get("c.with")?.split(",") ?? [];
  for (const box of root.querySelectorAll("input")) box.checked = linked.includes(box.value);
  root.addEventListener("change", () => setUrlParameter("c.with", get().join()));
  return Object.defineProperty(root, "value", {get}) as typeof root & Input<string[]>;
}
