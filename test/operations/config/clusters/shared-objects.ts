// Finds the objects that two clusters from the same template would overwrite in one namespace.

import {expect} from "vitest";
import {parseAllDocuments} from "yaml";
import {formatEnvsubstPlaceholder} from "../../../../src/operations/config/context.js";

/** Returns the kind and name of each object that appears twice when the template is rendered for two clusters. */
export function findSharedObjects(template: string): string[] {
  const ids = ["first", "second"].flatMap((name) =>
    parseAllDocuments(template.replaceAll(formatEnvsubstPlaceholder("CLUSTER_NAME"), name)).map((document) => {
      const {apiVersion, kind, metadata} = document.toJS();
      return `${apiVersion} ${kind} ${metadata.name}`;
    })
  );
  expect(ids.length).toBeGreaterThan(1);
  return ids.filter((id, index) => ids.indexOf(id) < index);
}
