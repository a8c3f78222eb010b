// The part of jsdom that the tests use. The package has no types of its own.
declare module "jsdom" {
  export class JSDOM {
    constructor(text: string, options?: {readonly contentType?: string});
    readonly window: Window;
  }
}
