/**
 * `slotscope check SOURCE…`: builds a simulated twin of a deployment, reports what is wrong with it
 * and its single points of failure, and fails if there are findings.
 */
import { bidiIsolate } from '../base/bidiIsolate.ts';
import { SERVER_NAMES } from '../protocol/servers/serverNames.ts';
import { hidePasswords, readCommandLine } from './arguments.mjs';
import { InputError } from './check/InputError.ts';
import { reportText } from './check/reportText.ts';
import { runCheck, TIMEOUT_S } from './check/runCheck.ts';
import { endWithParent, showProgress } from './terminal.ts';

const HELP = `slotscope check SOURCE… [flags]

A SOURCE is a file, a folder, - for standard input, or a redis://, rediss:// or valkey:// address. Files can be
configuration files, CLUSTER NODES, INFO or SENTINEL output, Compose, Kubernetes and Helm files, or logs. All sources
describe one deployment. A server gets only read-only commands, and its password may be given in REDISCLI_AUTH or
VALKEYCLI_AUTH. To log in as a user with that password, write redis://USER:@HOST.

  --json            print the report as JSON
  --fail-on LEVEL   the lowest severity that gives exit code 1: error (default), warning or never
  --discover        also connect to the nodes that a server lists, with the same password
  --timeout S       seconds to wait for a connection or a reply (default ${TIMEOUT_S})
  --sites SUBNETS   one subnet for each site, such as 10.0.1.0/24,10.0.2.0/24
  --server NAME     simulate ${SERVER_NAMES.join(', ')} (default: as in the sources)
  --page URL        the page that the link opens (default: the one that \`npx slotscope\` serves)
  --cacert FILE, --cert FILE, --key FILE, --insecure    TLS options, as in redis-cli

The exit code is 0 if there is no finding at or above --fail-on, 1 if there is one, and 2 if a source cannot be read.`;

/** The severities that each value of `--fail-on` fails on. */
const FAILING: Readonly<Record<string, readonly string[]>> = {
  error: ['error'],
  warning: ['error', 'warning'],
  never: [],
};

const SPECS = {
  json: { kind: 'flag' },
  'fail-on': { kind: 'text', values: Object.keys(FAILING) },
  discover: { kind: 'flag' },
  timeout: { kind: 'number', min: 0.1, max: 600 },
  sites: { kind: 'text' },
  server: { kind: 'text', values: SERVER_NAMES },
  page: { kind: 'text' },
  cacert: { kind: 'text' },
  cert: { kind: 'text' },
  key: { kind: 'text' },
  insecure: { kind: 'flag' },
} as const;

async function main(words: readonly string[]): Promise<number> {
  if (words.includes('--help') || words.includes('-h')) {
    console.log(HELP);
    return 0;
  }
  const { options, positionals } = readCommandLine(words, SPECS, Infinity);
  if (positionals.length === 0) throw new InputError(`a source is required\n\n${HELP}`);
  const report = await runCheck(positionals, options, showProgress).finally(() => showProgress(''));
  console.log(options['json'] ? JSON.stringify(report, null, 2) : reportText(report));
  const failing = FAILING[String(options['fail-on'] ?? 'error')] ?? [];
  return Number(report.findings.some(({ severity }) => failing.includes(severity)));
}

endWithParent();
void main(process.argv.slice(2)).then(
  (code) => (process.exitCode = code),
  (thrown: unknown) => {
    // Any other error also ends with code 2, because code 1 would report a finding.
    const text = thrown instanceof InputError ? thrown.message : ((thrown as Error).stack ?? '');
    console.error(`slotscope check: ${bidiIsolate(hidePasswords(text))}`);
    process.exitCode = 2;
  },
);
