// Collects the license notices of the packages that the site, the CLI and the library bundle.

import {readdirSync, readFileSync} from "node:fs";
import {join} from "node:path";

/** The site, the saved web page and the package all contain this data, whose license requires a link to its text. */
const DATA_NOTICE = `Place names come from GeoNames (https://www.geonames.org/), and measured round trips from Microsoft's
Azure documentation (https://github.com/MicrosoftDocs/azure-docs). Headroom selects, rounds and averages them.
Both are licensed under CC BY 4.0 (https://creativecommons.org/licenses/by/4.0/).`;

/** The site and the saved web page contain this font, which no module imports. */
export const FONT_PACKAGE = "@fontsource-variable/inter";

/** Lists the names of the packages that the files of a bundle come from. */
export function listPackages(files: readonly string[]): string[] {
  return files.flatMap((file) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file.replaceAll("\\", "/"))?.[1] ?? []);
}

/**
 * Formats the name, version and license text of each bundled package, and credits the bundled data.
 *
 * @throws Error if a package has no license file
 */
export function formatThirdPartyNotices(artifact: string, packages: readonly string[]): string {
  const notices = [...new Set(packages)].sort().map(formatLicenseNotice);
  return `${DATA_NOTICE}\n\nThis ${artifact} carries code of these packages.\n\n${notices.join("\n")}`;
}

function formatLicenseNotice(name: string): string {
  const folder = join("node_modules", name);
  const {version, license} = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const file = readdirSync(folder).find((entry) => /^(licen[cs]e|copying)/i.test(entry));
  if (!file) throw new Error(`${name} has no licence file to be carried along`);
  return `${"-".repeat(80)}\n${name} ${version}, ${license}\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
}
