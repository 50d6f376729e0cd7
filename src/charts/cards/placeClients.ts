/** The sizes and places of the clients' cards, which stand above the nodes or to their left. */
import type { Box } from './Box.ts';
import type { Area, CardsShape } from './CardsLayout.ts';

export const CLIENTS_ABOVE = { width: 20, height: 1.8, applicationWidth: 44 };
export const CLIENTS_BESIDE = { width: 10.5, height: 4.6, applicationHeight: 10.4, gap: 3 };
export const CONSOLE = { width: 16, height: 13, gap: 4, heightAbove: 7.4 };
/** In a narrower picture, the console stands above the cards. */
const CONSOLE_BESIDE_WIDTH_MIN = 52;
const INSTANCE_HEIGHT = 3.6;
const INSTANCE_GAP = 0.6;

/** The width that the console takes to the left of everything else. */
export function consoleLane({ hasConsole }: CardsShape, { width }: Area): number {
  return hasConsole && width >= CONSOLE_BESIDE_WIDTH_MIN ? CONSOLE.width + CONSOLE.gap : 0;
}

export function heightBeside({ hasApplication }: Pick<CardsShape, 'hasApplication'>): number {
  return hasApplication ? CLIENTS_BESIDE.applicationHeight : CLIENTS_BESIDE.height;
}

export function instancesIn({ instances = [] }: CardsShape, band: number): readonly number[] {
  return [...instances.keys()].filter((instance) => instances[instance] === band);
}

export interface PlacedInstance extends Box {
  readonly instance: number;
}

/** Centres each instance in an equal part of a row. */
export function placeInRow(
  instances: readonly number[],
  row: Omit<Box, 'height'>,
): readonly PlacedInstance[] {
  const part = (row.width + INSTANCE_GAP) / instances.length;
  const width = Math.min(CLIENTS_ABOVE.width, part - INSTANCE_GAP);
  const x = row.x + (part - INSTANCE_GAP - width) / 2;
  return instances.map((instance, at) => ({
    instance,
    x: x + at * part,
    y: row.y,
    width,
    height: CLIENTS_ABOVE.height,
  }));
}

export function placeInColumn(
  instances: readonly number[],
  x: number,
  top: number,
): readonly PlacedInstance[] {
  return instances.map((instance, at) => ({
    instance,
    x,
    y: top + at * (INSTANCE_HEIGHT + INSTANCE_GAP),
    width: CLIENTS_BESIDE.width,
    height: INSTANCE_HEIGHT,
  }));
}
