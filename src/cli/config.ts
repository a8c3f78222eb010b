// Implements `headroom config`, which generates configuration files, diffs them, or validates component flags.

import {buildActionPlan, formatActionWithDeadlineAndReason} from "../lib/analyses/growth/actions.js";
import {forecastGrowth} from "../lib/analyses/growth/forecast.js";
import {formatCount} from "../lib/common/text/format.js";
import {withErrorPrefix} from "../lib/common/text/parse.js";
import {toFlagName} from "../lib/inputs/scenario/fields.js";
import {applyOverrides} from "../lib/inputs/scenario/overrides/apply.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {specifiesGrowth, withFleetSize} from "../lib/model/fleet/projection.js";
import {planBom, sizeForDeployment} from "../lib/model/plan/bom-plan.js";
import {listManagementClusterDemands} from "../lib/model/plan/hardware.js";
import {toJsonForm} from "../lib/outputs/released/scenario-json.js";
import {type VersionsToValidateAgainst, validateFlagsAndServiceAccounts} from "../operations/config/check/check.js";
import type {OutputFileReader} from "../operations/config/config-file.js";
import type {ConfigAndAlertGenerationInputs, TargetComponentVersions} from "../operations/config/context.js";
import {diffConfigFiles, generateConfigFiles} from "../operations/config/files.js";
import {listConfigNotices, listSizingOnlyConfigNotices} from "../operations/config/notices.js";
import {canUseExternalEtcd, OPTIONAL_FILE_GROUP_NAMES} from "../operations/config/optional-files.js";
import {generateSizingOnlyConfigFiles} from "../operations/config/sizing-overlays.js";
import type {DeploymentConfigTables} from "../operations/config/tables.js";
import {
  formatConfigDiffReport,
  formatConfigFilesWrittenReport,
  formatFlagValidationReport
} from "../operations/config/terminal-report.js";
import {type ConfigFolderUpdate, prepareConfigFolderUpdate} from "../operations/config/user-values/update-folder.js";
import {
  findVersionProblem,
  parseComponentVersion,
  resolveTargetComponentVersions,
  type SelectedComponentVersions,
  VERSION_SELECTABLE_COMPONENTS
} from "../operations/config/versions.js";
import {targetConfigFilesAtManagementCluster} from "../operations/selected-cluster.js";
import type {ParsedCommand} from "./arguments.js";
import {keepFolderPlacement, keepFolderProvider} from "./config-placement.js";
import {type CliEnvironment, formatJsonOutput, type PartialCommandResult} from "./environment.js";
import {readWithErrorPrefix} from "./error-prefix.js";
import {getExitCode} from "./exit-codes.js";
import {parseFlagChoice} from "./flags.js";
import {printIgnoredInputs} from "./ignored-inputs.js";
import {buildScenarioFromFlagsAndFiles} from "./inputs.js";
import type {CliInvocation} from "./invocation.js";

/** Runs `headroom config` in the mode that --check, --diff, --out or --format json selects. */
export async function runConfigCommand(call: CliInvocation): Promise<PartialCommandResult> {
  const {command, files: io, today} = call;
  validateOnlyFlag(command);
  const input = await keepFolderPlacement(await buildScenarioFromFlagsAndFiles(call), call);
  const problem = findVersionProblem(completeScenario(input, call.catalog), (key) => `--${toFlagName(key)}`);
  if (problem) throw new Error(problem);

  const tables = io.loadConfigTables();
  const catalog = applyOverrides(call.catalog, input);
  const bomPlan = sizeForDeployment(
    planBom(input, command.check === undefined ? await call.loadPricedCatalog(input) : catalog)
  );
  printIgnoredInputs(bomPlan.ordered, io);
  const ids = listManagementClusterDemands(bomPlan.ordered).map(({id}) => id);
  const {managementCluster: requestedId} = command;
  const id =
    requestedId === undefined
      ? await keepFolderProvider(bomPlan.ordered, call)
      : withErrorPrefix("--management-cluster", () => parseFlagChoice(ids, requestedId));
  const clusterPlan = targetConfigFilesAtManagementCluster(bomPlan.ordered, id ?? bomPlan.ordered.selectedClusterId);

  const forecast = specifiesGrowth(input) && forecastGrowth(bomPlan.inputs, await call.loadPricedCatalog(input), today);
  const steps = forecast ? buildActionPlan(forecast, forecast.catalog) : [];
  const actions = steps.map((action) => formatActionWithDeadlineAndReason(action, today));
  const versions = resolveTargetComponentVersions(clusterPlan.scenario, parseVersionFlags(command, tables), tables);

  const {check, diff, out} = command;
  if (check !== undefined)
    return checkFile(command, check, {...versions, explicitFields: listExplicitVersions(command)}, io);

  const context = {
    plan: clusterPlan,
    bomPlan,
    catalog,
    tables,
    versions,
    operations: io.loadOperationsTables(),
    actions
  };
  const optionalParts = (command.with ?? []).map((part) =>
    withErrorPrefix("--with", () => parseFlagChoice(OPTIONAL_FILE_GROUP_NAMES, part))
  );
  if (optionalParts.includes("external-etcd") && !canUseExternalEtcd(clusterPlan))
    throw new Error(
      "--with external-etcd cannot be used, because this platform's installer runs etcd on the control plane. Omit it, or use --platform argo-cd"
    );
  if (diff !== undefined) return diffFolder(diff, context, optionalParts, call);
  if (out !== undefined) return writeFolder(out, context, optionalParts, call);

  const files = command.only ? generateSizingOnlyConfigFiles(context) : generateConfigFiles(context, optionalParts);
  const notices = listNotices(command, context);
  const managementCluster = clusterPlan.selectedClusterId;
  const scenario = toJsonForm(withFleetSize(clusterPlan.scenario, bomPlan.inputs));
  return {
    output: formatJsonOutput({schema: "headroom.config/1", versions, scenario, managementCluster, notices, files})
  };
}

