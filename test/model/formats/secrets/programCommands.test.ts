import { expect, test } from 'vitest';
import { containsSecret } from '../../../../src/model/formats/containsSecret.ts';
import { PasswordPositions } from '../../../../src/model/formats/secrets/PasswordPositions.ts';
import { findPasswords } from '../../../../src/model/formats/secrets/KnownPasswords.ts';
import { Placeholders } from '../../../../src/model/formats/secrets/Placeholders.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import type { RunSetup } from '../../../../src/model/protocol/RunSetup.ts';

function replacePasswords(source: string): { found: string[]; replaced: string } {
  const found: string[] = [];
  const replaced = new PasswordPositions((text, role) => {
    if (role !== 'password' || text === '') return text;
    found.push(text);
    return 'xxxxxxxx1';
  }).inProgram(source);
  return { found, replaced };
}

test.each([
  "await redis.auth('Zebra33aa')",
  'redis.auth(\n  user, // the name, (any)\n  `Zebra33aa`,\n)',
  "redis.auth('Zebra33aa', (error) => log(error, 1))",
  "redis.auth(process.env.P ?? 'Zebra33aa')",
  "redis.auth('\\x5Aebra33aa')",
  "const word = 'Zebra33aa'; redis.auth(word)",
  "const password = 'Zebra33aa'; redis.auth(password)",
  "redis.hello(3, 'AUTH', 'ann', 'Zebra33aa')",
  "redis.config('SET', 'maxmemory', size(1, 2), 'masterauth', 'Zebra33aa')",
  "redis.multi().acl('SETUSER', 'ann', ['on', '>Zebra33aa']).exec()",
  "redis.migrate(host, 6379, 'k', 0, 500, 'AUTH2', 'ann', 'Zebra33aa')",
  "redis.sentinel('SET', 'mymaster', 'auth-pass', 'Zebra33aa')",
  'redis.call("AUTH", "Zebra33aa")',
])('%j has a password, which is replaced', (source) => {
  expect(containsSecret({ source })).toBe(true);
  const { found, replaced } = replacePasswords(source);
  expect(found).toEqual(['Zebra33aa']);
  expect(replaced).not.toContain('ebra33aa');
});

test('only the password changes', () => {
  expect(replacePasswords("redis.auth('ann', 'it\\'s'); redis.get('k')")).toEqual({
    found: ["it's"],
    replaced: `redis.auth('ann', "xxxxxxxx1"); redis.get('k')`,
  });
});

test.each([
  "redis.config('GET', 'requirepass')",
  "redis.config('SET', 'maxmemory', '1mb')",
  "redis.acl('WHOAMI'); redis.hello(3); redis.call('GET', 'k'); f.call()",
  'redis.auth(process.env.P)',
])('%j has no password', (source) => {
  expect(containsSecret({ source })).toBe(false);
  expect(replacePasswords(source).replaced).toBe(source);
});

test.each([
  ["redis.auth('abc')", 'redis.auth("xx1")'],
  ["new Redis('redis://:abc@a')", "new Redis('redis://:xx1@a')"],
])('in a link, %j has the placeholder of the server’s password', (source, expected) => {
  const base = expandSetup({ ...DEFAULT_SETUP, config: { requirepass: 'abc' } });
  const workload = { ...base.workload, application: { source } };
  const run = { setup: { ...base, workload } as RunSetup, inputs: [] };
  const { setup } = new Placeholders(findPasswords(run)).inData(run);
  expect(setup.config['requirepass']).toBe('xx1');
  expect(setup.workload.application?.source).toBe(expected);
});
