import { expect, test } from 'vitest';
import { engineApi } from '../../../src/engine/engineApi.ts';
import { commandHelp } from '../../../src/engine/index.ts';
import { kit } from '../../../src/engine/server/kit.ts';
import { isRedisConf } from '../../../src/formats/texts/isRedisConf.ts';

test('every directive is known from a command, unless it is one as well', () => {
  const commands = new Set(commandHelp().map(({ name }) => name.toLowerCase()));
  expect(engineApi.look.readDirective('port', '1').kind).toBe('own');
  const names = [...kit.configs.specs.keys(), ...kit.configs.aliases.keys()];

  const unknown = names.filter((name) => !isRedisConf([`${name} 1`]));

  expect(unknown.filter((name) => !commands.has(name))).toEqual([]);
  expect([...commands].filter((name) => isRedisConf([`${name} 1`]))).toEqual([]);
});

test('a sentinel.conf is one, what is asked of a Sentinel is none', () => {
  expect(isRedisConf(['sentinel monitor mymaster 10.0.0.1 6379 2'])).toBe(true);
  expect(isRedisConf(['Sentinel Down-After-Milliseconds mymaster 5000'])).toBe(true);
  expect(isRedisConf(['SENTINEL GET-MASTER-ADDR-BY-NAME mymaster'])).toBe(false);
  expect(isRedisConf(['SENTINEL MYID'])).toBe(false);
});

test('what begins like traffic is none', () => {
  expect(isRedisConf(['', '# by hand', 'save 900 1', 'appendonly yes'])).toBe(true);
  expect(isRedisConf(['me@host:~$ cat redis.conf', 'appendonly yes'])).toBe(true);
  expect(isRedisConf(['SET port 7000', 'cluster-enabled yes'])).toBe(false);
  expect(isRedisConf(['redis-cli get a'])).toBe(false);
  expect(isRedisConf([])).toBe(false);
});
