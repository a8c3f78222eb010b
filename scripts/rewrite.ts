// Guards the build steps that rewrite Observable Framework's output. They rely on undocumented text, so a pattern that
// stops matching must fail the build instead of shipping a site without that step.

/** A build step that finds or rewrites text in Framework's output. */
export interface RewriteStep {
  /** The purpose is a verb phrase for error messages, such as "remove the data loader timestamps". */
  readonly purpose: string;
  readonly pattern: RegExp;
}

/** Throws an error if none of the texts matches the step's pattern. */
export function assertPatternMatches({purpose, pattern}: RewriteStep, texts: readonly string[]): void {
  if (texts.some((text) => text.search(pattern) >= 0)) return;
  throw new Error(
    `Cannot ${purpose}: nothing in Observable Framework's output matches ${pattern}. ` +
      "If Framework was upgraded, update the pattern."
  );
}

/**
 * Replaces the step's pattern in a text, like `String.replace`.
 *
 * @throws Error if the pattern matches nothing
 */
export function replaceOrThrow(step: RewriteStep, text: string, replace: (match: string) => string): string {
  assertPatternMatches(step, [text]);
  return text.replace(step.pattern, replace);
}
