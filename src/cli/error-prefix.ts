// Names the flag and the file in an error that reading the file raises.

import {getErrorMessage} from "../lib/common/text/parse.js";

/** Runs `read`, and rethrows any error as a single line that starts with the flag and file name. */
export async function readWithErrorPrefix<T>(flagAndFile: string, read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw new Error(`${flagAndFile}: ${getErrorMessage(error).replaceAll("\n", "; ")}`);
  }
}
