/** Adds applications to the engine. `src/quickjs` imports this file when a run first needs it. */
import './lua.ts';
import { setInterpreter } from './application/program/Invocation.ts';
import type { JsInterpreter } from './application/program/JsInterpreter.ts';
import { shownWrites } from './application/report/shownWrites.ts';
import { summarizeApplication } from './application/report/summarizeApplication.ts';
import { setApplication } from './application/setApplication.ts';
import { applicationRuntime } from './clients/applicationRuntime.ts';

export { PRELUDE } from './application/program/prelude.ts';
export {
  PROGRAM_FILE,
  type JsInterpreter,
  type InterpreterHost,
  type InterpreterImage,
} from './application/program/JsInterpreter.ts';

export function runApplicationsIn(interpreter: JsInterpreter): void {
  setInterpreter(interpreter);
  applicationRuntime.set = setApplication;
  applicationRuntime.summarize = summarizeApplication;
  applicationRuntime.shownWrites = shownWrites;
}
