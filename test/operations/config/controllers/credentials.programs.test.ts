import {spawnSync} from "node:child_process";
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import {providers} from "../../../../src/lib/inputs/scenario/fields.js";
import {writeFilesToDirectory} from "../../../../src/system/write-files.js";
import {everyFile, fleetContextFor} from "../../../support/fleet-context.js";
import {tempDirForFile} from "../../../support/temporary.js";

const folder = tempDirForFile();

type Provider = (typeof providers)[number];
const generateFiles = (provider: Provider, overrides = {}) =>
  new Map(everyFile(fleetContextFor({clusters: 60, provider, ...overrides})).map(({path, text}) => [path, text]));

/**
 * The credential variables that each provider's manifests use, and their Secret. Source: each provider's
 * repository.
 */
const credentialsByProvider: Readonly<Partial<Record<Provider, {secret?: string; names: readonly string[]}>>> = {
  aws: {secret: "capa-manager-bootstrap-credentials", names: ["AWS_B64ENCODED_CREDENTIALS"]},
  gcp: {secret: "capg-manager-bootstrap-credentials", names: ["GCP_B64ENCODED_CREDENTIALS"]},
  nutanix: {secret: "capx-nutanix-creds", names: ["NUTANIX_USER", "NUTANIX_PASSWORD"]},
  vsphere: {secret: "capv-manager-bootstrap-credentials", names: ["VSPHERE_USERNAME", "VSPHERE_PASSWORD"]},
  proxmox: {secret: "capmox-manager-credentials", names: ["PROXMOX_TOKEN", "PROXMOX_SECRET"]},
  oci: {secret: "capoci-auth-config", names: ["OCI_USER_ID_B64", "OCI_CREDENTIALS_KEY_B64"]},
  azure: {names: ["AZURE_CLIENT_SECRET_B64"]}
};

/** A fake `clusterctl generate provider --write-to FILE` and `kubectl kustomize`. Both output their environment. */
const GENERATE = `#!/usr/bin/env bash
case $1 in
  generate) env >"\${@: -1}" ;;
  kustomize) env ;;
esac
`;

describe("provider credentials", () => {
  test("never reach the manifests that fetch-components.sh writes for Git", () => {
    const programs = join(folder, "programs");
    mkdirSync(programs);
    for (const name of ["clusterctl", "kubectl"]) writeFileSync(join(programs, name), GENERATE, {mode: 0o755});
    const secrets = Object.values(credentialsByProvider).flatMap(({names}) =>
      names.map((name) => [name, "TOP-SECRET"])
    );
    for (const provider of providers) {
      const providerFolder = join(folder, provider);
      writeFilesToDirectory(providerFolder, everyFile(fleetContextFor({clusters: 60, provider})));
      const run = spawnSync(
        "bash",
        [join(providerFolder, "controllers/fetch-components.sh"), "v1.14.0", "v1.0.0", "v0.13.0"],
        {
          encoding: "utf8",
          env: {...Object.fromEntries(secrets), PATH: `${programs}:${process.env.PATH}`}
        }
      );
      expect([provider, run.status, run.stderr]).toEqual([provider, 0, ""]);
      const components = readdirSync(providerFolder, {recursive: true, encoding: "utf8"}).filter((path) =>
        path.endsWith("-components.yaml")
      );
      expect(components.length).toBeGreaterThan(provider === "other" ? 2 : 3);
      for (const path of components) {
        const text = readFileSync(join(providerFolder, path), "utf8");
        for (const name of credentialsByProvider[provider]?.names ?? [])
          expect(text, `${path} ${name}`).not.toContain(`${name}=TOP-SECRET`);
      }
    }
  });

  test("keep quotes and backslashes intact in vSphere and Nutanix Secrets", () => {
    const secrets = {VSPHERE_USERNAME: "CORP\\svc", VSPHERE_PASSWORD: `'it"s\\: #1`, NUTANIX_PASSWORD: "it's: #1"};
    const renderSecret = (provider: Provider, path: string) => {
      const text = generateFiles(provider).get(path) ?? "";
      const written = Object.entries(secrets).reduce(
        (result, [name, secret]) => result.replace(`\${${name}}`, () => secret),
        text
      );
      return parse(written).stringData;
    };
    const user = {username: secrets.VSPHERE_USERNAME, password: secrets.VSPHERE_PASSWORD};
    expect(renderSecret("vsphere", "clusters/credentials.yaml")).toEqual(user);
    expect(parse(renderSecret("vsphere", "controllers/credentials.yaml")["credentials.yaml"])).toEqual(user);
    for (const path of ["clusters/credentials.yaml", "controllers/credentials.yaml"]) {
      const [{data}] = JSON.parse(renderSecret("nutanix", path).credentials);
      expect(data.prismCentral.password).toBe(secrets.NUTANIX_PASSWORD);
    }
  });

  /** Matches a variable that holds a secret in a generated file. */
  const SECRET =
    /\$\{\w*(?:PASSWORD|CREDENTIALS|SECRET_KEY|ACCESS_KEY|CLOUD_YAML|ENCRYPTION_KEY|USER|USERNAME|TOKEN)\w*\}/;

  test("appear only in files that are marked do-not-commit and excluded from GitOps", () => {
    for (const provider of providers) {
      const files = generateFiles(provider, {
        clusters: 900,
        machines: 18_000,
        layout: "multi",
        centraliseMetrics: true
      });
      const filesWithSecrets = [...files].filter(([path, text]) => /\.ya?ml$/.test(path) && SECRET.test(text));
      for (const [path, text] of filesWithSecrets) {
        expect([provider, path]).toEqual([
          provider,
          expect.stringMatching(
            /^(?:controllers|clusters|clusters\/upstream\/provider-secrets)\/credentials\.yaml$|^object-store\/secret|^backup\/encryption/
          )
        ]);
        expect([path, text.replace(/\n# /g, " ")]).toEqual([
          path,
          expect.stringMatching(/(?:never|do not) commit|commit the template, not/i)
        ]);
      }
      // Argo CD applies everything that the kustomizations under regions/ refer to.
      const reached = new Set<string>();
      const reach = (path: string): void => {
        for (const resource of parse(files.get(`${path}/kustomization.yaml`) ?? "{}").resources ?? []) {
          const target = join(path, resource);
          reached.add(target);
          reach(target);
        }
      };
      for (const path of files.keys()) if (/^regions\/.*kustomization\.yaml$/.test(path)) reach(dirname(path));
      expect(reached.size).toBeGreaterThan(3);
      expect([provider, filesWithSecrets.filter(([path]) => reached.has(path)).map(([path]) => path)]).toEqual([
        provider,
        []
      ]);
    }
  });
});
