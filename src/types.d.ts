// Declares types for the modules that have none.

// Framework provides this module when it builds a page.
declare module "observablehq:stdlib" {
  type DataFiles = import("./data/data-files.js").DataFiles;

  export function FileAttachment<Name extends keyof DataFiles>(
    path: `./data/${Name}.json` | `../data/${Name}.json`
  ): {readonly href: string; json(): Promise<DataFiles[Name]>};
  export const Generators: {observe<T>(start: (notify: (value: T) => void) => () => void): AsyncGenerator<T>};
}

// htl 0.3.1 has no types, so this declares the functions that the site uses.
declare module "htl" {
  export function html<Node extends HTMLElement = HTMLElement>(
    strings: TemplateStringsArray,
    ...values: unknown[]
  ): NoInfer<Node>;
  export function svg(strings: TemplateStringsArray, ...values: unknown[]): SVGElement;
}
