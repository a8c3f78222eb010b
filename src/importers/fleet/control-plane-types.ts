// Recognizes control planes that run as a cloud service or as pods.

import {type Scenario, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {getOptionLabel} from "../../lib/inputs/scenario/link.js";

export type ControlPlaneType = Scenario["hostedControlPlanes"];

const namesByType: Readonly<Record<ControlPlaneType, RegExp>> = {
  hypershift: /hypershift|^hosted(?:cluster|controlplane)/i,
  kamaji: /kamaji/i,
  k0smotron: /k0smotron/i,
  kkp: /kubermatic|\bkkp\b/i,
  managed:
    /managedcontrolplane|^(?:rosa|aro)controlplane|\b(?:aks|eks(?![- ](?:a|d|anywhere|distro)\b)|gke(?! on)|oke)\b/i
};

/** Returns the type of a control plane kind or product name, or `undefined` if it has machines or is unknown. */
export const recognizeControlPlaneType = (name: string): ControlPlaneType | undefined =>
  (Object.keys(namesByType) as ControlPlaneType[]).find((type) => namesByType[type].test(name));

/** Names a type in a sentence, such as "HyperShift" or "managed". */
export const formatControlPlaneType = (type: ControlPlaneType): string =>
  type === "managed" ? type : getOptionLabel(scenarioFields.hostedControlPlanes, type).replace(/.*\(|\)/g, "");

/** Matches the managed services that have no type of their own, and long names. A cloud's name alone implies none. */
const OTHER_EXTERNAL =
  /\b(?:lke|doks|iks)\b|^(?:managed|hosted)$|(?:azure|elastic) ?(?:container|kubernetes) ?service|(?:google|oracle|oci) ?(?:container|kubernetes) ?engine/i;
/** Matches distributions that run on control plane machines, including on-premises editions of managed services. */
const SELF_MANAGED =
  /\b(?:rke[12]?|k3s|kubeadm|talos|eks[- ](?:a|d|anywhere|distro)|gke on|self[- ](?:managed|hosted))\b|rancher ?kubernetes ?engine/i;

export const namesSelfManaged = (name: string): boolean => SELF_MANAGED.test(name);

/** Returns whether a name is that of a managed service or a hosted control plane. */
export const namesExternal = (name: string): boolean =>
  !namesSelfManaged(name) && (recognizeControlPlaneType(name) !== undefined || OTHER_EXTERNAL.test(name));

export const namesControlPlaneKind = (name: string): boolean => namesSelfManaged(name) || namesExternal(name);
