// Names the flag or value that the user probably meant by an invalid argument.

import {quoteForMessage} from "../lib/common/text/parse.js";
import {suggestClosestName} from "../lib/common/text/suggest.js";
import {type FieldKey, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {infrastructureOptions} from "../lib/inputs/scenario/runs-on.js";

/** Returns a sentence to append to an error, such as `. Did you mean azure?`, or "" if no value is close. */
export function suggestValue(typed: string, values: readonly string[]): string {
  const closest = typed && suggestClosestName(typed, values);
  return closest ? `. Did you mean ${closest}?` : "";
}

/** Returns the error for a setting's invalid value, improving on the general `problem` where the CLI can. */
export function describeInvalidSetting(key: FieldKey, text: string, problem: string): string {
  const got = `got ${quoteForMessage(text)}`;
  if (key === "currency" && !text.includes(":"))
    return `must be a currency code and the value of 1 USD in that currency, such as EUR:0.92, ${got}`;

  const field = scenarioFields[key];
  if (field.type !== "choice") return problem;
  if (key !== "provider") return problem + suggestValue(text, field.options);

  const {fallback} = scenarioFields.provider;
  const ids = infrastructureOptions.map(({id}) => id).filter((id) => id !== fallback);
  return `must be one of ${ids.join(", ")} (or "${fallback}" if yours is not listed), ${got}${suggestValue(text, ids)}`;
}

/** Returns the advice for an argument that needs a flag, judging by what it looks like. It can be "". */
export function suggestFlagForArgument(argument: string): string {
  if (/\.json$/i.test(argument)) return `. To read a saved scenario or plan, use --scenario ${argument}`;
  if (/^\d[\d,]*$/.test(argument)) return `. To set the number of clusters, use --clusters ${argument}`;
  if (/\.(?:csv|tsv|xlsx)$/i.test(argument))
    return ". To import a list, use --classes, --existing-hosts, --vm-sizes, --milestones or --price-file";
  return infrastructureOptions.some(({id}) => id === argument) ? `. Did you mean --provider ${argument}?` : "";
}

/** Returns the flag among `available` that was probably meant by another command's flag, such as --region. */
export function findIntendedFlag(typed: string, available: readonly string[]): string | undefined {
  const candidates = typed === "cloud" ? ["provider"] : [`${typed}s`, typed.replace(/s$/, "")];
  return candidates.find((flag) => available.includes(flag));
}
