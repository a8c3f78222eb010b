// Reads the GitOps folder that the user picked.

import {createManifestFilter} from "../../importers/manifests/folder-files.js";
import {readGitOpsFolder} from "../../importers/manifests/gitops-folder.js";
import type {RawImportedTable} from "../../importers/table/raw-table.js";

/** Returns the clusters in the files of a folder picker. Throws if there are none, or the folder exceeds a limit. */
export async function readUploadedFolder(picked: readonly File[]): Promise<RawImportedTable> {
  const isManifest = createManifestFilter();
  const getPath = (file: File) => file.webkitRelativePath.replace(/^[^/]*\//, "");
  const manifests = picked.filter((file) => isManifest(getPath(file), file.size));

  // Reading thousands of files at once would exceed the browser's limit on open files.
  const files = [];
  for (const file of manifests) files.push({path: getPath(file), bytes: new Uint8Array(await file.arrayBuffer())});
  return readGitOpsFolder({files, links: []}, picked[0]?.webkitRelativePath.split("/")[0] ?? ".");
}
