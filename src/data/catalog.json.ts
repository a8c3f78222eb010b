import {library} from "./tables.js";

const {catalog} = await library();
process.stdout.write(JSON.stringify(catalog));
