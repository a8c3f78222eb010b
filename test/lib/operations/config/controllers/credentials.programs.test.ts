import {spawnSync} from "node:child_process";
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {expect, test} from "vitest";
import {parse} from "yaml";
import {providers} from "../../../../../src/lib/scenario/fields.js";
import {writeFiles} from "../../../../../src/system/write-files.js";
import {everyFile, fleetContextFor} from "../../../../fleet-context.js";
import {folderOfFile} from "../../../../temporary.js";

const folder = folderOfFile();

type Provider = (typeof providers)[number];
const filesOf = (provider: Provider, more = {}) =>
  new Map(everyFile(fleetContextFor({clusters: 60, provider, ...more})).map(({path, text}) => [path, text]));

/** What the manifests of each provider ask for, by its own repository, and the Secret that they put it into. */
const asked: Readonly<Partial<Record<Provider, {secret?: string; names: readonly string[]}>>> = {
  aws: {secret: "capa-manager-bootstrap-credentials", names: ["AWS_B64ENCODED_CREDENTIALS"]},
  gcp: {secret: "capg-manager-bootstrap-credentials", names: ["GCP_B64ENCODED_CREDENTIALS"]},
  nutanix: {secret: "capx-nutanix-creds", names: ["NUTANIX_USER", "NUTANIX_PASSWORD"]},
  vsphere: {secret: "capv-manager-bootstrap-credentials", names: ["VSPHERE_USERNAME", "VSPHERE_PASSWORD"]},
  proxmox: {secret: "capmox-manager-credentials", names: ["PROXMOX_TOKEN", "PROXMOX_SECRET"]},
  oci: {secret: "capoci-auth-config", names: ["OCI_USER_ID_B64", "OCI_CREDENTIALS_KEY_B64"]},
  azure: {names: ["AZURE_CLIENT_SECRET_B64"]}
};

/** `clusterctl generate provider --write-to FILE`, which writes the environment into manifests, and `kubectl kustomize`. */
const GENERATE = `#!/usr/bin/env bash
case $1 in
  generate) env >"\${@: -1}" ;;
  kustomize) env ;;
esac
`;

test("fetch-components.sh(every provider) writes no credentials of the environment into manifests that are for Git", () => {
  const programs = join(folder, "programs");
  mkdirSync(programs);
  for (const name of ["clusterctl", "kubectl"]) writeFileSync(join(programs, name), GENERATE, {mode: 0o755});
  const secrets = Object.values(asked).flatMap(({names}) => names.map((name) => [name, "TOP-SECRET"]));
  for (const provider of providers) {
    const own = join(folder, provider);
    writeFiles(own, everyFile(fleetContextFor({clusters: 60, provider})));
    const run = spawnSync("bash", [join(own, "controllers/fetch-components.sh"), "v1.14.0", "v1.0.0", "v0.13.0"], {
      encoding: "utf8",
      env: {...Object.fromEntries(secrets), PATH: `${programs}:${process.env.PATH}`}
    });
    expect([provider, run.status, run.stderr]).toEqual([provider, 0, ""]);
    const components = readdirSync(own, {recursive: true, encoding: "utf8"}).filter((path) =>
      path.endsWith("-components.yaml")
    );
    expect(components.length).toBeGreaterThan(provider === "other" ? 2 : 3);
    for (const path of components) {
      const text = readFileSync(join(own, path), "utf8");
      for (const name of asked[provider]?.names ?? [])
        expect(text, `${path} ${name}`).not.toContain(`${name}=TOP-SECRET`);
    }
  }
});

test("credentials(vsphere, nutanix): a password with quotes, and a user of a Windows domain, arrive as they are", () => {
  const secrets = {VSPHERE_USERNAME: "CORP\\svc", VSPHERE_PASSWORD: `'it"s\\: #1`, NUTANIX_PASSWORD: "it's: #1"};
  const filled = (provider: Provider, path: string) => {
    const text = filesOf(provider).get(path) ?? "";
    const written = Object.entries(secrets).reduce(
      (so, [name, secret]) => so.replace(`\${${name}}`, () => secret),
      text
    );
    return parse(written).stringData;
  };
  const user = {username: secrets.VSPHERE_USERNAME, password: secrets.VSPHERE_PASSWORD};
  expect(filled("vsphere", "clusters/credentials.yaml")).toEqual(user);
  expect(parse(filled("vsphere", "controllers/credentials.yaml")["credentials.yaml"])).toEqual(user);
  for (const path of ["clusters/credentials.yaml", "controllers/credentials.yaml"]) {
    const [{data}] = JSON.parse(filled("nutanix", path).credentials);
    expect(data.prismCentral.password).toBe(secrets.NUTANIX_PASSWORD);
  }
});

/** Secrets, and what asks for one: where they stand in the generated files. */
const SECRET =
  /\$\{\w*(?:PASSWORD|CREDENTIALS|SECRET_KEY|ACCESS_KEY|CLOUD_YAML|ENCRYPTION_KEY|USER|USERNAME|TOKEN)\w*\}/;

test("everyFile(every provider): what is for Git names no secret, and what does lies apart and says so", () => {
  for (const provider of providers) {
    const files = filesOf(provider, {clusters: 900, machines: 18_000, layout: "multi", centraliseMetrics: true});
    const naming = [...files].filter(([path, text]) => /\.ya?ml$/.test(path) && SECRET.test(text));
    for (const [path, text] of naming) {
      expect([provider, path]).toEqual([
        provider,
        expect.stringMatching(
          /^(?:controllers|clusters|clusters\/upstream)\/credentials\.yaml$|^object-store\/secret|^backup\/encryption/
        )
      ]);
      expect([path, text.replace(/\n# /g, " ")]).toEqual([
        path,
        expect.stringMatching(/(?:never|do not) commit|commit the template, not/i)
      ]);
    }
    // Argo CD takes what the kustomizations below regions/ name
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
    expect([provider, naming.filter(([path]) => reached.has(path)).map(([path]) => path)]).toEqual([provider, []]);
  }
});
