// Declares types for the modules that have none.

// Framework provides this module when it builds a page.
declare module "observablehq:stdlib" {
  export function FileAttachment(name: string): {readonly href: string; json(): Promise<never>};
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
