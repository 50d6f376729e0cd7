/** A server's recent scripts and its libraries, for the inspector. Has no side effects. */
import { shorten } from '../../base/shorten.ts';
import type { ScriptViews } from '../../protocol/ScriptView.ts';
import type { ServerState } from '../server/ServerState.ts';

/** Maximum number of libraries to show, and of functions for each. */
const NAMES_SHOWN = 12;
const NAME_BYTES = 64;
const TEXT_BYTES = 600;

const cut = (name: string): string => shorten(name, NAME_BYTES);

export function scriptViews({ scripting }: ServerState): ScriptViews {
  const { scripts, libraries, recent, runs } = scripting;
  return {
    cached: scripts.size,
    libraries: [...libraries.values()].slice(0, NAMES_SHOWN).map(({ name, functions }) => ({
      name: cut(name),
      functions: functions.slice(0, NAMES_SHOWN).map((each) => cut(each.name)),
    })),
    runs: recent.toReversed().map((record, age) => ({
      ...record,
      name: cut(record.name),
      steps: [...record.steps],
      firstKey: record.firstKey && cut(record.firstKey),
      number: runs - age,
      text: record.isEval ? shorten(scripts.get(record.name)?.body ?? '', TEXT_BYTES) : '',
    })),
  };
}
