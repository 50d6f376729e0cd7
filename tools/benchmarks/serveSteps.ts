/** The benchmark's side of `startWorker` in `tools/measure/Harness.ts`. */
import { createInterface } from 'node:readline';

/** Runs the step that each input line names, and prints its result. */
export async function serveSteps(steps: Readonly<Record<string, () => number>>): Promise<void> {
  for await (const step of createInterface(process.stdin)) console.log(String(steps[step]?.()));
}

export function cpuMsOf(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
