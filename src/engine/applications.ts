/** Adds applications to the engine. `src/sandbox` imports this file when a run first needs it. */
import './lua.ts';
import { setSandbox } from './application/program/Invocation.ts';
import type { Sandbox } from './application/program/Sandbox.ts';
import { shownWrites } from './application/report/shownWrites.ts';
import { summarizeApplication } from './application/report/summarizeApplication.ts';
import { setApplication } from './application/setApplication.ts';
import { applicationRuntime } from './clients/applicationRuntime.ts';

export { PRELUDE } from './application/program/prelude.ts';
export {
  PROGRAM_FILE,
  type Sandbox,
  type SandboxHost,
  type SandboxImage,
} from './application/program/Sandbox.ts';

export function runApplicationsIn(sandbox: Sandbox): void {
  setSandbox(sandbox);
  applicationRuntime.set = setApplication;
  applicationRuntime.summarize = summarizeApplication;
  applicationRuntime.shownWrites = shownWrites;
}
