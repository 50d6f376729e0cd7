import { beforeAll, describe, expect, test } from 'vitest';
import type {
  SentinelFailover,
  SentinelWait,
} from '../../../../../src/model/protocol/failover/Failover.ts';
import { failoverSentence } from '../../../../../src/page/views/timeline/phases/failoverSentence.ts';
import {
  KILLED_AT_US,
  NO_SENTINEL_WAIT,
  recordedBySentinels,
} from '../../../../support/traceFixtures.ts';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';

const NAMES = ['A', 'A/1', 'A/2', 'S1', 'S2', 'S3'];

beforeAll(startWords);

function sentenceOf(change: Partial<SentinelFailover>, language = 'en') {
  const facts = {
    failover: recordedBySentinels(change),
    nameOf: (node: number) => NAMES[node] ?? '–',
    nowUs: KILLED_AT_US,
    hasClients: true,
  };
  return failoverSentence(facts, translatorFor(language));
}

function waiting(wait: Partial<SentinelWait>): Partial<SentinelFailover> {
  const waitingFor = { ...NO_SENTINEL_WAIT, kind: 'sdown', sentinel: 3, ...wait } as const;
  return { outcome: 'running', winner: -1, wonAtUs: -1, writeOkAtUs: -1, waitingFor };
}

describe('the sentence of a failover by Sentinels', () => {
  test('explains why it happened', () => {
    expect(sentenceOf({})).toBe(
      'A was killed. After 5.16 s, 2 Sentinels agreed that A was down (2 needed). S1 won 3 votes (2 needed) and promoted A/1. Writes resumed after 6.28 s.',
    );
    expect(sentenceOf({ isForced: true })).toMatch(
      /^An operator ran SENTINEL FAILOVER on S1 to replace A/,
    );
  });

  test("reports the other replicas' progress until all are done", () => {
    expect(sentenceOf({ reconfiguredAtUs: -1, following: 0 })).toMatch(/1 at a time.*so far: 0\.$/);
  });

  test('names the reason of each replica, and what helps', () => {
    const ineligible = [
      { node: 1, reason: 'priorityZero' },
      { node: 2, reason: 'down' },
    ] as const;
    const sentence = sentenceOf(waiting({ kind: 'blocked', block: 'noGoodReplica', ineligible }));

    expect(sentence).toContain('A/1 is ineligible because its replica-priority is 0');
    expect(sentence).toContain('Run CONFIG SET replica-priority 100 on A/1.');
    expect(sentence).toContain('A/2 is not eligible: it is down.');
  });

  test('states what a forced failover can lose', () => {
    const sentence = sentenceOf(
      waiting({ kind: 'blocked', block: 'tooFewVote', have: 1, missing: 4 }),
    );

    expect(sentence).toContain('Restart S2. Alternatively, run SENTINEL FAILOVER mymaster on S1');
    expect(sentence).toContain('those that the old master accepts until it is demoted');
  });

  test.each(['en', 'zh-CN'])('leaves no placeholder unfilled in %s', (language) => {
    const kinds = ['sdown', 'odown', 'votes', 'choice', 'promotion'] as const;
    const sentences = [
      ...kinds.map((kind) =>
        sentenceOf(waiting({ kind, candidate: 1, untilUs: KILLED_AT_US + 9 }), language),
      ),
      sentenceOf(
        { ...waiting({ kind: 'retry', block: 'waitingRetry' }), lastAbort: 'not-elected' },
        language,
      ),
      sentenceOf({ writeOkAtUs: -1, reconfiguredAtUs: -1 }, language),
    ];

    expect(sentences.filter((text) => /\{\{|phases\.|undefined|–/.test(text))).toEqual([]);
  });
});
