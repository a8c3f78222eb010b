// Declares the parts of Framework's Markdown parser that page-types.ts uses.

declare module "@observablehq/framework/dist/markdown.js" {
  export interface Cell {
    readonly input: string;
    readonly expression: boolean;
    readonly declarations: readonly {readonly name: string; readonly start: number}[] | null;
    readonly body: {readonly body: readonly {readonly type: string; readonly start: number; readonly end: number}[]};
  }
  export function createMarkdownIt(): unknown;
  export function parseMarkdown(source: string, options: {md: unknown; path: string}): {code: {node: Cell}[]};
}
