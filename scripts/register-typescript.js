// Lets Node import TypeScript: `node --import ./scripts/register-typescript.js`.

import {register} from "node:module";

register("./typescript-hooks.js", import.meta.url);
process.setSourceMapsEnabled(true);
