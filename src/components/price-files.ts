// Locates the built-in price books.

import {FileAttachment} from "observablehq:stdlib";

/** Maps each built-in price book to its JSON file. */
export const builtInPriceBookFiles = {
  onprem: FileAttachment("../data/prices/onprem.json"),
  aws: FileAttachment("../data/prices/aws.json"),
  gcp: FileAttachment("../data/prices/gcp.json"),
  azure: FileAttachment("../data/prices/azure.json"),
  hetzner: FileAttachment("../data/prices/hetzner.json"),
  oci: FileAttachment("../data/prices/oci.json")
};
