import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, join, win32 } from 'node:path';
import { run, runTool } from '../../bin/run.mjs';

/**
 * Chromium uses only the last `--disable-features` flag, so this list repeats Playwright's own. It
 * also disables the omnibox popups, which would load two extra pages for each test page and double
 * its load time.
 */
const DISABLED_FEATURES = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
];

/** Flags that keep Chromium quiet and offline, and let it run as root in a container. */
export const CHROMIUM_FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  `--disable-features=${DISABLED_FEATURES.join(',')}`,
];

/** In order of preference. The headless shell has no browser UI, so it needs less CPU time. */
const NAMES = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
];

/**
 * The paths at which the installers for Windows and macOS put a browser. They do not add it to PATH.
 *
 * @param {NodeJS.Platform} platform
 * @param {NodeJS.ProcessEnv} env
 * @returns {string[]}
 */
export function installerPaths(platform, env) {
  if (platform === 'darwin')
    return ['', env['HOME'] ?? ''].flatMap((home) =>
      ['Chromium', 'Google Chrome'].map(
        (name) => `${home}/Applications/${name}.app/Contents/MacOS/${name}`,
      ),
    );
  if (platform !== 'win32') return [];
  return ['LOCALAPPDATA', 'PROGRAMFILES', 'PROGRAMFILES(X86)']
    .flatMap((name) => env[name] ?? [])
    .flatMap((folder) =>
      ['Chromium', 'Google/Chrome'].map((name) =>
        win32.join(folder, name, 'Application/chrome.exe'),
      ),
    );
}

/**
 * Finds an installed Chromium: first CHROMIUM_PATH, then PATH, then the installers' folders, then
 * Playwright's own download.
 *
 * @returns {Promise<string | undefined>}
 */
export async function findChromium() {
  const named = process.env['CHROMIUM_PATH'];
  if (named) return isExecutable(named) ? named : undefined;
  const installed = (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => NAMES.map((name) => join(folder, name)))
    .concat(installerPaths(process.platform, process.env))
    .find(isExecutable);
  if (installed) return installed;
  const { chromium } = await import('@playwright/test');
  return existsSync(chromium.executablePath()) ? chromium.executablePath() : undefined;
}

async function launchOptions() {
  const executablePath = await findChromium();
  return { args: CHROMIUM_FLAGS, ...(executablePath && { executablePath }) };
}

/** Launches the browser for performance measurements. */
export async function launchChromium() {
  const { chromium } = await import('@playwright/test');
  return chromium.launch(await launchOptions());
}

/**
 * Launches the browser with a temporary profile on disk. The pages of `launchChromium` are private
 * windows, which keep their files in memory.
 */
export async function launchChromiumWithProfile() {
  const { chromium } = await import('@playwright/test');
  return chromium.launchPersistentContext('', await launchOptions());
}

/**
 * Finds Chromium or installs it, from Debian's package when running as root and otherwise from
 * Playwright's download.
 *
 * @returns {Promise<string | undefined>} the path, or undefined after printing instructions
 */
export async function ensureChromium() {
  const found = await findChromium();
  if (found) return found;
  if (process.env['CHROMIUM_PATH']) {
    console.error(`CHROMIUM_PATH is not an executable file: ${process.env['CHROMIUM_PATH']}`);
    return undefined;
  }
  const installed = (await installPackage()) || (await installDownload());
  if (installed) return installed;
  console.error('No Chromium found: install one and set CHROMIUM_PATH to it.');
  return undefined;
}

/** @returns {Promise<string | undefined>} */
async function installPackage() {
  const isDebianRoot = process.getuid?.() === 0 && existsSync('/usr/bin/apt-get');
  if (!isDebianRoot) return undefined;
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  await run('apt-get', ['update'], { env, quiet: true });
  await run('apt-get', ['install', '-y', '--no-install-recommends', 'chromium'], {
    env,
    quiet: true,
  });
  return findChromium();
}

/** @returns {Promise<string | undefined>} */
async function installDownload() {
  await runTool('@playwright/test/cli.js', ['install', 'chromium']);
  return findChromium();
}

/** @param {string} path */
function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
