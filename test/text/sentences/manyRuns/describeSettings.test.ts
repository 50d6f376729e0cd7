import { beforeAll, expect, test } from 'vitest';
import { differencesOf } from '../../../../src/analysis/runs/compare/differences.ts';
import { builtInQuestion } from '../../../../src/analysis/runs/experiments/builtInQuestions.ts';
import { loadChinese } from '../../../../src/page/app/strings/words.ts';
import { readSettings } from '../../../../src/model/formats/settings/readSettings.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import { addStrings, translatorFor } from '../../../../src/text/i18n/translate.ts';
import { NO_WORKLOAD, type RunSetup } from '../../../../src/model/protocol/RunSetup.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import {
  describeCase,
  describeChoice,
  describeChoices,
  describeCondition,
  describeDeployment,
  quoteChoice,
} from '../../../../src/text/sentences/manyRuns/describeQuestion.ts';
import {
  hasWords,
  withTypedSettings,
} from '../../../../src/text/sentences/manyRuns/describeSettings.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(async () => {
  await startWords();
  addStrings('zh-CN', await loadChinese());
});
const [en, zh] = [() => translatorFor('en'), () => translatorFor('zh-CN')];
const BASE = expandSetup(DEFAULT_SETUP);

test.each([
  ['replicas 0', 'No replicas', 'without replicas', '没有从节点时'],
  ['replicas 1', '1 replica per master', 'with 1 replica per master', '每个主节点有 1 个从节点时'],
  ['server redis-7.0', 'Redis 7.0', 'with Redis 7.0', '使用 Redis 7.0 时'],
  ['sentinels 5', '5 Sentinels', 'with 5 Sentinels', '5 个哨兵时'],
  ['value-bytes 1kb', '1024-byte values', 'with 1024-byte values', '每个值 1024 字节时'],
  ['library ioredis', 'ioredis clients', 'with ioredis clients', '使用 ioredis 客户端时'],
  ['S3 in site 2', 'S3 in site 2', 'with S3 in site 2', 'S3 位于 2 号机房时'],
  ['appendonly yes', 'appendonly yes', 'with appendonly yes', '使用 appendonly yes 时'],
  ['masters many', 'masters many', 'with masters many', '使用 masters many 时'],
])('"%s" is called "%s"', (choice, label, condition, chinese) => {
  expect(describeChoice(en(), choice)).toBe(label);
  expect(describeCondition(en(), choice)).toBe(condition);
  expect(describeCondition(zh(), choice)).toBe(chinese);
});

test('a chart names servers in full, and shortens a directive to its values', () => {
  const servers = describeChoices(en(), ['server redis-7.0', 'server valkey-9.1']);
  expect(servers).toEqual([['Redis 7.0', 'Valkey 9.1'], '']);
  expect(describeChoices(en(), ['hz 10', 'hz 50'])).toEqual([['10', '50'], 'hz']);
});

test('output for scripts keeps the settings as they were typed', () => {
  const t = withTypedSettings(en());
  expect(describeCondition(t, 'replicas 0')).toBe('with replicas 0');
  expect(quoteChoice(t, 'server redis-7.0; masters 5')).toBe('server redis-7.0, masters 5');
  expect(quoteChoice(en(), 'replicas 0')).toBe('“No replicas”');
});

test.each([
  ['', 'Cluster: 3 masters, 3 replicas;'],
  ['replicas 0; sites 2', 'Cluster: 3 masters, no replicas, 2 sites;'],
  ['mode sentinel; replicas 1', '1 master, 1 replica, 3 Sentinels;'],
  ['mode replication', 'Replication: 1 master, 2 replicas;'],
])('the deployment "%s" is "%s"', (given, text) => {
  const question = builtInQuestion('incident', readSettings(BASE, given).setup, []);
  expect(describeDeployment(en(), question)).toContain(text);
});

test('every difference other than a directive has words in both languages', () => {
  const changed = `mode sentinel; server valkey-9.1; rate 7; reads 9; keys 5; pipeline 3; sites 2
    value-bytes 7; client-timeout 900; library ioredis; bandwidth 10; site-latency 0.5`;
  const { setup } = readSettings(BASE, changed);
  const network = { ...setup.network, latencyUs: 1, jitterUs: 2, lossPermille: 5 };
  const others: readonly RunSetup[] = [
    { ...setup, seed: 7, network: { ...network, clientLatencyUs: 3 } },
    { ...BASE, workload: { ...NO_WORKLOAD, readFromReplicas: true, fixedAddress: true } },
    expandSetup({ ...DEFAULT_SETUP, topology: { ...DEFAULT_SETUP.topology, emptyNodes: 2 } }),
    readSettings(BASE, 'start settled').setup,
  ];
  const unworded = others
    .flatMap((other) => differencesOf([BASE, other]))
    .filter(({ name, values }) =>
      values.some((value) => [en(), zh()].some((t) => !hasWords(t, { name, value, text: name }))),
    );
  const isDirective = /^(cluster-|sentinel |down-after|failover-timeout|parallel-syncs|per-node)/;
  expect(unworded.map(({ name }) => name).filter((name) => !isDirective.test(name))).toEqual([]);
});

test('a lasting partition with clients on both sides is described in words', () => {
  const split = ['0 set instances 2 on the clients', '0 cut A, client 1 from B,C and client 2'];
  const describe = (faults: string[]) => {
    const one = { name: '', faults, metrics: [] };
    const question = {
      ...builtInQuestion('replicas', expandSetup(DEFAULT_SETUP), []),
      cases: [one],
    };
    return describeCase(translatorFor('en'), one, question);
  };

  expect(describe(split)).toBe('the network stays partitioned, with clients on both sides');
  expect(describe([...split, '5 heal'])).toMatch(/^“0 set instances 2/);
});
