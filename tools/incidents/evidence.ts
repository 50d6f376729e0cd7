/** Chooses the texts that an operator pastes. */
import type { NodeInfo } from '../../src/node/bridge/library/slotscope.d.ts';
import { chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { damagePaste } from './damagePaste.ts';
import type { Incident } from './Incident.ts';
import type { Scene } from './Scene.ts';
import { readLog, runCommand } from './terminalOutput.ts';

const PROSE = [
  'Our application has been getting errors since this morning. Any idea what is wrong?',
  'Hi, we did not change anything, but monitoring is red. This is what I see:',
];

export interface Evidence {
  readonly witness: NodeInfo;
  readonly form: string;
  readonly text: string;
}

export async function drawEvidence(incident: Incident, random: RandomSource): Promise<Evidence> {
  const { scene, planted, now } = incident;
  const running = now.filter(({ state }) => state === 'up');
  const preferred = running.filter(({ port }) =>
    planted.witnesses?.some((one) => one.port === port),
  );
  const witness = pick(random, preferred.length > 0 ? preferred : running);
  const own = listForms(scene, witness);
  const form = pick(random, [...Object.keys(own), 'mixture']);
  const chosen =
    form === 'mixture' ? Object.values(own).filter(() => chance(random, 70)) : [own[form]];
  const parts = form === 'mixture' ? [pick(random, PROSE), configOf(scene, witness)] : [];
  for (const read of chosen) parts.push((await read?.()) ?? '');
  parts.push(...((await planted.symptoms?.()) ?? []));
  return { witness, form, text: damagePaste(parts, random) };
}

export function listForms(scene: Scene, node: NodeInfo): Record<string, () => Promise<string>> {
  const typed = (line: string) => (): Promise<string> => runCommand(scene, node, line.split(' '));
  const common = { info: typed('INFO'), log: () => readLog(scene, node.port) };
  if (scene.setup.mode === 'cluster') return { nodes: typed('CLUSTER NODES'), ...common };
  if (node.role !== 'sentinel') return common;
  const lines = ['MASTER', 'REPLICAS', 'SENTINELS'].map((word) =>
    typed(`SENTINEL ${word} mymaster`),
  );
  const replies = async (): Promise<string> =>
    (await Array.fromAsync(lines, (read) => read())).join('\n');
  return { replies, ...common };
}

function configOf({ setup }: Scene, { port, role }: NodeInfo): string {
  if (role === 'sentinel') return `port ${port}\nsentinel resolve-hostnames no`;
  const cluster =
    setup.mode === 'cluster' ? ['cluster-enabled yes', 'cluster-node-timeout 2000'] : [];
  const own = Object.entries(setup.config).map((pair) => pair.join(' '));
  return [`port ${port}`, `appendonly ${setup.hasAof ? 'yes' : 'no'}`, ...cluster, ...own].join(
    '\n',
  );
}
