/** Decides what the thumbnail of a lesson or a scenario shows, from its own data. */
import { castOf, fateOf, lanesOf, premiseOf } from '../../../../model/formats/lessons/castOf.ts';
import type { Actor, Fate, Premise } from '../../../../model/formats/lessons/castOf.ts';
import type { DesignChallenge } from '../../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { deploymentOf, sitesOfNodes } from '../../../../model/formats/lessons/placement.ts';
import { reading } from '../../../../model/formats/InputError.ts';
import { hasSlots } from '../../../../model/protocol/deployment.ts';
import type { BuiltInRun } from './BuiltInRun.ts';

export interface Sketch {
  /** The nodes, with a row for each shard or site. Many shards are columns instead, with null for a gap. */
  readonly rows: readonly (readonly (Actor | null)[])[];
  /** Whether each row is a site. */
  readonly hasSites: boolean;
  /** The number of nodes if they are too many to draw, and otherwise null. */
  readonly crowd: number | null;
  /** The number of questions if the lesson is a quiz, and otherwise null. */
  readonly questions: number | null;
  /** The number of masters in the slot map, which only a lesson about slots has. */
  readonly slotOwners: number;
  readonly showsDisk: boolean;
  /** The faults that a *Break it* challenge allows. */
  readonly tools: readonly Fate[];
  /** Whether the learner works in a terminal. */
  readonly showsTerminal: boolean;
}

/** The nodes that fit in a thumbnail with their icons. */
const COLUMNS_MAX = 5;
const ROWS_MAX = 4;
/** A larger deployment is drawn as a sample of this many shards. */
const SAMPLED_SHARDS = 9;
const QUIZ_QUESTIONS_MIN = 3;

export function sketchOf(lesson: Lesson): Sketch {
  const { challenge, steps } = lesson;
  const premise = premiseOf(lesson);
  const cast = castOf(premise);
  const sites = challenge?.level === 'design' ? sitesOf(lesson, challenge, premise) : [];
  const hasSites = sites.length > 0 && fits(sites);
  const rows = hasSites ? sites : rowsOf(cast);
  const questions = steps.filter(({ prediction }) => prediction).length;
  const parts = steps.flatMap(({ look, shows = [] }) => [look, ...shows]);
  const isQuiz = questions >= QUIZ_QUESTIONS_MIN;
  const masters = cast.filter(({ isMaster }) => isMaster).length;
  const allows = challenge?.level === 'break' ? challenge.allows : [];
  return {
    rows: fits(rows) ? rows : sampleOf(rows),
    hasSites,
    crowd: fits(rows) ? null : cast.length,
    questions: isQuiz ? questions : null,
    slotOwners:
      !isQuiz && hasSlots(premise.setup) && parts.includes('slots')
        ? masters - (premise.world.emptyNodes ?? 0)
        : 0,
    showsDisk: !isQuiz && parts.includes('disk'),
    tools: [...new Set(allows.flatMap((type) => fateOf(type) ?? []))],
    showsTerminal: challenge?.level === 'lab' || challenge?.level === 'fix',
  };
}

/** Shows a scenario's nodes with its first fault. */
export function sketchOfRun({ nodes, inputs = [] }: Pick<BuiltInRun, 'nodes' | 'inputs'>): Sketch {
  const faultUs = inputs.find(({ input }) => fateOf(input.type) !== null)?.atUs;
  const faults = inputs.filter(({ atUs }) => atUs === faultUs).map(({ input }) => input);
  const rows = rowsOf(castOf({ setup: { processes: nodes }, inputs: faults }));
  return {
    rows: fits(rows) ? rows : sampleOf(rows),
    hasSites: false,
    crowd: fits(rows) ? null : nodes.length,
    questions: null,
    slotOwners: 0,
    showsDisk: false,
    tools: [],
    showsTerminal: false,
  };
}

function fits(rows: Sketch['rows']): boolean {
  return rows.length <= ROWS_MAX && rows.every(({ length }) => length <= COLUMNS_MAX);
}

/** The nodes of each shard, and then the Sentinels. */
function rowsOf(cast: readonly Actor[]): Sketch['rows'] {
  return [...lanesOf(cast), cast.filter(({ shard }) => shard < 0)].filter(
    ({ length }) => length > 0,
  );
}

function sampleOf(rows: Sketch['rows']): Sketch['rows'] {
  if (rows.length <= ROWS_MAX) return rows.map((row) => row.slice(0, SAMPLED_SHARDS));
  const shards = rows.slice(0, SAMPLED_SHARDS);
  const depth = Math.min(ROWS_MAX, Math.max(...shards.map(({ length }) => length)));
  return Array.from({ length: depth }, (_, row) => shards.map((shard) => shard[row] ?? null));
}

/** Returns the starting placement of a challenge in which the learner moves nodes. */
function sitesOf(lesson: Lesson, challenge: DesignChallenge, premise: Premise): Sketch['rows'] {
  if (challenge.movable === undefined) return [];
  const start = reading(() => deploymentOf(lesson, challenge, { options: [] }));
  if (!start.ok) return [];
  const setup = start.value;
  const sites = sitesOfNodes(setup);
  const siteOf = new Map(setup.processes.map(({ name }, node) => [name, sites[node]]));
  const cast = castOf({ ...premise, setup });
  return Array.from({ length: lesson.world.sites ?? 1 }, (_, site) =>
    cast.filter(({ name }) => siteOf.get(name) === site),
  );
}
