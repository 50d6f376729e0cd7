/** Arguments of the library's methods as words of the control port. */
import { refuseWord } from '../../base/nearestWord.ts';
import type { DiskFault, ErrorOptions, NodeRef, RestartOptions, Side } from './slotscope.d.ts';

type Word = string | number | Uint8Array;

export function portOf(node: NodeRef): number {
  const port = typeof node === 'number' ? node : node?.port;
  if (typeof port === 'number') return port;
  const hint = node instanceof Promise ? ', not a promise of one: an await is missing' : '';
  throw new TypeError(`slotscope: a node is its port or an object with a port${hint}`);
}

export function sideOf(side: Side): string {
  const name = (one: NodeRef | 'others' | 'clients'): string | number =>
    one === 'others' ? '*' : one === 'clients' ? one : portOf(one);
  return [side].flat().map(name).join(',');
}

export function restartWords(options: RestartOptions): readonly Word[] {
  refuseOthers(options, ['withoutFiles', 'port', 'config']);
  const { withoutFiles, port, config = {} } = options;
  return [
    ...(withoutFiles === true ? ['WITHOUT-FILES'] : []),
    ...(port === undefined ? [] : ['AT', port]),
    ...Object.entries(config).flatMap(([name, value]) => [`--${name}`, value]),
  ];
}

export function diskWords(fault: DiskFault): readonly Word[] {
  if (typeof fault !== 'object') return [fault];
  refuseOthers(fault, ['slowMs', 'tearBytes', 'spoil']);
  if ('slowMs' in fault) return ['SLOW', fault.slowMs];
  return 'tearBytes' in fault ? ['TEAR', fault.tearBytes] : ['SPOIL', fault.spoil];
}

export function errorWords(options: ErrorOptions): readonly Word[] {
  refuseOthers(options, ['times', 'key', 'node']);
  const { times = 1, key, node } = options;
  return [
    ...(times === Infinity ? ['ALWAYS'] : ['TIMES', times]),
    ...(key === undefined ? [] : ['KEY', key]),
    ...(node === undefined ? [] : ['AT', portOf(node)]),
  ];
}

/** An option that is misspelt would be passed over in silence. */
export function refuseOthers(options: object, known: readonly string[]): void {
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`slotscope: ${refuseWord('option', unknown, known)}`);
}
