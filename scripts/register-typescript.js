// Lets Node import TypeScript: `node --import ./scripts/register-typescript.js`.

import {registerHooks} from "node:module";
import {load, resolve} from "./typescript-hooks.js";

registerHooks({load, resolve});
process.setSourceMapsEnabled(true);
