// Remembers whether the decision memo shows the layout table, which it does until the user saves their own options.

import {readQuery} from "../state/address.js";
import {setUrlParameter} from "../state/url-parameters.js";

const ENABLED_PARAMETER = "d.layouts";
/** Links with an older defaults version compare an unsaved what-if with its baseline. */
const FIRST_VERSION_WITH_OPTIONS = 12;

const readParameter = (name: string) => new URLSearchParams(readQuery()).get(name);

// This runs before the input bar rewrites the link with the current version.
if (readParameter("p.baseline") && Number(readParameter("v")) < FIRST_VERSION_WITH_OPTIONS)
  setShowsDesignOptions(false);

export const showsDesignOptions = (): boolean => readParameter(ENABLED_PARAMETER) !== "false";

export function setShowsDesignOptions(isOn: boolean): void {
  setUrlParameter(ENABLED_PARAMETER, isOn ? "" : "false");
}
