/** `pcall` and `xpcall`: frames that catch errors (see `run.ts`). */
import { callNested, enterSteps, leave, stepsOf } from '../calls.ts';
import { toText } from '../numbers.ts';
import { rawGet } from '../table.ts';
import { ALL_RESULTS, LuaTable, type Instruction, type Machine, type Value } from '../values.ts';
import { anyAt } from './arguments.ts';

const attempt: Instruction = (r, frame, m) => callNested(m, r[0], frame.varargs, ALL_RESULTS);
const succeed: Instruction = (_r, { results }, m) => leave(m, [true, ...results]);

/**
 * Builds the results of a failed `pcall`. If the error is a table from a failed Redis command, only
 * its message is returned. Source: redis 7.0.15, script_lua.c, luaRedisPcall.
 */
function failure(error: Value): Value[] {
  if (!(error instanceof LuaTable)) return [false, error];
  const text = rawGet(error, 'err');
  return toText(text) === undefined ? [false, error, text] : [false, text];
}

const PCALL = stepsOf([attempt, succeed, (_r, { results }, m) => leave(m, failure(results[0]))], 2);
const XPCALL = stepsOf(
  [attempt, succeed, (_r, { results }, m) => leave(m, [false, results[0]])],
  2,
);

export function pcall(args: Value[], m: Machine): null {
  enterSteps(m, PCALL, [anyAt(m, args, 1)]);
  m.frame.varargs = args.slice(1);
  return null;
}

export function xpcall(args: Value[], m: Machine): null {
  return enterSteps(m, XPCALL, [args[0], anyAt(m, args, 2)]);
}
