/**
 * The timeline's fill styles for the current theme and run. They are cached because a long run
 * paints thousands of bars per frame.
 */
import { readRole } from '../../charts/timeline/TimelineModel.ts';
import { runStore } from '../../store/run.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { patternFill } from '../../ui/patternFill.ts';
import { withAlpha } from '../../ui/withAlpha.ts';
import { markOf } from '../large/markOf.ts';

type Fill = CanvasPattern | string;

export interface BandFills {
  readonly fail: Fill;
  readonly delay: Fill;
  readonly leads: Fill;
  readonly tilt: Fill;
  readonly failing: Fill;
  readonly atRisk: Fill;
  readonly lost: Fill;
  readonly unknown: Fill;
  readonly roleOf: (value: number) => { readonly body: Fill; readonly edge: string };
}

let cached: BandFills | null = null;
let cachedFor = '';

export function bandFills(surface: Surface): BandFills {
  const wanted = `${surface.palette.version}/${globalThis.devicePixelRatio}/${runStore.getState().generation}`;
  if (cached === null || wanted !== cachedFor) cached = makeFills(surface);
  cachedFor = wanted;
  return cached;
}

function makeFills({ context: c, palette }: Surface): BandFills {
  const { colour } = palette;
  const roles = new Map<number, { readonly body: Fill; readonly edge: string }>();
  const makeRole = (value: number): { readonly body: Fill; readonly edge: string } => {
    const { shard, isMaster } = readRole(value);
    const mark = markOf(shard);
    const edge = palette.shard[mark.hue] ?? colour['ink-3'];
    const marks = withAlpha(colour.paper, 0.5);
    const master = patternFill(c, mark.pattern, edge, marks, 0.75);
    return { edge, body: isMaster ? master : withAlpha(edge, 0.14) };
  };
  return {
    fail: patternFill(c, 'backhatch', colour.failed, withAlpha(colour.paper, 0.55), 0.6),
    delay: patternFill(c, 'hatch', colour.paper, colour.vote, 0.7),
    leads: patternFill(c, 'dots', colour.vote, withAlpha(colour.paper, 0.6), 0.7),
    tilt: patternFill(c, 'hatch', colour.paper, colour.suspect, 0.7),
    failing: patternFill(c, 'hatch', colour.failed, withAlpha(colour.paper, 0.7), 0.7),
    atRisk: patternFill(c, 'dots', colour.paper, colour.suspect, 0.7),
    lost: patternFill(c, 'grid', colour.paper, colour.lost, 0.7),
    unknown: patternFill(c, 'columns', colour.paper, colour['ink-3'], 0.7),
    roleOf: (value) => {
      const known = roles.get(value);
      if (known !== undefined) return known;
      const made = makeRole(value);
      roles.set(value, made);
      return made;
    },
  };
}
