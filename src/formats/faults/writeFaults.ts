/** What was done in a run, as a list of timed faults that reads back to the same. */
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { TimedInput, WorldInput } from '../../protocol/WorldInput.ts';
import { PHRASES, writePhrase } from './faultPhrases.ts';
import { reading } from '../InputError.ts';
import { Places } from './Places.ts';
import { readDeed } from './readFaults.ts';

/** The first is at second 0. What the list has no words for stays in it as a comment, so that nobody misses it. */
export function writeFaults(inputs: readonly TimedInput[], setup: RunSetup): readonly string[] {
  const places = new Places(setup);
  const firstUs = inputs[0]?.atUs ?? 0;
  return inputs.map(({ atUs, input }) => {
    const second = Math.round((atUs - firstUs) / 1_000) / 1_000;
    const text = waysToSay(input, places).find((way) => means(way, input, places));
    if (text === undefined) return `# ${second} ${input.type}`;
    if (input.type === 'process.add') places.admit(input);
    return `${second} ${text}`;
  });
}

function waysToSay(input: WorldInput, places: Places): readonly string[] {
  if (input.type === 'console.interrupt') return ['stop redis-cli'];
  if (input.type === 'process.add') return [`add server ${input.process.name}`];
  if (input.type !== 'console.command')
    return PHRASES.filter(({ type }) => type === input.type).map((phrase) =>
      writePhrase(phrase, { ...input }, places),
    );
  const words = input.argv.map((word) => (/^\S+$/.test(word) ? word : `"${word}"`));
  return [`${places.nodes[input.node]?.name}> ${input.follow ? '-c ' : ''}${words.join(' ')}`];
}

function means(text: string, input: WorldInput, places: Places): boolean {
  const read = reading(() => readDeed(text, places));
  return read.ok && read.value.map(essenceOf).join() === essenceOf(input);
}

/** Whichever console it was typed at, and in whatever order its fields stand. */
function essenceOf(input: WorldInput): string {
  const fields = Object.entries(input).filter(([name]) => name !== 'console');
  return JSON.stringify(fields.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
