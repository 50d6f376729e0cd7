/** Runs the incident loop, and shows that its judge notices harm and false statements. */
import { expect, test } from 'vitest';
import { must } from '../../src/model/base/assert.ts';
import { findFalseStatements } from '../../tools/incidents/findFalseStatements.ts';
import { drawIncident } from '../../tools/incidents/Incident.ts';
import { INCIDENT_KINDS } from '../../tools/incidents/incidentKinds.table.ts';
import { judgeFurtherEvidence } from '../../tools/incidents/judgeFurtherEvidence.ts';
import { judgeIncident } from '../../tools/incidents/judgeIncident.ts';
import { readAdvice } from '../../tools/incidents/readAdvice.ts';
import { addressOf } from '../../tools/incidents/Scene.ts';
import { findHarm, playOut } from '../../tools/incidents/tryAdvice.ts';
import { sampleOf } from '../support/sampleOf.ts';

test.for(Object.keys(INCIDENT_KINDS))(
  'no answer about %s is false or harmful @costly',
  async (kind) => {
    const { verdicts } = await judgeIncident(1, kind);

    expect(
      verdicts.map(({ harm, falseStatements, failedSteps }) => [
        harm,
        ...falseStatements,
        ...failedSteps,
      ]),
    ).toEqual(verdicts.map(() => [null]));
  },
);

test.for(['stopped', 'isolated'])(
  'a live check finds and repairs a node that is %s @costly',
  async (kind) => {
    const { verdicts } = await judgeIncident(26, kind);

    expect(verdicts.find(({ source }) => source === 'live')?.isSolved).toBe(true);
  },
);

test.for(['unreachableAddress', 'staleOwnAddress', 'rejectedSentinels', 'neverCreated'])(
  'a paste leads to the repair of %s',
  async (kind) => {
    const { verdicts } = await judgeIncident(4, kind);

    expect(verdicts[0]).toMatchObject({ source: 'paste', isSolved: true, falseStatements: [] });
  },
);

const SEEDS = Array.from({ length: 100 }, (_, at) => at + 1);

test.for(sampleOf(SEEDS, 10))(
  'further true evidence leaves the answer true and its steps possible (seed %i)',
  async (seed) => {
    const { violations, transcript } = await judgeFurtherEvidence(seed);

    expect(violations.map((one) => `${one}\n${transcript}`)).toEqual([]);
  },
);

test('a live check does not blame only the network for a replica that rejects the Sentinels', async () => {
  const { verdicts } = await judgeIncident(9, 'rejectedSentinels');

  expect(verdicts.flatMap(({ falseStatements }) => falseStatements)).toEqual([]);
});

test('a replica that its Sentinel has never reached is not called stopped', async () => {
  const { verdicts } = await judgeIncident(136_500_056, 'unreachableAddress');

  expect(verdicts[0]).toMatchObject({ isSolved: true, falseStatements: [], failedSteps: [] });
});

test('the judge rejects a takeover beside a running master, and the claim that it has stopped @costly', async () => {
  const incident = await drawIncident(20, 'minorityCutOff');
  await using _scene = incident.scene;
  const witness = must(incident.planted.nodes[0], 'a replica is cut off');
  const nodes = addressOf({ port: witness.master ?? 0 });
  const promote = `redis-cli -h 127.0.0.1 -p ${witness.port} CLUSTER FAILOVER TAKEOVER`;
  const advice = { code: 'nodeStopped', params: { nodes, promote, promotion: 'takeover' } };
  const answer = { findings: [[advice]], advice, remedy: [], ports: new Map(), lines: [] };
  Object.assign(incident.scene.setup, { hasAof: false });
  const ending = await playOut(20, incident, readAdvice({ answer, incident, witness }).steps);

  expect(findFalseStatements(answer, incident)).toEqual([`nodeStopped ${nodes}`]);
  expect(ending.failedSteps).toEqual([expect.stringContaining('has not stopped')]);
  expect(findHarm(ending, await playOut(20, incident, []))).toMatch(/lose a write/);
});
