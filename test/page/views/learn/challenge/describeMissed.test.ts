import { beforeAll, expect, test } from 'vitest';
import { decidedAtUs } from '../../../../../src/analysis/runs/claims/decidedAtUs.ts';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import type { Claim } from '../../../../../src/model/protocol/claims/Claim.ts';
import { CLAIM_METRIC_NAMES } from '../../../../../src/model/protocol/claims/metricNames.ts';
import type { RunFacts } from '../../../../../src/model/protocol/claims/RunFacts.ts';
import { describeMissed } from '../../../../../src/page/views/learn/challenge/missed/describeMissed.ts';
import { challengeNamed, playActions } from '../../../../support/playChallenge.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { workspace } from '../../../../support/workspace.ts';

const RUNS = {
  failover: ['stop-the-cluster', ['0 delay replication to A/1 by 1 s', '2 kill A']],
  stopped: ['stop-the-cluster', ['0 kill A', '0 kill A/1']],
} as const;
const facts = {} as Record<keyof typeof RUNS, RunFacts>;

beforeAll(async () => {
  await startWords();
  for (const [run, [name, lines]] of Object.entries(RUNS)) {
    const lesson = challengeNamed(name);
    const challenge = { level: 'break', par: 1, hints: [], goals: [] } as const;
    const allows = ['node.kill', 'replica.slow'];
    const verdict = await playActions({ ...lesson, challenge: { ...challenge, allows } }, lines);
    if ('facts' in verdict) facts[run as keyof typeof RUNS] = verdict.facts;
  }
});

const explain = (claim: Claim, run: keyof typeof RUNS, language = 'en'): string =>
  describeMissed(workspace.session, translatorFor(language), claim, facts[run])
    .join(' ')
    .replaceAll(/\s/g, ' ');

const WON: Claim = { event: 'failover.won' };
const NO_LOSS: Claim = { metric: 'lostWrites', atMost: 0 };
const ALL_SERVED: Claim = { metric: 'unavailableShards', atMost: 0 };

test.each<[Claim, keyof typeof RUNS, RegExp]>([
  [
    ALL_SERVED,
    'stopped',
    /^Shards B, C still reject writes. Writes to shard A still get no reply.$/,
  ],
  [
    { not: ALL_SERVED },
    'failover',
    /^By the end of the test, a failover has replaced A with A\/1. Shards A, B, C still accept writes.$/,
  ],
  [{ all: [ALL_SERVED, NO_LOSS] }, 'failover', /^\d+ acknowledged writes were lost.$/],
  [{ metric: 'lostWrites', atLeast: 200 }, 'failover', /lost. The goal needs at least 200.$/],
  [{ metric: 'longestOutageS', atMost: 1 }, 'stopped', /^The longest outage lasted 10.0 s. The/],
  [{ metric: 'partialResyncBytes', atLeast: 1 }, 'stopped', /could not be measured/],
  [WON, 'stopped', /^The goal needs an election win, which did not happen.$/],
  [{ ...WON, times: 2 }, 'failover', /2 times, but it happened only once.$/],
  [{ ...WON, node: 'B/1' }, 'failover', /an election win on B\/1, which did not happen.$/],
  [{ not: WON }, 'failover', /^The goal does not allow what happened at .*A\/1 wins/],
  [{ any: [{ reply: 'B', like: 'OK' }, WON] }, 'stopped', /^B never replied with “OK”. The goal/],
  [{ any: [ALL_SERVED, NO_LOSS] }, 'failover', /^$/],
])('%j is explained after the run %s', (claim, run, sentence) => {
  expect(explain(claim, run)).toMatch(sentence);
});

test.each(['en', 'zh-CN'])('every metric has a sentence in %s', (language) => {
  for (const metric of CLAIM_METRIC_NAMES)
    for (const run of ['failover', 'stopped'] as const)
      expect(explain({ metric, atLeast: 1e12 }, run, language)).toMatch(
        /^(?!.*(missed|lesson)\.\w).+[.。]$/,
      );
});

test('a condition is decided when its value can no longer change', () => {
  const { events, summary } = facts.failover;
  const timeOf = (kind: string) => events.find((one) => one.kind === kind)?.atUs;
  const decided = (claim: Claim): number => decidedAtUs(claim, facts.failover);

  expect(decided(WON)).toBe(timeOf('failover.won'));
  expect(decided({ not: WON })).toBe(timeOf('failover.won'));
  expect(decided({ all: [ALL_SERVED, NO_LOSS] })).toBe(timeOf('write.lost'));
  expect(decided({ all: [ALL_SERVED, WON] })).toBe(summary.nowUs);
  expect(decided({ metric: 'lostWrites', atLeast: 1, atMost: 999 })).toBe(summary.nowUs);
  expect(decided({ metric: 'longestOutageS', atMost: 1 })).toBe(11_000_000);
});
