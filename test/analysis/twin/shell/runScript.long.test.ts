/** The evaluator of start-up scripts must print the same as the real bash, and must always end. */
import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { compareWithBash } from '../../../../tools/shell/compareWithBash.ts';
import { evaluateScript } from '../../../../tools/shell/evaluateScript.ts';
import { generateScript } from '../../../../tools/shell/generateScript.ts';
import { readAsFiles } from '../../../support/gatherTexts.ts';
import { SCRIPTS, UNSUPPORTED } from './scripts.ts';

/** Other systems have an older bash, or other implementations of sed and grep. */
const HAS_GNU_TOOLS = process.platform === 'linux' && !spawnSync('bash', ['-c', ':']).error;

describe.skipIf(!HAS_GNU_TOOLS)('the output equals that of bash', () => {
  test.each(Object.entries(SCRIPTS))('%s', (_, script) => {
    expect(compareWithBash([script])).toEqual({ known: 1, differences: [] });
  });

  test('for generated scripts, of which most are not unknown @costly', () => {
    const scripts = [...Array(300).keys()].map((seed) => generateScript(seed));
    const { known, differences } = compareWithBash(scripts);

    expect(differences).toEqual([]);
    expect(known).toBeGreaterThan(scripts.length / 2);
  });
});

test.each(UNSUPPORTED)('the output is marked as unknown: %s', (script) => {
  expect(evaluateScript(script).isKnown).toBe(false);
});

test.each([
  ['endless', 'while true; do echo waiting; done'],
  ['endless', 'while [[ 1 ]]; do while [[ 1 ]]; do x=1; done; done'],
  ['endless', 'for ((i = 0; i < 1; )); do :; done'],
  ['steps', 'x=a; while [ 1 ]; do x=$x$x; done'],
  ['steps', 'x=(a); while [ 1 ]; do x=("${x[@]}" "${x[@]}"); done'],
  ['steps', 'set -- a b; for i in $(seq 1 64); do set -- "$@" "$@"; done'],
  ['steps', 'echo a > f; for i in {1..40}; do sed -i "s/a/aaaa/g" f; done'],
  ['steps', 'for i in {1..999999999}; do :; done'],
  ['steps', 'for i in $(seq 1 999999999); do :; done'],
  ['steps', `echo ${'{a,b}'.repeat(40)}`],
  ['depth', 'f() { f; f; }; f'],
  ['depth', 'f() { echo $(f); }; f'],
  ['depth', 'x=\'eval "$x"\'; eval "$x"'],
  ['depth', 'echo ". ./self.sh" > self.sh; . ./self.sh'],
  ['depth', 'echo "sh self.sh" > self.sh; sh self.sh'],
])('a script is stopped with the cause %s: %s', (cause, script) => {
  expect(evaluateScript(script).unread).toEqual([cause]);
});

test.each([
  'until redis-cli ping; do sleep 1; done',
  'while [ ! -f /shared/ready ]; do sleep 1; done',
  '(while true; do sleep 1; done) &\n:',
  `[[ ${'a'.repeat(80)}_ =~ ^([a-z0-9]+[-.]?)+$ ]]`,
  `case ${'a'.repeat(200)} in ${'*a'.repeat(12)}*b) echo match;; esac`,
])('the script continues after %s', (script) => {
  const { output, unread } = evaluateScript(`{ ${script}; } > /dev/null; echo end`);

  expect({ output, unread }).toEqual({ output: 'end\n', unread: [] });
});

async function readScript(script: string) {
  const command = JSON.stringify(['bash', '-c', script.replaceAll('$', '$$$$')]);
  const { deployments, facts } = await readAsFiles({
    'compose.yml': `services:\n  cache: { image: redis, command: ${command} }\n`,
  });
  const all = [...facts, ...deployments.flatMap(({ plan }) => plan.problems)];
  return {
    servers: deployments.length,
    codes: all.filter((one) => one.severity).map(({ code }) => code),
  };
}

test.each([
  ['f() { f; }; f; redis-server', 'unknownDepth'],
  [`x=$(${'('.repeat(20_000)}1${')'.repeat(20_000)}); redis-server`, 'unknownDepth'],
  ['while true; do :; done; redis-server', 'unknownLoop'],
  ['exec numactl --interleave=all redis-server', 'unknownWrapper'],
  ['exec supervisord', 'unknownServer'],
])('a container that starts no known server is reported, case %#', async (script, code) => {
  expect(await readScript(script)).toEqual({ servers: 0, codes: [code] });
});

test.each([
  'exec timeout 24h redis-server',
  'exec setpriv --reuid redis --regid redis --clear-groups redis-server',
  'sudo -u redis redis-server',
])('the server is found in %s', async (script) => {
  expect(await readScript(script)).toEqual({ servers: 1, codes: [] });
});

test('a server is found before an endless loop, which hides its crash from the supervisor', async () => {
  expect(await readScript('redis-server & while true; do sleep 1; done')).toEqual({
    servers: 1,
    codes: ['unknownRestartDetached'],
  });
});
