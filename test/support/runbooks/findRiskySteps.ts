import type { ServerName } from '../../../src/protocol/servers/serverNames.ts';
import { CRASHES, deploymentOf, Drill, LAG_WRITES, stepsOf, type Crash } from './Drill.ts';
import type { Runbook } from './readRunbook.ts';
import { SimulatedTestbed } from './SimulatedTestbed.ts';
import { SITUATIONS, type Situation } from './situations.ts';
import { listMasters } from './Testbed.ts';

type Begin = (situation: Situation) => Promise<Drill>;

export function simulateOn(server: ServerName, seed = 1): Begin {
  return (situation) =>
    Drill.begin(new SimulatedTestbed(deploymentOf(situation, server), seed), situation);
}

/** Computes a page's table of crashes by crashing the master after each step. */
export async function findRiskySteps(name: string, begin: Begin): Promise<Runbook['riskySteps']> {
  const own = Object.values<Situation>(SITUATIONS).filter(({ runbook }) => runbook === name);
  const columns = [true, false]
    .map((hasAof) => own.filter((one) => one.hasAof !== !hasAof).map((one) => ({ ...one, hasAof })))
    .filter((column) => column.length > 0);
  const fillCell = async (column: readonly Situation[], crash: Crash): Promise<number[]> => {
    const steps = new Set<number>();
    for (const situation of column)
      for (const step of stepsOf(situation))
        if (await isRisky(() => begin(situation), step, crash)) steps.add(step);
    return [...steps];
  };
  return Promise.all(
    CRASHES.map((crash) => Promise.all(columns.map((one) => fillCell(one, crash)))),
  );
}

/** A shard has no master before a promotion and two during a handover. Each is crashed in a run of its own. */
async function isRisky(
  begin: () => Promise<Drill>,
  step: number,
  crash: Crash,
  at = 0,
): Promise<boolean> {
  const drill = await begin();
  await drill.followThrough(step);
  const [master, other] = (await listMasters(drill.testbed)).slice(at);
  if (master === undefined) return false;
  await drill.crash(master, crash);
  if ((await drill.finish()).lost > LAG_WRITES) return true;
  return other !== undefined && isRisky(begin, step, crash, at + 1);
}
