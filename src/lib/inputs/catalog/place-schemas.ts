// Defines the tables that locate a region and estimate its round trips, and loads the gazetteer.

import {csvParse} from "d3-dsv";
import {z} from "zod";
import {
  createRowSchemaWithCitation,
  createRowSchemaWithCitationAndNote,
  type DataFileReader,
  enumCellSchema,
  nonNegativeNumberCellSchema,
  optionalTextCellSchema,
  signedNumberCellSchema,
  textCellSchema,
  throwIfValidationErrors
} from "./read-table.js";

const coordinates = {
  latitude: signedNumberCellSchema.pipe(z.number().min(-90).max(90)),
  longitude: signedNumberCellSchema.pipe(z.number().min(-180).max(180))
};

/** A city between which round trips were measured. */
export const anchorSchema = createRowSchemaWithCitation({label: textCellSchema, ...coordinates});

/** The round trip between two anchors. Its ID joins theirs with a slash. */
export const anchorRttSchema = createRowSchemaWithCitationAndNote({rttMs: nonNegativeNumberCellSchema});

const placeSchema = z.strictObject({
  /** A namesake is a city that needs its country or state, because other places or ordinary words share its name. */
  kind: enumCellSchema(["city", "namesake", "state", "country", "area"]),
  name: textCellSchema,
  country: z.string().regex(/^[A-Z]{2}$/, "must be a two-letter country code"),
  /** The code of a US state or a Canadian province, or "". */
  state: optionalTextCellSchema,
  ...coordinates,
  /** Other names, separated by "|". */
  aliases: optionalTextCellSchema
});

/** A row of the gazetteer. A state, a country or an area has the coordinates of its main city. */
export type Place = Readonly<z.infer<typeof placeSchema>>;

export const GAZETTEER_FILE = "layouts/places.csv";

/**
 * Reads and validates the gazetteer.
 *
 * @throws Error that names the row and column of each invalid cell
 */
export function loadPlaces(read: DataFileReader): Place[] {
  const {data = [], error} = z.array(placeSchema).safeParse([...csvParse(read(GAZETTEER_FILE))]);
  throwIfValidationErrors(
    error?.issues.map(
      ({path, message}) => `${GAZETTEER_FILE} row ${Number(path[0]) + 2}, column ${String(path[1])}: ${message}`
    ) ?? []
  );
  return data;
}
