/** Reads every source of a command line, and checks the deployments that they describe. */
import { OWN_PAGE } from '../../formats/runs/link.ts';
import { exactServer } from '../../formats/settings/nearestServer.ts';
import { SERVER_NAMES, type ServerName } from '../../protocol/servers/serverNames.ts';
import { nodeEnglish } from '../../sentences/nodeEnglish.ts';
import { english as safety } from '../../sentences/safety/english.ts';
import { english as texts } from '../../sentences/texts/english.ts';
import type { Options } from '../arguments.mjs';
import type { CheckReport } from './CheckReport.ts';
import { checkSources } from './checkSources.ts';
import { InputError } from './InputError.ts';
import { parseSites } from './inSubnets.ts';
import { readSources } from './readSources.ts';
import { isAddress, parseAddress } from './ServerAddress.ts';
import { Sources } from './Sources.ts';
import type { RestartTester } from './testRestarts.ts';
import { tlsOptions } from './tlsOptions.ts';

export const TIMEOUT_S = 5;
const UNITS_US: Readonly<Record<string, number>> = { ms: 1e3, s: 1e6, m: 60e6, min: 60e6 };

/**
 * @param options the flags. `ignore` and `profile` are lists that commas separate.
 * @param restartTester simulates the restarts of a large twin in another thread
 * @throws an InputError if a source or an option cannot be used
 */
export async function runCheck(
  given: readonly string[],
  options: Options,
  onProgress: (text: string) => void = () => {},
  restartTester?: RestartTester,
): Promise<CheckReport> {
  const t = nodeEnglish({ safety, texts });
  const sites = options['sites'] === undefined ? null : parseSites(String(options['sites']));
  const server = SERVER_NAMES.find((name) => name === options['server']);
  const upgradeTo = parseTarget(options['upgrade-to']);
  const outageUsMax =
    options['max-outage'] === undefined ? null : parseOutage(String(options['max-outage']));
  const listOf = (flag: string) =>
    options[flag] === undefined
      ? undefined
      : String(options[flag])
          .split(/[\s,]+/)
          .filter(Boolean);
  const words = [...new Set(given)];
  const addresses = words.filter(isAddress).map((text) => parseAddress(text));
  const sources = new Sources();
  const files = await readSources(
    words.filter((word) => !isAddress(word)),
    listOf('profile'),
    sources,
    t,
  );
  if (addresses.length > 0) {
    // The client library is loaded only if it is needed.
    const { readServers } = await import('./readServers.ts');
    const timeoutMs = Number(options['timeout'] ?? TIMEOUT_S) * 1_000;
    const discovers = options['discover'] === true;
    await readServers(
      addresses,
      { timeoutMs, tls: tlsOptions(options, addresses), discovers, onProgress },
      sources,
    );
  }
  const page = String(options['page'] ?? OWN_PAGE);
  const settings = {
    page,
    outageUsMax,
    onProgress,
    restartTester,
    t,
    ...(server && { server }),
    ...(sites && { sites }),
    ...(upgradeTo && { upgradeTo }),
  };
  return checkSources(sources, files, listOf('ignore') ?? [], settings);
}

/** The nearest simulated server will not do, because it may have another RDB format. */
function parseTarget(text: Options[string] | undefined): ServerName | undefined {
  if (text === undefined) return undefined;
  const server = exactServer(String(text));
  if (server !== null) return server;
  throw new InputError(`--upgrade-to must be one of ${SERVER_NAMES.join(', ')}, not '${text}'.`);
}

/** A number without a unit is in seconds. */
function parseOutage(text: string): number {
  const [, number, unit = 's'] = /^(\d+(?:\.\d+)?) ?(ms|s|m|min)?$/.exec(text.trim()) ?? [];
  if (number === undefined)
    throw new InputError('--max-outage must be a duration, such as 10s, 500ms or 2m.');
  return Math.round(Number(number) * (UNITS_US[unit] ?? 0));
}
