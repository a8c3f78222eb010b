// Suggests the command, flag or ID that the user probably meant.

import {closestMatch} from "leven";

const MIN_PREFIX_LENGTH = 3;

/** Returns the name that `typed` misspells or abbreviates, or undefined if no name is close enough. */
export function suggestClosestName(typed: string, names: readonly string[]): string | undefined {
  const word = typed.toLowerCase();

  // Short words are within two edits of many unrelated names, so two edits count only if the first letter matches.
  const sameInitial = names.filter((name) => name[0] === word[0]);
  const completion = word.length >= MIN_PREFIX_LENGTH ? names.find((name) => name.startsWith(word)) : undefined;
  return (
    closestMatch(word, names, {maxDistance: 1}) ??
    completion ??
    closestMatch(word, sameInitial, {maxDistance: Math.min(3, Math.floor(word.length / 2))})
  );
}
