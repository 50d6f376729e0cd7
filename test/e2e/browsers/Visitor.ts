/** A minimal driver interface for browsers that Playwright does not control. */
export interface Visitor {
  open(url: string): Promise<void>;
  click(x: number, y: number): Promise<void>;
  /**
   * Presses a letter key, or a key that has the same name in WebDriver and Puppeteer, such as
   * `Home`.
   */
  press(key: string): Promise<void>;
  /** Runs a function in the page and returns its serializable result. */
  ask<T>(question: (argument: string) => T, argument?: string): Promise<T>;
  leave(): Promise<void>;
}
