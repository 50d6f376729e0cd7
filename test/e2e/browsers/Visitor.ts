/** A minimal driver interface for browsers that Playwright does not control. */
export interface Visitor {
  open(url: string): Promise<void>;
  click(x: number, y: number): Promise<void>;
  /** A letter, or a key by its name in WebDriver and Puppeteer alike: `Home`. */
  press(key: string): Promise<void>;
  /** Runs a function in the page and returns its serializable result. */
  ask<T>(question: (argument: string) => T, argument?: string): Promise<T>;
  leave(): Promise<void>;
}
