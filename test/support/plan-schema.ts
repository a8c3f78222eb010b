// Validates plans against the published JSON schema.

import {readFileSync} from "node:fs";
import {Ajv2020} from "ajv/dist/2020.js";

const schema = JSON.parse(readFileSync("schema/headroom.plan.3.json", "utf8"));
const validate = new Ajv2020({strict: false}).compile(schema);

/** Returns the schema errors of a plan after a JSON round trip, or undefined if it is valid. */
export function schemaProblems(plan: object): unknown {
  return validate(JSON.parse(JSON.stringify(plan))) ? undefined : validate.errors;
}
