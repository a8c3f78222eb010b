// Renders the menu of encodings for a text file that is not Unicode.

import {legacyEncodings} from "../../lib/common/text/encodings.js";
import {renderSetting} from "./frame.js";

export function renderEncoding(used: string, choose: (id: string) => void): HTMLElement {
  const options = Array.from(new Set([...Object.keys(legacyEncodings), used]), (id) => {
    const known = legacyEncodings[id];
    return [id, known ? `${known.script} (${known.name})` : id] as const;
  });
  return renderSetting("Encoding", options, used, choose);
}
