/** The property that more true evidence never makes an answer false, or its advice impossible. */
import { chance, pick, randomSourceOf } from '../simulation/RandomSource.ts';
import { checkText } from './Answer.ts';
import { drawEvidence, listForms } from './evidence.ts';
import { findFalseStatements } from './findFalseStatements.ts';
import { drawIncident } from './Incident.ts';
import { readAdvice } from './readAdvice.ts';
import { runCommand } from './terminalOutput.ts';
import { playOut } from './tryAdvice.ts';

const ADDED_REPLIES = 3;

/** Adds PINGs and other nodes' replies and logs to a paste, in a random order. Returns the violations. */
export async function judgeFurtherEvidence(
  seed: number,
  wanted: string | null = null,
): Promise<{ readonly violations: readonly string[]; readonly transcript: string }> {
  const incident = await drawIncident(seed, wanted);
  await using scene = incident.scene;
  const random = randomSourceOf({ seed }, 'further evidence');
  const { witness, text } = await drawEvidence(incident, random);
  const texts = [text];
  const add = (one: string): number => (chance(random, 70) ? texts.push(one) : texts.unshift(one));
  for (const node of incident.now)
    if (chance(random, node.state === 'up' ? 40 : 90)) add(await runCommand(scene, node, ['PING']));
  const running = incident.now.filter(({ state }) => state === 'up');
  for (let count = 0; count < ADDED_REPLIES; count++)
    add(await pick(random, Object.values(listForms(scene, pick(random, running))))());
  const answer = await checkText(`${texts.join('\n')}\n`);
  const later = findFalseStatements(answer, { ...incident, now: await scene.nodes() });
  const { steps } = readAdvice({ answer, incident, witness });
  const { failedSteps = [] } = steps.length === 0 ? {} : await playOut(seed, incident, steps);
  const refuted = findFalseStatements(answer, incident).filter((one) => later.includes(one));
  return {
    violations: [...refuted, ...failedSteps],
    transcript: [incident.name, ...texts, ...answer.lines].join('\n'),
  };
}
