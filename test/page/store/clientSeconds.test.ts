import { expect, test } from 'vitest';
import { applyClientSeconds, onClientSeconds } from '../../../src/page/store/clientSeconds.ts';
import { workspace } from '../../support/workspace.ts';
import type { ClientSecond } from '../../../src/model/protocol/ClientsSummary.ts';

function secondsFrom(first: number, count: number): readonly ClientSecond[] {
  return Array.from({ length: count }, (_, at) => ({
    second: first + at,
    ok: 300,
    errors: 0,
    redirects: 0,
    latencyP50Us: 500,
    latencyP99Us: 900,
  }));
}

test('a run of several days keeps its last hour of samples', () => {
  applyClientSeconds(workspace.session, { seconds: secondsFrom(1, 1_000), reset: true });
  for (let first = 1_001; first < 200_000; first += 500)
    applyClientSeconds(workspace.session, { seconds: secondsFrom(first, 500), reset: false });

  const known: ClientSecond[] = [];
  onClientSeconds(workspace.session, ({ seconds }) => known.push(...seconds));
  expect(known).toHaveLength(3_600);
  expect(known.at(-1)?.second).toBe(200_000);
});
