import { listLabMachines } from '../../../store/lab/labMachines.ts';
import { useRun } from '../../../store/session/context.ts';

/** The name of a container or of a machine. It is empty for a run's only machine. */
export function useMachineName(machine: number): string {
  return useRun(({ summary }) => {
    const { name = '', container } = summary?.lab?.machines[machine] ?? {};
    return container || listLabMachines(summary).length > 1 ? name : '';
  });
}
