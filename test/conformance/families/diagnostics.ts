/**
 * Generates MEMORY, LATENCY and MODULE commands. test/conformance/memory.slow.test.ts and
 * latency.slow.test.ts cover large values and slow events.
 */
import type { Draw } from '../Draw.ts';
import type { Argv, Family, Looking, Rule } from '../Family.ts';

const FRESH = 'fresh:';

function usage(draw: Draw, key: string): Argv {
  const samples = draw.many(0, 2, () => [draw.cased('SAMPLES'), draw.integer(-1, 6)]).flat();
  const odd = draw.chance(4) ? [draw.pick(['SAMPLES', 'x'])] : [];
  return ['MEMORY', draw.cased('USAGE'), key, ...samples, ...odd];
}

/** The size of a newly set string does not depend on its history. */
function ofFreshString(draw: Draw): Argv[] {
  const key = FRESH + 'k'.repeat(draw.pick([0, 1, 8, 9, 24, 25, 26, 300]));
  const value = draw.pick([draw.text(), draw.integer(0, 20_000), 'v'.repeat(draw.below(2000))]);
  return [['SET', key, value], usage(draw, key), ['DEL', key]];
}

/** Encodings whose memory usage depends only on their contents. */
const PACKED = /^(listpack|intset|quicklist|stream)$/;

function memoryRule([, sub = '', key = '']: Argv, look: Looking): Rule | undefined {
  if (/^usage/i.test(sub))
    return key.startsWith(FRESH) || PACKED.test(look.encoding(key) ?? '') ? 'exact' : 'shape';
  // These replies contain machine-specific numbers and an assessment of them.
  return /^(stats|malloc-stats|doctor)/i.test(sub) ? 'shape' : undefined;
}

const memory: Family = {
  name: 'memory',
  next: (draw) => {
    if (draw.chance(25)) return ofFreshString(draw);
    if (draw.chance(90)) return [usage(draw, draw.anyKey())];
    const sub = draw.pick(['DOCTOR', 'HELP', 'MALLOC-STATS', 'PURGE', 'STATS', 'USAGE', 'x']);
    return [['MEMORY', draw.cased(sub), ...(draw.chance(10) ? [draw.text()] : [])]];
  },
  rule: (argv, look) => (argv[0] === 'MEMORY' ? memoryRule(argv, look) : undefined),
};

const latency: Family = {
  name: 'latency',
  next: (draw) => {
    const sub = draw.pick([
      'DOCTOR',
      'GRAPH',
      'HELP',
      'HISTOGRAM',
      'HISTORY',
      'LATEST',
      'RESET',
      'x',
    ]);
    const least = sub === 'HISTOGRAM' ? 1 : 0;
    const words = draw.many(least, 2, () => draw.pick(['fork', 'no|such', '', 'a\0b', 'x\r\n']));
    // Reset the threshold that another family may have set, because anything can be slow on a busy
    // machine.
    const quiet = ['CONFIG', 'SET', 'latency-monitor-threshold', draw.pick(['0', '100000'])];
    return [quiet, ['LATENCY', 'RESET'], ['LATENCY', draw.cased(sub), ...words]];
  },
  rule: (argv) => (argv.join(' ') === 'LATENCY RESET' ? 'shape' : undefined),
};

const modules: Family = {
  name: 'modules',
  next: (draw) => {
    const sub = draw.pick(['HELP', 'LIST', 'LOAD', 'LOADEX', 'UNLOAD', 'x']);
    const words = draw.many(0, 3, () => draw.pick(['/no/such.so', 'CONFIG', 'ARGS']));
    return [['MODULE', draw.cased(sub), ...words]];
  },
};

export const diagnostics: readonly Family[] = [memory, latency, modules];
