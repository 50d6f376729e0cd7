/** Reads every source of a command line, and checks the deployment that they describe. */
import { OWN_PAGE } from '../../formats/runs/link.ts';
import { SERVER_NAMES } from '../../protocol/servers/serverNames.ts';
import type { Options } from '../arguments.mjs';
import type { CheckReport } from './CheckReport.ts';
import { checkSources } from './checkSources.ts';
import { parseSites } from './inSubnets.ts';
import { readPath } from './readFiles.ts';
import { isAddress, parseAddress } from './ServerAddress.ts';
import { listNames, Sources } from './Sources.ts';
import { tlsOptions } from './tlsOptions.ts';

export const TIMEOUT_S = 5;

/** @throws an InputError if a source or an option cannot be used */
export async function runCheck(
  given: readonly string[],
  options: Options,
  onProgress: (text: string) => void = () => {},
): Promise<CheckReport> {
  const sites = options['sites'] === undefined ? null : parseSites(String(options['sites']));
  const server = SERVER_NAMES.find((name) => name === options['server']);
  const words = [...new Set(given)];
  const addresses = words.filter(isAddress).map((text) => parseAddress(text));
  const sources = new Sources();
  const files: string[] = [];
  for (const path of words.filter((word) => !isAddress(word)))
    files.push(...(await readPath(path, sources)));
  if (files.length > 1)
    sources.assumptions.add(
      `These files are assumed to describe one deployment: ${listNames(files)}.`,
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
  return checkSources(sources, {
    page,
    onProgress,
    ...(server && { server }),
    ...(sites && { sites }),
  });
}
