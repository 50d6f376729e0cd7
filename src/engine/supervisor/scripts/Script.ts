/**
 * A script that the supervisor runs: a probe, a hook, a start-up script or one pass of an operator.
 * It is a generator that learns about the deployment only from its arguments and from replies, so
 * the same replies always bring it to the same point.
 */
import { listIn, textIn, type Answer } from '../../operator/Program.ts';
import type { MapReply } from '../../server/resp/Reply.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** A process as a script knows it. Other nodes may refer to it by any of its `hosts`. */
export interface Member extends Address {
  readonly hosts: readonly string[];
}

export type ScriptStep =
  /** One run of redis-cli. Without a command, the answer is 'OK' if the connection is accepted. */
  | {
      readonly do: 'ask';
      readonly to: Address;
      readonly argv: readonly string[];
      readonly timeoutMs: number;
    }
  | { readonly do: 'sleep'; readonly ms: number };

/** The answer is undefined after a sleep, and if no reply arrived. */
export type Script<T> = Generator<ScriptStep, T, Answer>;

export type Fields = ReadonlyMap<string, string>;

const TIMEOUT_MS = 2_000;

export function* ask(to: Address, ...argv: readonly string[]): Script<Answer> {
  return yield { do: 'ask', to, argv, timeoutMs: TIMEOUT_MS };
}

export function* sleep(ms: number): Script<void> {
  yield { do: 'sleep', ms };
}

/** The fields of a reply to INFO or CLUSTER INFO. The map is empty for any other answer. */
export function fieldsIn(answer: Answer): Fields {
  const lines = [...textIn(answer).matchAll(/^(\w+):(.*?)\r?$/gm)];
  return new Map(lines.map(([, name = '', value = '']) => [name, value]));
}

export function* replicationOf(node: Address): Script<Fields> {
  return fieldsIn(yield* ask(node, 'INFO', 'replication'));
}

/** The fields of a Sentinel's description of an instance, which alternates names and values. */
export function pairsIn(answer: Answer): Fields {
  const isMap = typeof answer === 'object' && answer !== null && Object.hasOwn(answer, 'map');
  const words = (isMap ? (answer as MapReply).map : listIn(answer)).map(textIn);
  return new Map(words.flatMap((name, at) => (at % 2 === 0 ? [[name, words[at + 1] ?? '']] : [])));
}

/** The master that a Sentinel gives to clients, or null if it gives none. */
export function* masterAccordingTo(sentinel: Address, name: string): Script<Address | null> {
  const answer = yield* ask(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name);
  const [host, port] = listIn(answer).map(textIn);
  return host === undefined ? null : { host, port: Number(port) };
}

export function isAt(member: Member, { host, port }: Address): boolean {
  return member.port === port && member.hosts.includes(host);
}

/** The address in two fields of a reply. */
export function addressIn(fields: Fields, host: string, port: string): Address {
  return { host: fields.get(host) ?? '', port: Number(fields.get(port)) };
}

/** The master of a replica that waits for an operator. Nothing listens on this port of a pod. */
export const NOWHERE: Address = { host: '127.0.0.1', port: 1 };
