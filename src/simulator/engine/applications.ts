/** Adds applications to the engine. `src/simulator/quickjs` imports this file when a run first needs it. */
import './lua.ts';
import type { JsInterpreter } from './application/program/JsInterpreter.ts';
import { shownWrites } from './application/report/shownWrites.ts';
import { summarizeApplication } from './application/report/summarizeApplication.ts';
import { setApplication } from './application/setApplication.ts';
import { crashInstance } from './application/instances.ts';
import { applicationRuntime } from './clients/applicationRuntime.ts';
import { applyApplicationInput } from './faults/applyApplicationInput.ts';

export { PRELUDE_SETTINGS, type PreludeSettings } from './application/program/preludeSettings.ts';
export type { CommandOptions } from './application/program/readCall.ts';
export {
  PROGRAM_FILE,
  type JsInterpreter,
  type InterpreterHost,
  type InterpreterImage,
} from './application/program/JsInterpreter.ts';
import { addInterpreters } from './application/program/interpreters.ts';
import { coverageOf } from './application/report/coverageOf.ts';
import { weighSharedParts } from './application/report/weighSharedParts.ts';

export function runApplicationsIn(interpreters: readonly JsInterpreter[]): void {
  addInterpreters(interpreters);
  applicationRuntime.set = setApplication;
  applicationRuntime.summarize = summarizeApplication;
  applicationRuntime.applyFault = applyApplicationInput;
  applicationRuntime.crash = (world, instance) => {
    if (world.application?.instances[instance]?.isDown === false) crashInstance(world, instance);
  };
  applicationRuntime.coverage = coverageOf;
  applicationRuntime.sharedParts = weighSharedParts;
  applicationRuntime.shownWrites = shownWrites;
}
