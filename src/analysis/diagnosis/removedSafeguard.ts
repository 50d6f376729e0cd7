/** Recognizes the remedies that end a symptom by turning off the limit which reports it. */
import type { RemovedSafeguard } from '../../protocol/Diagnosis.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import type { Proposal } from './Proposal.ts';

type Row = readonly [protects: RemovedSafeguard['protects'], off: RegExp];

/** For each directive, what it protects and the values that turn it off. */
const SAFEGUARDS: ReadonlyMap<string, Row> = new Map<string, Row>([
  ['maxmemory', ['memory', /^0$/]],
  ['maxmemory-clients', ['memory', /^0$/]],
  ['client-output-buffer-limit', ['memory', /(?:slave|replica|pubsub) 0 0 /]],
  ['cluster-link-sendbuf-limit', ['memory', /^0$/]],
  ['min-replicas-to-write', ['replication', /^0$/]],
  ['min-replicas-max-lag', ['replication', /^0$/]],
  ['cluster-replica-validity-factor', ['election', /^0$/]],
  ['stop-writes-on-bgsave-error', ['persistence', /^no$/i]],
  ['appendonly', ['persistence', /^no$/i]],
  ['save', ['persistence', /^$/]],
  ['requirepass', ['access', /^$/]],
  ['protected-mode', ['access', /^no$/i]],
]);

export function findRemovedSafeguard({ inputs, secondStep }: Proposal): RemovedSafeguard | null {
  return [...inputs, ...(secondStep?.inputs ?? [])].flatMap(removedBy)[0] ?? null;
}

function removedBy(input: WorldInput): readonly RemovedSafeguard[] {
  if (input.type === 'setting.set') return turnedOff(input.name, input.value);
  if (input.type !== 'console.command') return [];
  const [command = '', subcommand = '', ...words] = input.argv;
  const order = `${command} ${subcommand}`.toLowerCase();
  if (order === 'acl setuser')
    return words.includes('+@all') ? [{ name: 'ACL', protects: 'access' }] : [];
  if (order !== 'config set') return [];
  return words.flatMap((name, at) => (at % 2 === 0 ? turnedOff(name, words[at + 1] ?? '') : []));
}

function turnedOff(directive: string, value: string): readonly RemovedSafeguard[] {
  const name = directive.toLowerCase().replace('slave', 'replica');
  const row = SAFEGUARDS.get(name);
  return row?.[1].test(value) === true ? [{ name, protects: row[0] }] : [];
}
