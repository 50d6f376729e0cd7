import { beforeAll, expect, test } from 'vitest';
import { english } from '../../../src/app/words.ts';
import type { LinkFault } from '../../../src/protocol/WorldInput.ts';
import { NO_HEADLINE } from '../../../src/analysis/headline/headline.ts';
import type { HeadlineCode } from '../../../src/analysis/headline/HeadlineCode.ts';
import { translatorFor } from '../../../src/i18n/translate.ts';
import { formatHeadline } from '../../../src/sentences/headline/headlineWords.ts';
import {
  NO_SENTINEL_WAIT,
  NO_WAIT,
  recordedPhases,
  recordedBySentinels,
} from '../../support/traceFixtures.ts';
import { setCurrentLanguage } from '../../../src/i18n/useT.ts';
import { downtimeOf } from '../../../src/analysis/headline/downtime.ts';
import { emptySummary } from '../../support/emptySummary.ts';
import { unavailable } from '../../support/unavailable.ts';
import { startWords } from '../../support/startWords.ts';

const CODES = Object.keys(english.headline).filter(
  (key) =>
    !/^(intro|offer|label|nodes|meanwhile|ineligible|outOfSync|refusesWrites|misdirected|ruler|keyFrames)/.test(
      key,
    ),
) as readonly HeadlineCode[];

const cast = { nameOf: (node: number) => `#${node}` };

beforeAll(startWords);

test('the status line names the nodes involved and the duration', () => {
  const failover = recordedPhases();
  const headline = { ...NO_HEADLINE, code: 'replaced', failover, outageUs: 3_390_000 } as const;

  expect(formatHeadline(headline, cast, translatorFor('en'))).toBe(
    '#3 replaced #2 as master. Writes failed for 3.39 s.',
  );
});

test('an ongoing failover says when the whole cluster is down', () => {
  const failover = recordedPhases({ waitingFor: { ...NO_WAIT, kind: 'schedule' } });
  const headline = {
    ...NO_HEADLINE,
    code: 'failed',
    failover,
    areAllMastersRejecting: true,
    downtime: downtimeOf({ ...emptySummary, availability: unavailable([2, 'down']) }),
  } as const;

  expect(formatHeadline(headline, cast, translatorFor('en'))).toBe(
    'Writes would fail now. #2 is down. A majority agrees that #2 has failed (FAIL). The cluster is down (CLUSTERDOWN).',
  );
});

const waitingFor = {
  ...NO_SENTINEL_WAIT,
  kind: 'blocked',
  block: 'noGoodReplica',
  ineligible: [{ node: 1, reason: 'priorityZero' }],
} as const;

test.each(['en', 'zh-CN'])('every status has its sentence in %s', async (language) => {
  setCurrentLanguage(language);
  const failovers = [recordedPhases(), recordedBySentinels({ waitingFor })];
  const isOpen = (text: string): boolean => text === '' || /\{\{|undefined/.test(text);
  // Some codes apply to clusters, some to Sentinel deployments and some to both.
  const missing = CODES.filter((code) =>
    failovers.every((failover) => {
      const about = code.startsWith('link') ? null : failover;
      const move = /^(moving|leftOpen)$/.test(code) ? { source: 0, target: 4, slot: 7 } : null;
      return isOpen(
        formatHeadline({ ...NO_HEADLINE, code, failover: about, move }, cast, translatorFor('en')),
      );
    }),
  );

  expect(missing).toEqual([]);
});

test('a link fault names its sides, and counts a large one', async () => {
  setCurrentLanguage('en');
  const fault = { from: [0], to: [1, 2, 3, 4], kind: 'cut' } as unknown as LinkFault;

  expect(
    formatHeadline({ ...NO_HEADLINE, code: 'linkCut', fault }, cast, translatorFor('en')),
  ).toBe('#0 and 4 nodes cannot reach each other.');
});
