// Builds the package when npm installs this repository from its Git URL. npm runs this script after every install.

import {spawnSync} from "node:child_process";

// For a Git install, npm clones the repository, sets this variable and packs the clone, so the clone must be built.
// Other installs skip the build. This is a `postprepare` script, because `prepare` would make npm warn users of the
// published package about a script that never runs.
if (process.env._PACOTE_NO_PREPARE_)
  process.exitCode =
    spawnSync(process.execPath, [process.env.npm_execpath ?? "", "run", "prepack"], {stdio: "inherit"}).status ?? 1;
