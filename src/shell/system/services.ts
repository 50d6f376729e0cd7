/** What the platform can ask of the system, inside a step or outside one. None of these runs a program. */
import type { TerminalHint } from '../../protocol/terminal/TerminalHint.ts';
import { PROCESSES_MAX } from '../../protocol/terminal/terminalLimits.ts';
import { baseName } from '../paths.ts';
import { writeDescriptor } from './descriptors.ts';
import type { Invocation, Platform } from './Platform.ts';
import { createProcess, endProcess } from './processes.ts';
import { startShell } from './prompt.ts';
import { emptyList } from './SharedList.ts';
import { signalStatus } from './signals.ts';
import type { SystemState } from './SystemState.ts';
import { logHint } from './terminalLog.ts';

/** Returns the PID of a detached process, or null at the limit of processes. */
export function startDaemon(
  system: SystemState,
  platform: Platform,
  invocation: Invocation,
  terminal: number,
): number | null {
  if (system.processes.size >= PROCESSES_MAX) return null;
  const name = baseName(invocation.argv[0] ?? '');
  return createProcess(
    { system, platform },
    { kind: 'program', name, invocation },
    { terminal, isDaemon: true },
  ).pid;
}

/** Drops the text if its file or pipe is full. */
export function writeOutput(
  system: SystemState,
  platform: Platform,
  pid: number,
  descriptor: 1 | 2,
  text: string,
): void {
  const process = system.processes.get(pid);
  if (process !== undefined) writeDescriptor({ system, platform }, process, descriptor, text);
}

export function showHint(system: SystemState, terminal: number, hint: TerminalHint): void {
  logHint(system.terminals.get(terminal), hint);
}

/** Simulates a power failure. Each terminal keeps its log, and gets a new shell. */
export function endAllProcesses(system: SystemState, platform: Platform): void {
  const kernel = { system, platform };
  for (const process of system.processes.values())
    endProcess(kernel, process, signalStatus('KILL'));
  for (const terminal of system.terminals.values())
    Object.assign(terminal, {
      shell: startShell(kernel, terminal.number),
      unread: emptyList(),
      partial: '',
      delimiter: null,
      abortStatus: 0,
    });
}
