/** Real ioredis 6.2.0 with `commandTimeout` stayed on a frozen Redis 7.0.15, although another node had become master. */
import { describe, expect, test } from 'vitest';
import { ApplicationRun, applicationSetup } from '../../../support/ApplicationRun.ts';

const CLIENTS = {
  'mode sentinel': 'new Redis({ commandTimeout: 2000 })',
  'mode cluster': 'new Redis.Cluster([], { redisOptions: { commandTimeout: 2000 } })',
};
/** In Cluster, the first shard has the slot of `b`. */
const WRITE = `record('write', await client.set('b', 1).catch((error) => error.message))`;
const PROGRAMS = {
  start: (client: string) =>
    `async function start() { const client = ${client}; for (;;) { ${WRITE}; await sleep(500); } }`,
  'the top level': (client: string) =>
    `const client = ${client}; async function request() { ${WRITE}; }`,
};

function startRun(program: string, settings: string, more = {}): ApplicationRun {
  const source = `import Redis from 'ioredis';\n${program}`;
  return new ApplicationRun({ ...applicationSetup(source, `${settings}; replicas 1`, 2), ...more });
}

describe.each(Object.entries(CLIENTS))('with %s', (settings, client) => {
  describe.each(Object.entries(PROGRAMS))('a client of %s with commandTimeout', (_, programOf) => {
    test.each([
      ['pause A', 'resume A'],
      ['power off A', 'power on A'],
      ['cut A from all and clients', 'heal'],
    ])('stays on its server after "%s", and leaves it after "%s"', (fault, repair) => {
      const run = startRun(programOf(client), settings).play(fault);
      const served = run.wait(100).values.length;

      expect(new Set(run.wait(40_000).values.slice(served))).toEqual(
        new Set(['Command timed out']),
      );
      expect(run.play(repair, 45_000).values.at(-1)).toBe('OK');
    });

    test('finds the new master after its connection has closed', () => {
      expect(startRun(programOf(client), settings).play('kill A', 15_000).values.at(-1)).toBe('OK');
    });
  });

  test('a client that each request creates finds the new master', () => {
    const program = `async function request() { const client = ${client}; ${WRITE}; }`;

    expect(startRun(program, settings).play('pause A', 15_000).values.at(-1)).toBe('OK');
  });

  test('the client of a stored exercise still follows the failover', () => {
    const run = startRun(PROGRAMS.start(client), settings, { engine11Rules: true });

    expect(run.play('pause A', 15_000).values.at(-1)).toBe('OK');
  });
});