function validateOnlyFlag({only, with: groups, check}: ParsedCommand): void {
  if (only === undefined) return;
  withErrorPrefix("--only", () => parseFlagChoice(["sizing"], only));
  if (groups || check !== undefined) throw new Error(`--only cannot be combined with ${groups ? "--with" : "--check"}`);
}

const listNotices = ({only}: ParsedCommand, context: ConfigAndAlertGenerationInputs) =>
  only ? listSizingOnlyConfigNotices(context) : listConfigNotices(context);

/**
 * Returns the files that `--only sizing` writes. Throws if the output directory already holds a full deployment
 * configuration, because they would overwrite some of its files.
 */
function computeSizingUpdate(context: ConfigAndAlertGenerationInputs, read: OutputFileReader): ConfigFolderUpdate {
  if (read("up.sh") !== undefined)
    throw new Error("contains a full configuration. Use another directory for --only sizing");
  return {files: generateSizingOnlyConfigFiles(context), keptPaths: [], notices: []};
}

/** Reports how regenerating the configuration would change the files in a directory, without writing anything. */
async function diffFolder(
  directory: string,
  context: ConfigAndAlertGenerationInputs,
  optionalParts: readonly string[],
  {command, files: io}: CliInvocation
): Promise<PartialCommandResult> {
  const flag = `--diff ${directory}`;
  const before = await readWithErrorPrefix(flag, () => io.readFolder(directory));
  if (!before.size) throw new Error(`${flag}: contains no configuration files`);

  const read: OutputFileReader = (path) => io.readIfPresent(directory, path);
  const {files, keptPaths, notices} = await readWithErrorPrefix(flag, () =>
    command.only ? computeSizingUpdate(context, read) : prepareConfigFolderUpdate(context, optionalParts, read)
  );
  const changes = diffConfigFiles(new Map([...before].filter(([path]) => !keptPaths.includes(path))), files);

  if (command.format === "json")
    return {output: formatJsonOutput({schema: "headroom.config-diff/1", changes, notices})};
  return {output: `${formatConfigDiffReport(changes, notices)}\n`};
}

/** Writes the generated files to a directory, and reports them together with any backup that was made. */
async function writeFolder(
  directory: string,
  context: ConfigAndAlertGenerationInputs,
  optionalParts: readonly string[],
  {command, files: io}: CliInvocation
): Promise<PartialCommandResult> {
  // Without --force the directory must be empty, so there is nothing to read.
  const force = command.force ?? false;
  const read: OutputFileReader = (path) => (force ? io.readIfPresent(directory, path) : undefined);
  const update = await readWithErrorPrefix(`--out ${directory}`, () =>
    command.only ? computeSizingUpdate(context, read) : prepareConfigFolderUpdate(context, optionalParts, read)
  );

  const backup = io.write(directory, update.files, force);

  const notices = [...listNotices(command, context), ...update.notices];
  if (backup !== undefined) {
    const message = `The replaced files, with any other edits you made to them, are saved in ${directory}/${backup}.`;
    notices.push({level: "note", code: "backup", message});
  }
  return {
    output: `${formatConfigFilesWrittenReport(update.files, notices, directory, context)}\n`
  };
}

/** Parses the component versions that flags set, such as --etcd-version. */
function parseVersionFlags(command: ParsedCommand, tables: DeploymentConfigTables): SelectedComponentVersions {
  const versions = VERSION_SELECTABLE_COMPONENTS.flatMap((component) => {
    const text = command[`${component}Version`];
    const parsed = text === undefined ? undefined : parseComponentVersion(tables, component, text);
    if (parsed && "problem" in parsed) throw new Error(`--${component}-version ${parsed.problem}`);
    return parsed ? [[component, parsed.version]] : [];
  });
  return Object.fromEntries(versions);
}

/** Runs `config --check`, which validates the etcd, Kubernetes and Cluster API command-line flags that a file sets. */
async function checkFile(
  {format}: ParsedCommand,
  file: string,
  versions: VersionsToValidateAgainst,
  {read, loadConfigTables: tables}: CliEnvironment
): Promise<PartialCommandResult> {
  const [text, result] = await readWithErrorPrefix(`--check ${file}`, () => {
    const text = read(file);
    return [text, validateFlagsAndServiceAccounts(text, versions, tables())] as const;
  });

  const output =
    format === "json"
      ? formatJsonOutput({schema: "headroom.config-check/1", ...result})
      : `${formatFlagValidationReport(result)}\n`;
  const emptyMessage = text.trim() ? "nothing was checked" : "the file is empty, so nothing was checked";
  if (result.isEmpty) return {output, over: `${file}: ${emptyMessage}`, exitCode: getExitCode("nothingChecked")};
  const noun = result.findings.every(({name}) => name.startsWith("-")) ? "invalid flags" : "invalid settings";
  return {output, over: result.wrong ? `${file}: ${formatCount(result.wrong, noun)}` : ""};
}

/**
 * Lists the components whose version was set by a flag such as --etcd-version. `config --check` prefers these versions
 * to any that the checked file names.
 */
function listExplicitVersions({
  etcdVersion: etcd,
  kubernetesVersion: kubernetes,
  input
}: ParsedCommand): (keyof TargetComponentVersions)[] {
  const {capiVersion: capi, providerVersion: provider} = input;
  const given = {capi, provider, bmo: provider, etcd, kubernetes};
  return (Object.keys(given) as (keyof typeof given)[]).filter((key) => given[key] !== undefined);
}
