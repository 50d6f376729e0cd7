/** The status line's claims about clients must also hold for clients that cannot reach a node. */
import { expect, test } from 'vitest';
import { ProcessState } from '../../../src/protocol/Frame.ts';
import type { Availability } from '../../../src/protocol/Availability.ts';
import { chooseHeadline } from '../../../src/analysis/headline/headline.ts';
import type { HeadlineFacts } from '../../../src/analysis/headline/HeadlineFacts.ts';
import type { HeadlineCode } from '../../../src/analysis/headline/HeadlineCode.ts';
import type { HeadlineNode } from '../../../src/analysis/headline/headlineNodes.ts';
import { emptySummary } from '../../support/emptySummary.ts';
import { unavailable } from '../../support/unavailable.ts';
import { NO_WAIT, recordedPhases } from '../../support/traceFixtures.ts';

const MASTER = {
  state: ProcessState.up,
  isMaster: true,
  master: -1,
  slots: 8_192,
  isClusterOk: true,
};
const [A, A1, B] = [0, 1, 2];
const NODES: readonly HeadlineNode[] = [
  MASTER,
  { ...MASTER, isMaster: false, master: A, slots: 0 },
  MASTER,
];

function codeOf(
  changes: Readonly<Record<number, Partial<HeadlineNode>>>,
  summary: Partial<HeadlineFacts['summary']> = {},
  isCluster = true,
): HeadlineCode | null {
  return chooseHeadline({
    summary: { ...emptySummary, ...summary },
    nodes: NODES.map((node, at) => ({ ...node, ...changes[at] })),
    selected: null,
    isCluster,
    isScripted: false,
    wasBroken: true,
    wasCut: true,
    formation: null,
  }).code;
}

const dead = { state: ProcessState.killed };

test('a master is said to serve without its replica only if it is running, is a master and its cluster is up', () => {
  expect(codeOf({ [A1]: dead })).toBe('replicaDown');
  expect(codeOf({ [A1]: dead }, { availability: unavailable([A, 'clusterDown']) })).toBe(
    'replicaGone',
  );
  expect(codeOf({ [A1]: dead, [A]: { isMaster: false, master: B } }, {}, false)).toBe(
    'replicaGone',
  );
});

test('the deployment is reported healthy only if every shard has started and is available', () => {
  const starting = { ...emptySummary.availability, startupEndUs: [0, -1] };

  expect(codeOf({})).toBe('whole');
  expect(codeOf({}, { availability: unavailable([B, 'clusterDown']) })).toBeNull();
  expect(codeOf({}, { availability: starting })).toBeNull();
});

test('clients write to a partitioned master unless they cannot reach it or it has since failed', () => {
  const waitingFor = { ...NO_WAIT, kind: 'pfail' } as const;
  const failover = recordedPhases({
    master: A,
    faultKind: 'fault.cut',
    outcome: 'running',
    waitingFor,
  });
  const codeFor = (availability: Availability, changes = {}): HeadlineCode | null =>
    codeOf(changes, { failovers: [failover], availability });

  expect(codeFor(unavailable())).toBe('cutUnnoticed');
  expect(codeFor(unavailable([A, 'unreachable']))).toBe('silentUnnoticed');
  expect(codeFor(unavailable([A, 'frozen']))).toBe('silentUnnoticed');
  expect(codeFor(unavailable([A, 'down']), { [A]: dead })).toBe('deadUnnoticed');
});
