/**
 * Reads a lesson's deeds in words that a teacher can write: `kill A`, `cut A from all`, `A/1> GET user:1`. With a
 * second before it, `15.5 heal`, it happens by itself.
 */
import type { TimedInput, WorldInput } from '../../protocol/WorldInput.ts';
import { FAULT_FORMS, type DeedForm } from './faultForms.ts';

/** Names of the nodes, by their numbers. */
export type Names = readonly string[];

/** The nodes of each site, which deeds call `site 1` and so on. */
export type Sites = readonly (readonly number[])[];

/** A refusal lists no more. */
const NAMES_SHOWN = 60;

const FORMS: readonly DeedForm[] = [
  ...FAULT_FORMS,
  // Ctrl-C at the console that deeds are typed at.
  { like: /^stop redis-cli$/, means: () => [{ type: 'console.interrupt', console: 0 }] },
  {
    like: /^(\S+)> (-c )?(.+)$/,
    means: ([who = '', follows, line = ''], nodes) =>
      nodes(who).map((node) => ({
        type: 'console.command',
        console: 0,
        node,
        argv: wordsOf(line),
        follow: follows !== undefined,
      })),
  },
];

/** @returns the inputs, or a text: what is wrong with it */
export function readDeeds(
  text: string,
  names: Names,
  sites: Sites = [],
): readonly WorldInput[] | string {
  const unknown: string[] = [];
  const numbers = (group: string): readonly number[] => {
    if (group === 'all') return names.map((_, node) => node);
    const each = group.split(/,?(?<!site) (?:and )?|, ?/);
    return each.flatMap((name) => {
      const site = sites[Number(/^site (\d)$/.exec(name)?.[1]) - 1];
      if (site === undefined && !names.includes(name)) unknown.push(name);
      return site ?? names.indexOf(name);
    });
  };
  for (const { like, means } of FORMS) {
    const found = like.exec(text);
    if (found === null) continue;
    const inputs = means(found.slice(1), numbers);
    if (unknown.length === 0) return inputs;
    const more = names.length > NAMES_SHOWN ? [`and ${names.length - NAMES_SHOWN} more`] : [];
    const known = [
      ...sites.map((_, site) => `site ${site + 1}`),
      ...names.slice(0, NAMES_SHOWN),
      ...more,
    ];
    return `there is no node ${unknown.join(', ')}; there are ${known.join(', ')}`;
  }
  return `nobody understands "${text}"; it could be "kill A", "cut A from all" or "A> GET user:1"`;
}

/** A line with the second at which it happens. */
export function readTimed(
  line: string,
  names: Names,
  sites: Sites = [],
): readonly TimedInput[] | string {
  const [, second, text = ''] = /^(\d+(?:\.\d+)?) (.+)$/.exec(line) ?? [];
  if (second === undefined) return `"${line}" does not begin with the second at which it happens`;
  const inputs = readDeeds(text, names, sites);
  if (typeof inputs === 'string') return inputs;
  return inputs.map((input) => ({ atUs: Math.round(Number(second) * 1_000_000), input }));
}

function wordsOf(line: string): readonly string[] {
  return (line.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ''));
}
