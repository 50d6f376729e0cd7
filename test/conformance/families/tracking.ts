/**
 * Generates the tracking subcommands of CLIENT. No key is read or changed while tracking is on, so
 * every command has one reply. test/conformance/tracking.slow.test.ts covers messages and several
 * clients.
 */
import type { Draw } from '../Draw.ts';
import type { Argv, Family } from '../Family.ts';

const PREFIXES = ['', 'a', 'ab', 'b', 'user:', 'a\0b', '\xff', 'x\r\ny'];

function turn(draw: Draw): Argv {
  const options = draw.options(25, ['BCAST'], ['OPTIN'], ['OPTOUT'], ['NOLOOP']);
  const hasPrefixes = draw.chance(/bcast/i.test(options.join()) ? 70 : 5);
  const prefixes = draw.many(0, hasPrefixes ? 2 : 0, () => ['PREFIX', draw.pick(PREFIXES)]);
  const odd = draw.pick([['REDIRECT', draw.pick(['0', '-1', '99999999', 'x'])], ['PREFIX'], ['x']]);
  const word = draw.cased(draw.pick(['ON', 'ON', 'ON', 'ON', 'OFF', 'x']));
  return [
    'CLIENT',
    'TRACKING',
    word,
    ...options,
    ...prefixes.flat(),
    ...(draw.chance(8) ? odd : []),
  ];
}

function ask(draw: Draw): Argv {
  return draw.pick<Argv>([
    ['CLIENT', 'TRACKINGINFO'],
    ['CLIENT', 'TRACKINGINFO'],
    ['CLIENT', 'GETREDIR'],
    [
      'CLIENT',
      'CACHING',
      ...draw.many(draw.chance(5) ? 0 : 1, 1, () => draw.cased(draw.pick(['YES', 'NO', 'x']))),
    ],
    ['PING'],
  ]);
}

export const tracking: Family = {
  name: 'tracking',
  next: (draw) => [
    ...draw.many(1, 2, () => [turn(draw), ...draw.many(0, 2, () => ask(draw))]).flat(),
    ['CLIENT', 'TRACKING', 'OFF'],
  ],
};
