// Validates any generated manifest against the schema for its kind.

import {ApplicationSet} from "@kubernetes-models/argo-cd/argoproj.io/v1alpha1/ApplicationSet";
import {AppProject} from "@kubernetes-models/argo-cd/argoproj.io/v1alpha1/AppProject";
import {PodMonitor} from "@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/PodMonitor";
import {Prometheus} from "@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/Prometheus";
import {PrometheusRule} from "@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/PrometheusRule";
import {ServiceMonitor} from "@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/ServiceMonitor";
import {Deployment} from "kubernetes-models/apps/v1/Deployment";
import {StatefulSet} from "kubernetes-models/apps/v1/StatefulSet";
import {CronJob} from "kubernetes-models/batch/v1/CronJob";
import {FlowSchema} from "kubernetes-models/flowcontrol.apiserver.k8s.io/v1/FlowSchema";
import {PriorityLevelConfiguration} from "kubernetes-models/flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration";
import {ClusterRole} from "kubernetes-models/rbac.authorization.k8s.io/v1/ClusterRole";
import {ClusterRoleBinding} from "kubernetes-models/rbac.authorization.k8s.io/v1/ClusterRoleBinding";
import {ConfigMap} from "kubernetes-models/v1/ConfigMap";
import {Namespace} from "kubernetes-models/v1/Namespace";
import {Secret} from "kubernetes-models/v1/Secret";
import {Service} from "kubernetes-models/v1/Service";
import {ServiceAccount} from "kubernetes-models/v1/ServiceAccount";
import {crdProblem} from "../crds/crd-problem.js";
import {componentProblem, jsonPatchProblem, nameReferenceProblem} from "./component-schemas.js";
import {unreadField} from "./unread-field.js";

/** The fields that all Kubernetes objects share. */
interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata?: {readonly name?: string};
}

/** Kinds with a published schema. */
const published = {
  "argoproj.io/v1alpha1": {ApplicationSet, AppProject},
  "monitoring.coreos.com/v1": {PodMonitor, Prometheus, PrometheusRule, ServiceMonitor},
  "apps/v1": {Deployment, StatefulSet},
  "batch/v1": {CronJob},
  "flowcontrol.apiserver.k8s.io/v1": {FlowSchema, PriorityLevelConfiguration},
  "rbac.authorization.k8s.io/v1": {ClusterRole, ClusterRoleBinding},
  v1: {ConfigMap, Namespace, Secret, Service, ServiceAccount}
} as const;
type Model = {readonly prototype: {validate(): void}};

const models = new Map<string, Model>(
  Object.entries(published).flatMap(([version, kinds]) =>
    Object.entries(kinds).map(([kind, model]) => [`${version} ${kind}`, model as unknown as Model] as const)
  )
);

/** Returns a document's validation error, or undefined if it is valid. A kind without a schema is an error. */
export function manifestProblem(document: unknown): string | undefined {
  if (Array.isArray(document)) return jsonPatchProblem(document);
  if (!isManifest(document)) return nameReferenceProblem(document);
  const {apiVersion, kind} = document;
  const Model = models.get(`${apiVersion} ${kind}`);
  if (Model) return validateWithModel(Model, withClaimKind(document));
  if (apiVersion.startsWith("clusterctl.")) return componentProblem(document);
  return /(^|\.)(cluster\.x-k8s|velero|cert-manager|coreos)\.(io|com)\//.test(apiVersion)
    ? crdProblem(document)
    : componentProblem(document);
}

function isManifest(document: unknown): document is Manifest {
  return typeof document === "object" && document !== null && "apiVersion" in document && "kind" in document;
}

/** The library takes a Prometheus volume claim template for a resource. The real CRD requires no kind there. */
function withClaimKind(document: Manifest & {spec?: {storage?: {volumeClaimTemplate?: object}}}): Manifest {
  const copy = structuredClone(document);
  Object.assign(copy.spec?.storage?.volumeClaimTemplate ?? {}, {
    apiVersion: document.apiVersion,
    kind: "EmbeddedPersistentVolumeClaim"
  });
  return copy;
}

function validateWithModel(Model: Model, document: Manifest): string | undefined {
  try {
    const unknown = unreadField(document, (watched) => Model.prototype.validate.call(watched));
    if (unknown !== undefined) return `${document.kind} has no field ${unknown}`;
    return document.metadata?.name ? undefined : "has no name";
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
