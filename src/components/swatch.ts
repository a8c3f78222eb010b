// Gives an element the color of a BOM tier.

import type {BomTierId} from "../lib/inputs/tiers/registry.js";
import {el} from "./dom.js";

/** Returns the inline style that sets `--color`, which swatches, switches and squares use. */
export const formatTierStyle = (tier: BomTierId): string => `--color: var(--tier-${tier})`;

export const renderSwatch = (tier: BomTierId): HTMLElement => el("i", {class: "swatch", style: formatTierStyle(tier)});
