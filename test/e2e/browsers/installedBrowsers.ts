import { existsSync } from 'node:fs';

const FIREFOX_PATHS = ['/usr/bin/firefox-esr', '/usr/bin/firefox'];

/** Returns null if Firefox is not installed. */
export function findFirefox(): string | null {
  return (
    [process.env['FIREFOX_PATH'] ?? '', ...FIREFOX_PATHS].find((path) => existsSync(path)) ?? null
  );
}

export const DRIVER = '/usr/bin/WebKitWebDriver';
export const DISPLAY = '/usr/bin/xvfb-run';
/**
 * The paths of MiniBrowser in Debian's libwebkit2gtk-4.1-0. The folder name depends on the CPU
 * architecture.
 */
const BROWSERS = ['x86_64', 'aarch64'].map(
  (machine) => `/usr/lib/${machine}-linux-gnu/webkit2gtk-4.1/MiniBrowser`,
);

/** Returns null if any required program is missing. */
export function findWebKit(): string | null {
  if (!existsSync(DRIVER) || !existsSync(DISPLAY)) return null;
  return BROWSERS.find((path) => existsSync(path)) ?? null;
}
