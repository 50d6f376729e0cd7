/**
 * Observers change nothing, so one that throws costs only what it was to show: the run goes on, and who looks is
 * told once what went wrong.
 */
import type { Observers } from '../engine/Engine.ts';

/** An error that was thrown while looking at the world. */
export class LookFailure extends Error {
  override readonly name = 'LookFailure';
}

/** The same observers; what one of them throws is a `LookFailure`, and `tell` hears of each kind once. */
export function guardLook(look: Observers, tell: (text: string) => void): Observers {
  const told = new Set<string>();
  const guarded = Object.entries(look).map(([name, see]) => [
    name,
    (...args: unknown[]): unknown => {
      try {
        return (see as (...args: unknown[]) => unknown)(...args);
      } catch (thrown) {
        const reason = thrown instanceof Error ? thrown.message : String(thrown);
        const text = `${name}: ${reason}`;
        if (!told.has(text)) tell(text);
        told.add(text);
        throw new LookFailure(text, { cause: thrown });
      }
    },
  ]);
  return Object.fromEntries(guarded) as Observers;
}
